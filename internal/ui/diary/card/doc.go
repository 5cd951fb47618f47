// Package card is the form on which staff book, correct, move and cancel one appointment. It
// appears in the diary's side panel, both at the desk and in Management.
//
// A clerk usually fills it in while talking to the resident, who holds the appointment. Colleagues
// and the resident herself may change the same appointment meanwhile, so the card merges their
// changes with hers. The package does no I/O: [Model.Update] returns intents for the host.
//
// An offer is a block of hours that is set up for a service's appointments. Staff may also book
// outside the offers, after accepting a warning.
//
// # Files
//
//   - card.go has the state and Update, keys.go handles keys, and page.go builds the page.
//     visit.go tells the diary what is being booked.
//   - fields.go holds the values that the clerk edits. service_search.go, time_*.go, contact*.go
//     and details.go each handle a group of fields.
//   - move_*.go moves an appointment, and asks why it is moved or cancelled. cancel_message.go says
//     which message a cancellation sends, and book_again.go replaces a cancelled appointment.
//   - save.go sends the commands. Before that, warning.go checks the chosen time, and conflict.go
//     looks for a colleague's changes.
//   - unconfirmed.go confirms a booking from the web in its holder's place.
//   - confirmation.go shows what to tell the resident afterwards.
package card
