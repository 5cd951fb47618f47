// Package disk tells how much room a disk has, whether it is built into this computer, and what a file
// system error means.
package disk
