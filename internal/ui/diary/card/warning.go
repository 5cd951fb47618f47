package card

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
	"okienko/office/queue"
)

// Staff may book a time that residents cannot, such as one outside the offers (the hours set up for
// appointments). The office then returns a warning, which the clerk accepts with a tick box. A time
// that cannot be booked at all has an obstacle instead: a text that says why.
//
// A visit's slot is its time, services, length, people and desk. If the form has the same slot as
// the saved appointment (base), nothing is checked, since the office has accepted that slot before.

// acceptance is the clerk's tick to book despite a warning. It applies to one warning about one
// request, so any change takes it away.
type acceptance struct {
	request booking.Request
	warning booking.Warning
}

var warningTexts = map[booking.Warning]string{
	booking.DeskAway:        "bookingcard.warning.desk_away",
	booking.Overlaps:        "bookingcard.warning.overlaps",
	booking.Vacated:         "bookingcard.warning.vacated",
	booking.Stopped:         "bookingcard.warning.stopped",
	booking.OutsideHours:    "bookingcard.warning.outside_hours",
	booking.ClosedToBooking: "bookingcard.warning.closed_to_booking",
	booking.NoOffer:         "bookingcard.warning.no_offer",
	booking.BeyondHorizon:   "bookingcard.warning.beyond_horizon",
	booking.OfferFull:       "bookingcard.warning.offer_full",
	booking.OutsideOffer:    "bookingcard.warning.outside_offer",
}

// warningText returns the text of a warning. OutsideOffer means that the visit does not fit the
// times set up for appointments. If the number of people is the cause, the text says so.
func (e *editor) warningText(w booking.Warning) phrase.Text {
	if w == booking.OutsideOffer && e.form.people > e.offeredPeople() {
		return phrase.T("bookingcard.warning.many_people")
	}
	return phrase.T(warningTexts[w])
}

// check returns the office's warning about a request, but none about a length that the clerk has typed herself. For
// example, 10:00 is offered for 30 minutes, and she types 60. If the desk is free until 11:00, there is nothing to warn of.
func (e *editor) check(r booking.Request) (booking.Warning, *queue.Refusal) {
	warning, refused := e.s.Bookings.Check(e.s.Office, r, e.s.Now)

	// Only the warning OutsideOffer is ever left out, and only if a length was typed (zero minutes
	// mean none).
	if refused != nil || warning != booking.OutsideOffer || r.Minutes == 0 {
		return warning, refused
	}

	// Give the saved visit the typed length, so that the comparison ignores the length.
	old := e.base.visit
	old.length = e.form.length
	if !e.isNew && r.At == old.at && e.form.hasSlotOf(old) { // only the length changes
		return "", nil
	}

	// The warning stays if the visit would not fit with its usual length either.
	r.Minutes = 0
	usual, _ := e.s.Bookings.Check(e.s.Office, r, e.s.Now)
	if usual == booking.OutsideOffer || usual == booking.OfferFull {
		return usual, nil
	}
	return "", nil
}

// warningToAccept returns the warning that the command must name as accepted, or "" if there is
// none. It asks the office's rules directly, and not through check: the office demands the warning
// about a typed length too, although the clerk is never shown it.
func (e *editor) warningToAccept() booking.Warning {
	keepsSlot := !e.isNew && e.form.hasSlotOf(e.base.visit)
	if keepsSlot {
		return ""
	}

	warning, _ := e.s.Bookings.Check(e.s.Office, e.request(), e.s.Now)
	return warning
}

// verdict returns what is unusual about the form's time, or why it cannot be booked at all.
func (e *editor) verdict() (warning booking.Warning, obstacle phrase.Text) {
	f := e.form
	isIncomplete := f.service == "" || f.at == 0
	keepsSlot := !e.isNew && f.hasSlotOf(e.base.visit)
	if isIncomplete || keepsSlot { // there is nothing to judge
		return "", phrase.Text{}
	}

	warning, refused := e.check(e.request())
	if refused != nil {
		return "", refusal.Text(refused)
	}
	return warning, phrase.Text{}
}

// isFree reports whether the form has a time that can be booked without a warning.
func (e *editor) isFree() bool {
	warning, obstacle := e.verdict()
	return e.form.at != 0 && warning == "" && obstacle.Empty()
}

