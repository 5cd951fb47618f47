// Package signage holds the rules of information screens: what editors publish, where and when it
// hangs, outside sources, emergency alerts and the proof of play. docs/reference/screens.md describes them
// for users.
//
// [State.What] is the only place that decides what a screen shows. The viewer, the editor's preview
// and its calendar all call it, or [State.Why] and [State.Timeline], which share its code.
//
// Commands replace slices and posts and never modify them, so a copy of a State stays valid.
// Pictures and films are kept beside the log; the state has only their addresses.
package signage
