// Package signage contains the rules of information screens: what editors publish, where and when it
// is shown, outside data sources, emergency alerts and the proof of play. docs/reference/screens.md
// describes them for users.
//
// # Terms
//
//   - A unit is an institution with screens of its own, such as a library. The office itself is the
//     unit with the empty ID. Each unit approves what its screens show.
//   - An [Item] is one piece of content, such as a notice or a gallery. Each saved state of an item
//     is an [Edition].
//   - A [Source] is an outside address, such as a news feed, whose data an item can show.
//   - An [Alert] is an emergency message that covers other content.
//   - A [Slide] is one page of an item. A [Round] is the playlist that a screen repeats.
//
// [State.What] is the only place that decides what a screen shows. The viewer, the editor's preview
// and its calendar all call it, or [State.Why] and [State.Timeline], which share its code.
//
// Commands replace slices and editions and never modify them, so a copy of a State stays valid.
// Pictures and films are stored outside the log; the state has only their checksums and sizes.
//
// # Files
//
//   - item.go, content.go, data.go and grid.go define items; check.go and limits.go validate them.
//   - edit.go and approval*.go save, approve and withdraw items.
//   - cancel*.go mark events as cancelled, and consent.go erases pictures whose consent has ended.
//   - what.go and why.go select the items for a screen, by the times in schedule.go and lit.go.
//   - slide*.go divide an item into pages, and playlist*.go put the pages in order.
//   - source*.go store outside data, and alert*.go raise and end alerts.
//   - web*.go publish items on the website and at the kiosk.
//   - plays.go counts what was shown, and timers.go removes what has expired.
package signage
