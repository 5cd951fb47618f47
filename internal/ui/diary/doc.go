// Package diary is the staff's diary of appointments, which the desk and Management share. It shows
// a week, a search field and the list of residents to telephone. A side panel has the card of one
// appointment, the form that blocks time, or the form that erases personal data.
//
// The package does no I/O. The window that shows it (the host) passes a [session.Session] to every
// call, and has package diaryio execute the requests that the call returns. The viewer is the
// person who uses that window.
//
// # Files
//
//   - model.go has the state and Update, and navigation.go moves between days and rows.
//   - content.go computes what the diary shows. page.go, week.go and table.go turn that into a
//     page. departments.go has the week of several departments, and availability.go finds what is free.
//   - scope.go selects whose appointments are shown, and search*.go finds appointments.
//   - sidepanel.go opens the card of an appointment, and cardday.go shows its day beside it.
//     blocktime.go and erasure.go have the other two forms.
//   - phonecalls.go lists the residents whom staff must telephone.
//   - contact_cache.go stores decrypted contacts, and remarks.go shows their remarks in lists.
//   - print.go prints the list of a day or of one contact.
package diary
