// Package public computes what anybody may know about an office: its services and hours, the state
// of its queues, and what the holder of each ticket is told.
//
// The web program gets this public view and never the office's state, so whoever takes over its
// computer learns nothing about clerks, accessibility needs or notes, and cannot act on a ticket.
// The kiosk, the hall display, the desk and the printed ticket use the same functions through
// [Ask], so that all of them tell a resident the same thing.
//
// Most results are made in two steps. The first reads the state, and copies what it needs into a
// "reading". The second, called With, adds the expected waits from a forecast. It needs no access
// to the state, so it can run later, and again whenever time passes or a newer forecast is ready.
//
// # Files
//
//   - view.go: the two halves of the web program's view, [Setup] and [Live].
//   - office*.go, hall.go, days.go: the configuration and the opening hours.
//   - answer.go, queues*.go: whether a ticket can be taken, and how long the wait is.
//   - staffing*.go, advice.go, stop.go: whether anybody serves, and what to say if nobody does.
//   - ticket*.go: what the holder of a ticket sees, and should do next.
//   - places*.go, venue.go: the rooms and buildings to which residents are sent.
//   - board*.go, messages.go: what a hall's display shows.
//   - notices*.go: the texts of the information screens, for the web and the kiosk.
//   - usualwaits.go, quiet.go: typical waits, from past days.
package public
