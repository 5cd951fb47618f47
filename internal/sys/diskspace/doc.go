// Package diskspace reads how much room a disk has left.
package diskspace
