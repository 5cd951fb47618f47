package appointments

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
)

// bookingInHand returns the appointment of the ticket in hand, if it has a surname or a remark that the clerk can open.
// If she has yet to sign in, opening it asks for her PIN.
func (m *Model) bookingInHand(w part.Env) (booking.Booking, bool) {
	if !w.IsAtWork() {
		return booking.Booking{}, false
	}
	if t, busy := w.CurrentTicket(); busy {
		for _, b := range m.todaysBookings(w) {
			hasDetails := (b.Contact.HasName || b.Contact.HasRemark) && !b.Lost
			if b.Ticket == t.ID && hasDetails && (w.LacksPIN() || m.session(w).MayChange(b)) {
				return b, true
			}
		}
	}
	return booking.Booking{}, false
}

func (m *Model) hasBookingInHand(w part.Env) bool {
	_, has := m.bookingInHand(w)
	return has
}

// detailsButton returns the button that shows the surname or the remark of the appointment in hand,
// or the zero Item if it has neither. It looks only at the contact's flags, since each decryption
// of a contact is recorded.
func (m *Model) detailsButton(w part.Env) screen.Item {
	b, has := m.bookingInHand(w)
	if !has {
		return screen.Item{}
	}
	hint := w.Button(action.OpenBooking)
	if !b.Contact.HasRemark {
		hint.Label = phrase.T("agenda.show_name")
		hint.Glyph = ""
	}
	return hint
}

// openInHand opens the card of the appointment to which the ticket in hand belongs.
func (m *Model) openInHand(w part.Env) []part.Intent {
	if w.LacksPIN() {
		return w.AskForPIN(part.Request{Action: action.OpenBooking})
	}

	b, _ := m.bookingInHand(w)
	return m.OpenVisit(w, b.ID, part.FocusCard)
}
