// Package screens implements the section about what the information screens show: their
// settings, outside sources and the proof of play. It also has the pages for an
// emergency, which open over any section.
//
// A screen is a display as a place for information. It belongs to a unit, which is an institution
// such as a library. The unit with the empty ID is the office itself. A source is a web address from
// which screens get data, such as the weather or official warnings. An alert is an emergency message
// on the screens, raised by a person or by a source.
//
// # Files
//
//   - model.go and pagebuilder.go hold the state and choose the page. home*.go list the screens.
//   - orders.go sends requests straight to a display.
//   - settings*.go edit a screen's layout, hours and sound.
//   - sources*.go list and edit the outside sources.
//   - alert_*.go raise an emergency alert and show which screens have it.
//   - proofofplay*.go report what the screens have shown.
//   - warnings.go reports alerts and failing sources.
package screens
