package card

import (
	"okienko/internal/text/phrase"
	"okienko/office/booking"
)

// A booking from the web lapses unless its holder opens the link in a mail. If that mail does not
// come, as after a mistyped address, she rings the office. Saving her card then confirms the booking.

func (e *editor) isUnconfirmed() bool { return e.booking().Phase == booking.Unconfirmed }

// addConfirmOffer says how long the booking's time is kept, with a button that confirms it. The
// button waits for the contact, since the clerk must check the address to which the code will go.
func (v *view) addConfirmOffer(b booking.Booking) {
	confirm := v.Button(ConfirmID, phrase.T("bookingcard.confirm"), v.submit)
	confirm.Off = v.IsBusy() || v.box.state == opening

	until := v.s.FormatTime(b.ConfirmBy(v.s.Now))
	v.Warning(phrase.T("bookingcard.unconfirmed", "Time", until), confirm)
}
