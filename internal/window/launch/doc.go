// Package launch is the start that all four windows share. It reads the command line, prepares the
// toolkit, shows the first start or why the machine file is unusable, runs the window, and starts the
// program anew if that is due.
package launch
