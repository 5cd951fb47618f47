// Package native reaches the system's window behind one of the toolkit's. Its functions must be called on the toolkit's
// thread.
package native
