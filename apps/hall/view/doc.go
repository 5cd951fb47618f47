// Package view draws the hall display's board. All content comes from flow.Board; this package
// decides only positions and sizes.
//
//	app.Settings().SetTheme(view.Theme(contrast))
//	v := view.New(contrast)
//	window.SetContent(v.Content())
//	fyne.Do(func() { v.Show(model.Board()) })
//
// There are two panels: a dark one with the calls, which must be the brightest thing in the hall,
// and a light one with the queues. Objects are created once, at the start or on first use, and
// updated in place. The view has no animations of its own.
//
// Sizes are given in units, so that the board looks the same at any resolution. A unit (u in the
// code) is about a 1080th of the canvas's shorter side. An em is the size of the text in question.
// The arrange methods share three short names: b is the board, p is the computed layout, and n
// holds the constraints from which p was computed.
//
// # Files
//
//   - view.go draws a board, and layout.go divides the canvas among its areas.
//   - calls*.go and greeting.go draw the dark panel.
//   - queues*.go, upcoming.go, week.go and dropped.go draw the queues, the next tickets, the opening
//     hours and the tickets that were left at closing.
//   - message.go, staleband.go, clock_and_problems.go and phoneticket.go draw the smaller elements.
//   - screen.go layers the board with slides, films and alerts.
//   - objects.go has the helpers that update canvas objects in place.
package view
