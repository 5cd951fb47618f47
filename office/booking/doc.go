// Package booking contains the rules of visits by appointment: which times are free, the life of a
// booking, the waiting list for an earlier date, and the outbox of mail and SMS.
// docs/reference/appointments.md describes these rules for users.
//
// Online, a resident reserves a time ([Hold]), books it ([Book]), and confirms it by mail if they
// gave an address ([Confirm]), which they can replace ([ChangeAddress]). Staff book in one step ([BookByStaff]), and so do kiosks
// ([BookAtKiosk]). [Arrive] turns a booking into a ticket. The offers bind only the public: staff
// may book or [Amend] beyond them, once they have accepted the warning from [State.Check].
//
// The state has no personal data in the clear. Contact data is encrypted ([Sealed]) with a key that
// is stored outside the log, and only for as long as [State.Keys] lists it.
//
// Like all of package office, this package is a pure function of the log of commands. A check such
// as q.AtLevel(feature.X) keeps the logs of older releases replaying to the same state.
//
// # Terms
//
//   - The holder is the resident to whom a booking belongs.
//   - The plan is the office's configuration. Its calendar entries announce closures, absences and
//     other exceptions.
//   - An offer ([plan.Offer]) gives the hours and desks at which some services can be booked. Its
//     hours are divided into slots, and each slot has room for a number of people, its places.
//   - An extra appointment is one that staff have made beyond the offers.
//   - A withdrawn appointment can no longer be served, for example because of a closure. It is not
//     cancelled, and is restored if the closure is removed. Withdrawn is a stored mark, which a
//     review ([State.Review]) sets for either of two causes: the plan leaves the appointment no desk
//     ([State.Displaced]), or staff have ruled it out for today ([State.CalledOff]).
//
// # Files
//
//   - booking.go, state.go, command.go, timers.go: the data, and how commands and time change it.
//   - book.go, confirm.go, change_address.go, kiosk.go, move_cancel.go, reduce_people.go, amend.go,
//     arrive*.go, ended.go: the life of a booking.
//   - slots*.go, schedule.go, unfinished.go: the search for free times.
//   - request.go, extra.go, vacancy.go: what staff may book beyond the free times.
//   - seats*.go, review*.go: planning desks, and reacting when the plan changes.
//   - mail*.go, sms.go, ring.go: notifying holders by mail, SMS or a telephone call.
//   - alerts.go: what an alert, such as an evacuation, does to appointments.
//   - waitlist.go: proposing earlier times.
//   - contact*.go, erase.go, token.go, link.go, view*.go: personal data, and who may see what.
//   - restore*.go, clockjump.go: bringing bookings back after a restore or a wrong date.
package booking
