package card

import (
	"slices"
	"strings"
	"unicode"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// Before an appointment is moved or cancelled, the clerk says who wants that. If it is the office,
// the resident must be told: by a message if one reaches her, and otherwise by a telephone call.

// changeReason is the clerk's answer to why an appointment is moved or cancelled.
type changeReason struct {
	who    requester
	reason string // the office's, as typed; the resident will read it

	wantsNoMessage bool // the resident has asked that no message confirm her cancellation
}

// requester is who wants a move or a cancellation.
type requester int

const (
	nobody requester = iota // the clerk has not said yet
	resident
	theOffice
)

func (w requester) name() phrase.Text {
	if w == theOffice {
		return phrase.T("bookingcard.office")
	}
	return phrase.T("bookingcard.resident")
}

// decision returns a phrase that says who wants the change without the question before it.
func (w requester) decision() phrase.Text {
	if w == theOffice {
		return phrase.T("bookingcard.by_office")
	}
	return phrase.T("bookingcard.by_resident")
}

func (e *editor) beginMove(who requester) {
	e.change.who = who
	e.focusTimeField()
	e.findTime()
}

// beginMoveFromOwnDay lists times from the appointment's own day on, since whoever has booked for
// next week can seldom come today. It leaves who wants the move to presetRequester.
func (e *editor) beginMoveFromOwnDay() {
	e.when.from = e.dateOf(e.base.at)
	e.beginMove(nobody)
}

func (e *editor) beginCancel(who requester) {
	e.stage = cancelling
	e.change.who = who
	if e.asksWho() {
		e.focusOn(WhoID)
	} else {
		e.focusOn("")
	}
}

// asksWho reports whether the clerk must say who wants a booked appointment moved or cancelled: the resident or the office.
func (e *editor) asksWho() bool {
	if e.isNew || e.booking().Phase != booking.Booked {
		return false
	}
	isMoving := e.when.isTyped || e.form.isMovedFrom(e.base.visit)
	return e.stage == cancelling || isMoving
}

// officeReason reports whether the office wants the change, and returns its reason on one line.
func (e *editor) officeReason() (bool, string) {
	if !e.asksWho() || e.change.who != theOffice {
		return false, ""
	}
	words := strings.FieldsFunc(e.change.reason, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) })
	return true, strings.Join(words, " ")
}

func (e *editor) reasonError() phrase.Text {
	_, reason := e.officeReason()
	return tooLong(reason, booking.MaxReason)
}

// checkWho reports whether the clerk has said who wants the change, if she must, and has given a
// valid reason. If not, it shows what is missing.
func (e *editor) checkWho() bool {
	if e.asksWho() && e.change.who == nobody {
		return e.passesAt(WhoID, phrase.T("bookingcard.choose_who"))
	}
	return e.passesAt(ReasonID, e.reasonError())
}

// addWho adds the choice of who wants the change, and for the office a field for its reason.
func (v *view) addWho() {
	if !v.asksWho() {
		return
	}
	v.Choice(WhoID, "bookingcard.who", builder.OneOf(v.change.who, builder.Setter(&v.change.who), requester.name, resident, theOffice))
	if v.change.who == theOffice {
		b := v.Field(ReasonID, phrase.T("bookingcard.reason"), v.change.reason, builder.Setter(&v.change.reason))
		b.KeepsTextOnFocus = true
		b.Empty = phrase.T("deskforms.optional")
		b.Hint = phrase.T("bookingcard.reason_is_read")
		b.Error = v.reasonError()
		v.addReachability()
		v.addVacancy()
	}
}

// addVacancy tells the clerk if the time that the office takes from this resident will stay closed to the public.
func (v *view) addVacancy() {
	to := v.form.at
	if v.stage == cancelling {
		to = 0 // there is no new time
	}
	if v.s.Bookings.WouldVacate(v.s.Office, v.booking(), to, v.s.Now) {
		v.SmallPrint(phrase.T("bookingcard.vacated"))
	}
}

