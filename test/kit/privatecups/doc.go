// Package privatecups starts a real CUPS that belongs to one test, on Linux.
package privatecups
