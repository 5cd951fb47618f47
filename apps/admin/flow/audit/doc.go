// Package audit implements the pages that search the audit trail, as a pure function: who changed
// what, where, when, and from what to what. Each search or export is itself recorded in the audit
// trail before it is shown or saved.
//
// An entry of the trail is a [queue.Traced]. Its field What is the kind of command, About is a path
// that names what changed, such as "desk/desk-3/break", and From and To are the old and the new
// value as text. An act is the entries that one command has left, and is shown as one row.
//
// # Files
//
//   - model.go holds the state.
//   - history_*.go search for entries, group them into rows, and show and export them.
//   - text_*.go turn entries and their values into readable text, with a file for each kind of
//     value.
//   - complaint*.go explain what happened to one ticket, for a resident who says that it was
//     skipped.
package audit
