package card

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// The message that confirms a cancellation names the service, the day and the room, and somebody
// else may read the resident's mail. So the card says beforehand what will be sent, and a resident
// who cancels can do without it.

// mayCancelSilently reports whether the clerk can leave the message out. A cancellation that the
// office wants always has one.
func (e *editor) mayCancelSilently() bool { return e.change.who == resident }

func (e *editor) cancelsSilently() bool { return e.change.wantsNoMessage && e.mayCancelSilently() }

// addCancellationMessage says which message the cancellation will send, and adds the tick box that
// leaves it out.
func (v *view) addCancellationMessage(b booking.Booking) {
	if v.change.who == theOffice && v.asksWho() { // addWho has said how the resident will be told
		return
	}

	mail, sms := v.s.Bookings.CancellationMessages(b, v.s.Now)
	key := "bookingcard.sends_nothing"
	switch {
	case v.cancelsSilently():
	case mail && sms:
		key = "bookingcard.sends_both"
	case mail:
		key = "bookingcard.sends_mail"
	case sms:
		key = "bookingcard.sends_sms"
	}

	// The tick box comes first, so that it stays in place when the note's length changes.
	if (mail || sms) && v.mayCancelSilently() {
		v.Checkbox(SilentID, "bookingcard.no_message", v.change.wantsNoMessage, builder.Setter(&v.change.wantsNoMessage))
	}
	v.Note(page.Info, phrase.T(key))
}