// isToRing reports whether the appointment is on the clerk's list of residents to telephone, ticked off or not.
func (e *editor) isToRing(b booking.Booking) bool {
	isSame := func(listed booking.Booking) bool { return listed.ID == b.ID }
	return e.s.MayChange(b) && slices.ContainsFunc(e.s.Bookings.ToRing(e.s.Now), isSame)
}

// addReachability adds a note on how the resident will learn of the change: by a message, by a call
// from staff, or not at all. If the clerk has edited the number or the address, the note goes by
// the edited contact, since that will be saved with the change.
func (v *view) addReachability() {
	b := v.booking()
	getsMessage := v.s.Bookings.Reaches(b, v.s.Now)
	hasContact := b.Contact.CanReach() && !b.Lost

	c, _ := v.parseContact()
	isContactChanged := c.Mail != v.base.contact.Mail || c.Phone != v.base.contact.Phone
	if v.stage == editing && isContactChanged {
		getsMail := c.Mail != "" && v.s.Bookings.SendsMail
		getsMessage = v.getsSMS(c) || getsMail
		hasContact = c.Mail != "" || c.Phone != ""
	}

	switch {
	case getsMessage:
		v.Note(page.Info, phrase.T("bookingcard.gets_message"))
	case hasContact:
		v.Warning(phrase.T("bookingcard.must_ring"))
	default:
		v.Warning(phrase.T("bookingcard.unreachable"))
	}
}

// addCallNote adds a note about a change by the office that the resident has not learnt of, and the
// tick box that records telling her (b.Rung). It reports whether she is on the list of residents to
// telephone, even if that call is ticked off already.
func (v *view) addCallNote(b booking.Booking) bool {
	isToRing := v.isToRing(b)
	// If a cancelled appointment was booked again, say for when. While a call is still due, the note below says it instead.
	if text := v.replacementText(b); !text.Empty() && (!isToRing || b.Rung) {
		v.Note(page.Info, text)
	}
	if !isToRing {
		return false
	}

	if !b.Rung {
		text := phrase.T("bookingcard.must_ring")

		// base.contact is empty until the contact has been decrypted, and the general text then
		// stays.
		switch c := v.base.contact; {
		case !b.Contact.CanReach() || b.Lost: // she left no number or address, or its key is lost
			text = phrase.T("bookingcard.unreachable")
		case b.IsMailedLate() && c.Phone != "": // a mail went out, but so late that she may not read it
			text = phrase.T("bookingcard.ring_too", "Number", c.Phone)
		case b.IsMailedLate():
			text = phrase.T("bookingcard.mailed_late")
		case c.Phone != "":
			text = phrase.T("bookingcard.ring", "Number", c.Phone)
		case c.Mail != "":
			text = phrase.T("bookingcard.write", "Address", c.Mail)
		}
		v.Add(page.Block{Kind: page.Note, Severity: page.Warning, Glyph: "phone", Text: text, Hint: v.changeText(b)})
	}

	v.addCalledCheckbox(b)
	return true
}

// addCalledCheckbox adds the tick box with which the clerk records that she has told the resident.
func (v *view) addCalledCheckbox(b booking.Booking) {
	v.Checkbox(PhonedID, "bookingcard.rung", b.Rung, func(on bool) {
		if v.IsBusy() {
			return
		}
		if v.checkOnline() {
			v.send(booking.MarkRung{Booking: b.ID, Changes: b.Changes, Rung: on})
		}
	})
}

// changeText describes the change that the resident has not learnt of yet.
func (v *view) changeText(b booking.Booking) phrase.Text {
	switch replacement := v.replacementText(b); {
	case !replacement.Empty():
		return replacement
	case b.Phase == booking.Cancelled || b.Withdrawn:
		return phrase.T("bookingcard.news_cancelled")
	case b.News == booking.RestoredMail:
		return phrase.T("bookingcard.news_restored")
	case b.News == booking.RelocatedMail:
		return phrase.T("bookingcard.news_relocated", "Where", v.s.Localize(v.where(b)))
	case b.Was != 0 && b.Was != b.At: // it was moved, and Was is the time that the resident still expects
		return phrase.T("bookingcard.until_now", "When", v.s.FormatDateTime(b.Was))
	}
	return phrase.Text{}
}
