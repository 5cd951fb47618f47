package flow

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// A resident can scan a ticket's QR code to learn its place in the queue. The kiosk keeps no
// tickets, so it requests an update and finds the ticket there. The scan itself is handled in
// input_scan.go.

// RequestUpdate asks for feed.Update soon.
type RequestUpdate struct{}

// lookup is a scanned ticket's place in the queue, as of the latest update.
type lookup struct {
	service      plan.ServiceID
	address      queue.Address  // empty if the code is not a ticket's
	id           queue.TicketID // once it is known
	done         bool           // an update has been searched, or there is nothing to search for
	number       string         // empty if the office does not know the ticket
	ticket       public.Standing
	venue        public.Venue
	needs        []queue.Need
	isJustIssued bool // see hasJustIssued
}

// swapYZ undoes what a QWERTZ layout, such as "Polish (214)", makes of a scanner's keys.
var swapYZ = strings.NewReplacer("Y", "Z", "Z", "Y")

// updateLookup updates the scanned ticket, and switches to its language the first time.
func (m *Model) updateLookup(q *queue.State) {
	l := &m.session.lookup

	// The ticket is searched by its ID if that is known, and otherwise by its address, the secret
	// in its QR code.
	t, known := q.Ticket(l.id)
	if !known && l.address != "" {
		t, known = q.Addressed(l.address)
		if !known {
			t, known = q.Addressed(queue.Address(swapYZ.Replace(string(l.address))))
		}
	}

	showsTicket := m.session.page == pageLookup || m.session.page == pageAppointment
	if !showsTicket || !known {
		l.done = true
		return
	}

	// The lookup is not yet done only at the first update after the scan.
	if !l.done && m.offersLanguage(t.Lang) {
		m.session.lang = t.Lang
	}
	*l = lookup{
		address:      l.address,
		id:           t.ID,
		done:         true,
		number:       t.Number(),
		isJustIssued: m.hasJustIssued(t),
		ticket:       public.Ask(q, m.forecasts.Forecast(), max(m.now, q.Now)).Standing(t),
		service:      t.Service,
		venue:        public.VenueNow(q, t, m.now),
		needs:        t.Needs,
	}
}

// scannedTicket returns the ticket that was looked up, with the latest forecast.
func (m Model) scannedTicket() public.Ticket {
	return m.session.lookup.ticket.With(m.forecasts.Forecast(), m.now)
}

// reportBackButton returns the button with which the holder of a parked ticket reports back, or no item.
func (m Model) reportBackButton() screen.Item {
	if t := m.scannedTicket(); !m.inContact || !t.MayReportBack || t.Step() != public.StepReport {
		return screen.Item{}
	}
	return screen.Item{ID: idReportBack, Label: phrase.T("standing.i_am_back"), Glyph: "hand", Primary: true}
}

// reportBack says that the holder of a parked ticket is back. The screen changes with the next update.
func (m *Model) reportBack() []Intent {
	id := m.session.lookup.id
	return []Intent{feed.Send{Tag: "back:" + string(id), Command: queue.ReportBack{Ticket: id}}}
}

var stepGlyphs = map[public.Step]string{
	public.StepWait: "people", public.StepGo: "door", public.StepServed: "door", public.StepStay: "people", public.StepReport: "pause",
}

// maxShortReason is how many letters of a stop's reason fit beside the wait and the directions, in
// large letters on the smallest screen.
const maxShortReason = 60

// lookupMessage returns the title and the message of a scanned ticket.
func (m Model) lookupMessage() (phrase.Text, screen.Item) {
	l := m.session.lookup
	note := screen.Item{ID: "message", Glyph: "info", Detail: append([]phrase.Text{phrase.T("kiosk.help_staff")}, m.frontOfficeDirections()...)}

	switch {
	case l.address != "" && !m.inContact:
		note.Label = phrase.T("kiosk.place_offline")
		return phrase.T("kiosk.sorry"), note
	case !l.done:
		return phrase.T("kiosk.moment"), screen.Item{ID: "message", Glyph: "clock", Label: phrase.T("kiosk.place_checking")}
	case l.number == "":
		note.Label = phrase.T("kiosk.place_unknown")
		return phrase.T("kiosk.sorry"), note
	}

	t := m.scannedTicket()
	lines := queuetext.StandingOn(&t, m.snapshot.day, m.now, m.session.lang, m.cfg.Zone)

	// The step is what the holder has to do next. The switch adds to the status lines what helps
	// with that step.
	step := t.Step()
	reason := t.Stop.Reason.In(m.session.lang)
	reasonFillsScreen := m.session.large && utf8.RuneCountInString(reason) > maxShortReason
	switch {
	case t.Advice.Given(): // the lines say where to ask; a second place or day would only confuse
		// Staff have stopped the service, with a reason so long that the other lines must give way to
		// it.
	case step == public.StepWait && reasonFillsScreen && queuetext.IsStopAnnounced(t.Answer()):
		lines = []phrase.Text{lines[0], queuetext.StopMessage(t.Stop, m.cfg.Zone), queuetext.StopReason(reason)} // the paper has the way
	case step == public.StepWait:
		lines = append(lines, queuetext.WhereServed(l.venue, l.needs, m.session.lang)...)
	case step == public.StepNotToday, step == public.StepNextDay:
		if m.now >= m.snapshot.day.Closes {
			lines = append(lines, m.nextOpeningFor(l.service))
		}
	case step == public.StepMissed, step == public.StepCancelled:
		lines = append(lines, m.frontOfficeDirections()...)
	}

	note.Glyph = cmp.Or(stepGlyphs[t.Step()], "info")
	note.Label = lines[0]
	note.Detail = lines[1:]
	if t.Booked != 0 {
		note.Glyph = "calendar"
	}
	return phrase.T("kiosk.place_title", "Number", l.number), note
}
