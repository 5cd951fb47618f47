package card

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// A cancelled appointment cannot be moved, so its card offers "Book again". That begins a new
// appointment on the same card, filled in from the old one.

// addBookAgain adds the button that books anew for the holder of a cancelled appointment.
func (v *view) addBookAgain(b booking.Booking) {
	if b.Phase != booking.Cancelled || !v.s.MayChange(b) || !v.s.IsConnected || v.s.AwaitsUpgrade() {
		return
	}

	if _, isReplaced := v.s.Bookings.Replacement(b, v.s.Now); isReplaced {
		return
	}

	it := v.Button(BookAgainID, phrase.T("bookingcard.again"), func() { v.bookAgain(b) })
	it.Off = v.box.state == opening // the old contact is still being decrypted, so it could not be copied
	v.FooterButton(it, "")
}

// bookAgain turns the card into the card of a new appointment, and copies what the office still
// stores of the old one.
func (e *editor) bookAgain(old booking.Booking) {
	if e.box.state == opening {
		return
	}

	oldCard := *e.Model
	*e.Model = New(e.s, Prefill{Date: e.dateOf(old.At)})
	e.replaces = old.ID

	// Two counters carry over from the old card. sent.tags numbers the requests, so continuing it
	// keeps a late answer to the old card from matching a request of the new one. focus.moves must
	// grow, because the window moves the focus only when it sees that number change.
	e.sent.tags = oldCard.sent.tags
	e.focus.moves = oldCard.focus.moves + 1

	f := &e.form
	f.people = old.Places()

	// Cancelling erases the resident's needs (the support that she asked for) in the office. The
	// card has them only if it was open before the cancellation. Otherwise it unfolds their field
	// below, and tells the clerk to ask again.
	f.needs = oldCard.lastNeeds.list
	f.contact = oldCard.base.contact
	if slices.Contains(e.languages(), old.Lang) {
		f.lang = old.Lang
	}
	if !e.takesNames() {
		f.contact.Name = ""
		f.contact.Remark = ""
	}

	e.isUnfolded = oldCard.isUnfolded
	if !oldCard.lastNeeds.isKnown {
		e.isUnfolded = true
		e.line = page.StatusLine{Text: phrase.T("bookingcard.ask_needs")}
	}

	if _, exists := e.s.Office.Plan.Service(old.Service); !exists {
		return
	}

	// Add back the visit's further services (Also) one at a time, as far as they can still be
	// combined.
	f.service = old.Service
	for _, id := range old.Also.List() {
		if slices.Contains(e.addable(), id) {
			f.also = booking.AlsoOf(append(f.also.List(), id)...)
		}
	}
	if f.also == old.Also { // the old length suits only the same services
		f.length = oldCard.base.length
	}

	e.focusTimeField() // also sets f.at to the first free time
	// Suppose the office has cancelled 10:00–10:20. That time is free again, but known not to suit the office. So the card
	// proposes the first free time from 10:20 on, or none.
	isCancelledTime := old.At <= f.at && f.at < old.Ends()
	if old.ByOffice && isCancelledTime {
		f.at = old.Ends() - 1 // takeNextFree looks strictly after f.at
		e.takeNextFree()
		if f.at < old.Ends() { // it has found nothing
			f.at = 0
		}
	}
}

// replacementText describes the appointment that has replaced a cancelled one. It is empty if there
// is none.
func (v *view) replacementText(old booking.Booking) phrase.Text {
	text := v.s.ReplacementText(old)
	if b, exists := v.s.Bookings.Replacement(old, v.s.Now); exists && v.s.MayChange(b) {
		return v.s.Join(text, phrase.T("bookingcard.code", "Code", phrase.Code(b.Code)))
	}
	return text
}
