package card

import (
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/diaryprint"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// addConfirmation adds what to tell the resident after a booking or a move. A caller without a mail
// address learns it only from the clerk.
func (v *view) addConfirmation(b booking.Booking) {
	v.page.Name += "/read"
	v.page.Title = phrase.T("bookingcard.booked")
	v.page.Subtitle = phrase.Text{}
	if v.wasMoved {
		v.page.Title = phrase.T("bookingcard.moved")
	}

	// The office may confirm a save (base) before the window's copy of the appointment (stored) shows it. Until then b is out
	// of date, and must not be read out.
	if v.stored.isMovedFrom(v.base.visit) || v.isUnconfirmed() {
		v.SmallPrint(phrase.T("desk.line_running"))
	} else {
		v.addCallNote(b)
		v.addDirections(b)
		// If this appointment replaces one that the office cancelled, the resident may be listed to be rung about that. The
		// clerk is talking to her now, and can tick that call off.
		if old, exists := v.s.Bookings.Booking(v.replaces); exists && v.isToRing(old) {
			v.addCalledCheckbox(old)
		}
		if place := v.s.Kiosk(); place != "" {
			v.SmallPrint(phrase.T("bookingcard.prints_at", "Kiosk", v.kioskName(place)))
		}
		v.addIfAllowed(PrintID, "bookingcard.print", Print, v.printSlip)
	}

	v.PrimaryButton(v.keyButton(AcceptID, "desk.do.told", Enter), page.ForwardKey)
}

// addDirections adds the time, the code, the place and what to bring.
func (v *view) addDirections(b booking.Booking) {
	p := &v.s.Office.Plan
	v.Heading(phrase.Literal(v.s.FormatDateTime(b.At)))
	v.Add(page.Block{Kind: page.Code, ID: CodeID, Text: phrase.T("agenda.code"), Value: phrase.Code(b.Code)})
	v.Body(phrase.T("bookingcard.check_in", "Time", v.s.FormatTime(b.At.Add(p.Rules.Late()))))
	v.LabelValue("deskforms.service", phrase.Literal(v.s.ServiceNames(b)))
	v.LabelValue("bookingcard.where", v.where(b))

	label := phrase.T("bookingcard.bring")
	for _, thing := range diaryprint.ToBring(p, b.Services()) {
		v.LabelValues(page.Row{Text: label, End: phrase.Literal(thing.In(v.s.Lang))})
		label = phrase.Text{} // only the first row is labelled
	}

	for _, sentence := range hourstext.ServiceSentences(p.On(v.dateOf(b.At)), b.Service, v.s.Bookings.Zone.Hours(b)) {
		v.Note(page.Info, phrase.Literal(sentence.In(v.s.Lang)))
	}
}

// where returns the directions that the resident needs on the day of the visit.
func (e *editor) where(b booking.Booking) phrase.Text {
	p := &e.s.Office.Plan
	service, _ := p.Service(b.Service)
	visitHours := e.s.Bookings.Zone.Hours(b)
	days := e.s.Office.Days(e.s.Now, e.s.Location(e.s.Now))
	day := days.On(e.dateOf(b.At)).During(visitHours)

	// day includes today's changes, such as a desk that helps out for now and may have stopped by the time of the visit. So
	// the plan without those changes is used, unless they have moved the service to another room.
	planned := p.On(day.Date).During(visitHours)
	if planned.Place(b.Service) == day.Place(b.Service) {
		day = planned
	}
	venue := public.VenueOn(p, day, service, queue.Scope{Also: b.Also, Desk: b.Desk})

	var needs []queue.Need
	if e.seesInFull(b) { // the directions would give them away
		needs = b.Needs
	}

	directions := queuetext.WhereServed(venue, needs, e.s.Lang)
	if venue.MeetingMode(needs) != public.InRoom && len(p.Sites) > 1 { // only a room comes with its building
		building := p.Building(day.Place(b.Service))
		return e.s.Join(phrase.Literal(building.Name.In(e.s.Lang)), directions[0])
	}
	return e.s.Join(directions...)
}

// kioskName returns the name of the kiosk that [booking.PrintSlip] names as its place.
func (e *editor) kioskName(place string) string {
	kiosk, _ := e.s.Office.Plan.Kiosk(plan.KioskID(place))
	return kiosk.Name.In(e.s.Lang)
}

// printSlip prints at a kiosk of the clerk's building, or else on her computer's printer.
func (e *editor) printSlip() {
	b := e.booking()
	if place := e.s.Kiosk(); place != "" {
		e.send(booking.PrintSlip{Booking: b.ID, Place: place})
		return
	}
	e.intents = append(e.intents, session.PrintSlip{Booking: b.ID, Slip: diaryprint.Slip(e.s.Office, b, e.s.Location(b.At))})
}