func (e *editor) isAccepted(w booking.Warning) bool { return e.accepted == acceptance{e.request(), w} }

// needsTick reports whether the form has a warning that the clerk has yet to accept.
func (e *editor) needsTick() bool {
	warning, _ := e.verdict()
	return warning != "" && !e.isAccepted(warning)
}

// checkSlot reports whether service, length and time could be booked, if need be after a warning.
func (e *editor) checkSlot() bool {
	warning, obstacle := e.verdict()
	lengthError := e.lengthError()
	switch {
	case e.form.service == "" || e.search.isTyped:
		return e.passesAt(ServiceID, e.whyNoService())
	case !lengthError.Empty():
		e.isUnfolded = true
		return e.passesAt(LengthID, lengthError)
	case e.form.at == 0:
		return e.passesAt(WhenID, e.whyNoTime())
	}

	// Suppose the clerk chose a free 10:30, which wasFree remembers, and somebody booked it on the web while she typed the
	// telephone number. She gets the next free time, unless she has named this very one or ticked its warning.
	wasTakenMeanwhile := e.when.wasFree == e.request() && !e.isFree()
	insists := e.when.isToTheMinute || e.isAccepted(warning)
	if wasTakenMeanwhile && !insists {
		e.onTaken()
		return false
	}
	return e.passesAt(WhenID, obstacle)
}

// onTaken warns that somebody has taken the form's time first. It proposes the next free one, unless the clerk has named
// this very time or ticked its warning.
func (e *editor) onTaken() {
	e.focusTimeField()
	if !e.when.isToTheMinute && e.accepted.request != e.request() {
		e.takeNextFree()
	}
	e.line = page.Warn("agenda.taken")
}

func (e *editor) lengthError() phrase.Text {
	if _, ok := e.form.minutes(); ok || e.form.length == e.base.length {
		return phrase.Text{}
	}
	return phrase.T("bookingcard.wrong_length", "Most", strconv.Itoa(booking.MaxMinutes))
}

// addWarning shows what is wrong with the time. Booking despite a warning takes a tick box, so that the clerk cannot do it by
// accident, by pressing Enter or the button twice.
func (v *view) addWarning() {
	warning, obstacle := v.verdict()
	if warning == "" {
		if obstacle.Key != v.line.Text.Key { // unless the card's message line says it already
			v.Warning(obstacle)
		}
		return
	}

	v.Warning(v.withDesk(v.warningText(warning)))
	box := v.Checkbox(AnywayID, "bookingcard.anyway", v.isAccepted(warning), func(on bool) {
		v.accepted = acceptance{}
		if !on {
			return
		}
		v.accepted = acceptance{v.request(), warning}
		if v.awaitsContact() {
			v.focusOn(PhoneID)
		}
	})
	box.PassesText = true
	v.On(AnywayID, func(typed page.TypedAhead) { v.onTypedAhead(typed.Text) })
}

// awaitsContact reports whether the tick box of a warning has come between a new appointment's time and its contact.
func (m Model) awaitsContact() bool {
	return m.isNew && m.focus.id == AnywayID && m.form.contact == booking.Contact{}
}

// onTypedAhead gives the text to the telephone number, which usually follows the time. A clerk who types it without
// looking up must not lose it, nor tick the box with one of its spaces.
func (e *editor) onTypedAhead(text string) {
	if e.awaitsContact() {
		e.focusOn(PhoneID)
		e.form.contact.Phone = text
	}
}

// withDesk adds to a warning which desk will get the appointment, unless the clerk knows that already.
func (e *editor) withDesk(warning phrase.Text) phrase.Text {
	d, exists := e.s.Office.Plan.Desk(e.s.Bookings.DeskFor(e.s.Office, e.request(), e.s.Now))
	if !exists {
		return warning
	}

	isOwnOrChosen := d.ID == e.s.Viewer.Desk.ID || d.ID == e.form.desk
	isOnlyDesk := len(e.desks()) == 0 && d.Offers(e.form.service) // desks is empty if there is no choice
	if isOwnOrChosen || isOnlyDesk {
		return warning
	}
	goesTo := phrase.T("bookingcard.goes_to", "Number", strconv.Itoa(d.Number))
	return phrase.Literal(e.s.Localize(warning) + " " + e.s.Localize(goesTo))
}
