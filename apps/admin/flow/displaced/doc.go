// Package displaced finds the people whose appointment has lost its place, and implements the list
// by which staff call them, as a pure function. The set-up shows that list before a plan is saved,
// and the live overview for as long as anybody is on it.
package displaced
