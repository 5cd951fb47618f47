// Package flow implements the office manager's window as a pure function.
//
// Update takes a Model and a message and returns the next Model and the side effects to perform;
// Model.Page describes what to show, as plain data. The package uses no clock, network connection
// or display.
//
// This package is the frame and the sign-in. Each section is a package below it, connected by a file tab_NAME.go.
package flow
