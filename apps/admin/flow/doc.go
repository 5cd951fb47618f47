// Package flow implements the office manager's window as a pure function.
//
// Update takes a Model and a message and returns the next Model and the side effects to perform;
// Model.Page describes what to show, as plain data. The package uses no clock, network connection
// or display.
//
// This package is the frame and the sign-in. Each section is a package below it, connected by a file tab_NAME.go.
//
// # Files
//
//   - model.go, message.go and update.go hold the state and dispatch messages. input.go routes the
//     user's input, and navigation.go changes the sidebar entry that is shown.
//   - cover.go decides whether the sign-in, or another page, covers that entry.
//   - frame*.go, sidebar*.go and statusline.go draw what surrounds a section. search*.go implement the window's
//     search.
//   - signin_*.go sign people in, lock the window, ask for the first PIN and replace a forgotten one.
//   - rights*.go decide which pages and links a person gets. oldoffice.go hides most pages until
//     an office that has skipped a release has finished its upgrade.
//   - tab.go defines how a section is connected, and tab_*.go connect the sections.
//   - warnings.go collects the warnings, and warnings_*.go add those that belong to no single section.
//   - helpcalls.go shows clerks' calls for help, and alerts.go offers the alerts. close.go and
//     restart.go end the window without losing drafts.
package flow
