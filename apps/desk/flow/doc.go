// Package flow implements the clerk's desk window as a pure function.
//
// Update takes a Model and a message and returns the next Model and the intents to execute;
// Model.Screen returns the screen as plain data. The package uses no clock, cluster or display.
// Time arrives with feed.News and feed.Tick: the window sends a tick before each key and five
// times a second, to keep elapsed times and the "trwa…" indicator accurate.
//
// Where the office assumes arrival, a visit takes one key: F2 finishes it and calls the next person.
// Elsewhere F2 calls, F4 starts serving and F8 finishes. Only F5 reports an absence.
// Nothing is modal: questions (finish and call? park until when?) appear below the
// lists; the same key again accepts and Esc cancels. A disabled key shows why it is disabled.
//
// The model holds its own copy of the relevant office state, so it can evaluate the queue's rules
// (who is next, what can be undone) at any time, not only when the state changes.
package flow
