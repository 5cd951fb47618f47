package card

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
)

// acceptance is the clerk's tick to book despite a warning.
// It holds for one warning about one request, so any change takes it away.
type acceptance struct {
	request booking.Request
	warning booking.Warning
}

var warningTexts = map[booking.Warning]string{
	booking.DeskAway:      "bookingcard.warning.desk_away",
	booking.Overlaps:      "bookingcard.warning.overlaps",
	booking.Vacated:       "bookingcard.warning.vacated",
	booking.Stopped:       "bookingcard.warning.stopped",
	booking.OutsideHours:  "bookingcard.warning.outside_hours",
	booking.NoOffer:       "bookingcard.warning.no_offer",
	booking.BeyondHorizon: "bookingcard.warning.beyond_horizon",
	booking.OfferFull:     "bookingcard.warning.offer_full",
	booking.OutsideOffer:  "bookingcard.warning.outside_offer",
}

// warningText words a warning. OutsideOffer means that the visit does not fit the times set up for appointments. If the number
// of people or the length is the cause, the text says so.
func (e *editor) warningText(w booking.Warning) phrase.Text {
	switch minutes, _ := e.form.minutes(); {
	case w != booking.OutsideOffer:
	case e.form.people > e.offeredPeople():
		return phrase.T("bookingcard.warning.many_people")
	case minutes != 0 && minutes != e.usualMinutes(e.form.visit):
		return phrase.T("bookingcard.warning.own_length")
	}
	return phrase.T(warningTexts[w])
}

// verdict returns what is unusual about the form's time, or why it cannot be booked at all.
func (e *editor) verdict() (warning booking.Warning, obstacle phrase.Text) {
	f := e.form
	isIncomplete := f.service == "" || f.at == 0
	keepsSlot := !e.isNew && f.hasSlotOf(e.base.visit)
	switch {
	case isIncomplete || keepsSlot: // there is nothing to judge
	case e.isOfficeUpgraded():
		w, r := e.s.Bookings.Check(e.s.Office, e.request(), e.s.Now)
		if r != nil {
			return "", refusal.Text(r)
		}
		warning = w
	// Older feature levels cannot book despite a warning, so any time but a free one is an obstacle.
	case !slices.Contains(e.offeredOn(e.dateOf(f.at)), f.at):
		obstacle = phrase.T("bookingcard.not_free")
	}
	return warning, obstacle
}

func (e *editor) isFree() bool {
	warning, obstacle := e.verdict()
	return e.form.at != 0 && warning == "" && obstacle.Empty()
}

func (e *editor) isAccepted(w booking.Warning) bool { return e.accepted == acceptance{e.request(), w} }

// checkSlot reports whether service, length and time could be booked, if need be after a warning.
func (e *editor) checkSlot() bool {
	warning, obstacle := e.verdict()
	lengthFault := e.lengthFault()
	switch {
	case e.form.service == "" || e.search.isTyped:
		return e.passesAt(ServiceID, e.whyNoService())
	case !lengthFault.Empty():
		return e.passesAt(LengthID, lengthFault)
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
	e.askTime()
	if !e.when.isToTheMinute && e.accepted.request != e.request() {
		e.takeNextFree()
	}
	e.line = page.Warn("agenda.taken")
}

func (e *editor) lengthFault() phrase.Text {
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
			v.Caution(obstacle)
		}
		return
	}
	v.Caution(v.withDesk(v.warningText(warning)))
	v.Check(AnywayID, "bookingcard.anyway", v.isAccepted(warning), func(on bool) {
		v.accepted = acceptance{}
		if on {
			v.accepted = acceptance{v.request(), warning}
		}
	})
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
	return phrase.Words(e.s.Say(warning) + " " + e.s.Say(phrase.T("bookingcard.goes_to", "Number", strconv.Itoa(d.Number))))
}
