package card

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// addRetention says that the personal data of a cancelled appointment are erased, or when the data
// of a cancelled or past appointment will be. For a past appointment it offers to erase them sooner.
func (v *view) addRetention(b booking.Booking) {
	isCancelled := b.Phase == booking.Cancelled
	if isCancelled && b.Contact.IsZero() {
		v.Note(page.Info, phrase.T("bookingcard.nothing_kept"))
		return
	}
	if b.Contact.IsZero() || !v.s.MayChange(b) {
		return
	}

	erasedAt := b.At.Add(booking.KeepFor)
	day := i18n.DayOfMonth(v.s.Lang, erasedAt.Time().In(v.s.Location(erasedAt)))
	if !v.s.Bookings.IsOver(b, v.s.Now) {
		if isCancelled { // the contact is kept while a message or a call is due
			v.Note(page.Info, phrase.T("bookingcard.kept_to_tell", "Day", day))
		}
		return
	}

	note := v.Note(page.Info, phrase.T("bookingcard.erased_on", "Day", day))
	if v.IsUntouched() && !v.s.AwaitsUpgrade() {
		note.Items = append(note.Items, v.Button(EraseID, phrase.T("bookingcard.erase"), func() {
			v.stage = erasing
			v.focusOn("")
		}))
	}
}

// addErasure adds the confirmation before the contact is erased.
func (v *view) addErasure() {
	v.page.Name += "/erase"
	v.Body(phrase.T("bookingcard.ask_erase"))
	v.addContactText()
	v.FooterButton(v.keyButton(BackID, "agenda.back", Escape), page.BackKey)
	v.PrimaryButton(builder.Danger(v.keyButton(AcceptID, "bookingcard.erase", Enter)), page.ForwardKey)
}

func (e *editor) erase() {
	if e.checkOnline() {
		c := booking.AmendOf(e.booking())
		c.Contact = &booking.Sealed{} // an empty contact erases the stored one
		e.send(c)
	}
}
