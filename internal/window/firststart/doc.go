// Package firststart implements a machine's first start, shared by all windows: the user creates a
// new office or joins an existing one.
//
// It does the work by running subcommands of the member program, as a user at a terminal would.
package firststart
