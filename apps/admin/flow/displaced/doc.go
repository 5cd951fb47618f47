// Package displaced finds the people whose appointment has lost its place or its mail, and lists them
// with their contacts. The set-up shows such a list before a plan is saved, and package appointments afterwards.
package displaced
