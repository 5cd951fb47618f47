// Package calendareditor implements the calendar in Management. It shows the opening hours of each
// day, and has one form for every kind of calendar entry, such as a closure, special hours or an
// absence. An entry is saved by itself, independently of any unsaved changes to the settings.
//
// An edit passes through these steps:
//
//  1. The [form] stores what the user has typed and chosen.
//  2. After each input, [Model.compose] turns the form into a [draft]: the entry, its validation
//     errors, the questions that it raises, and a [preview] of its effects.
//  3. A valid draft becomes a [change], which the review page shows.
//  4. Applying the change sends its commands to the office, and offers to undo it.
//
// # Terms
//
// An entry applies to some subjects (see [subject]) on some days. Its effect, a [plan.Effect], says
// what happens then. A duty is an entry that keeps something open although the rest of the office
// is closed. The scope is the subject whose calendar is shown.
//
// The legacy fields are the closures, special hours and absences that a plan stored before it had a
// calendar. They are listed like entries.
//
// # Files
//
//   - model.go and pagebuilder.go hold the state and choose the page.
//   - grid*.go draw the days of a month, and entrylist.go lists the calendar entries.
//   - form*.go hold the form, turn its input into an entry and ask about what is ambiguous.
//   - review*.go show what an entry would change, and conflicts*.go find entries that override each
//     other.
//   - change*.go save or remove an entry.
//   - subject.go describes what an entry applies to, such as a building or a service.
//   - today*.go add what staff have changed today.
//   - warnings.go and unexpectedopening.go report what needs attention.
package calendareditor
