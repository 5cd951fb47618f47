package flow

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Scanned reports what a scanner has read. It can do nothing but look up a ticket or an appointment.
type Scanned struct {
	Text string
	Now  queue.Moment
}

// Refresh asks for feed.News soon.
type Refresh struct{}

// lookup is a scanned ticket's place in the queue, as of the latest news.
type lookup struct {
	address queue.Address  // empty if the code is not a ticket's
	id      queue.TicketID // once it is known
	done    bool
	number  string // empty if the office does not know the ticket
	phase   queue.Phase
	entry   entry
	ahead   int
	booked  queue.Moment // the time from which it waits, if it kept an appointment
	desk    int
	where   []place
	comes   bool        // the clerk comes to the person, who has been called
	stays   phrase.Text // replaces where, for a person who is not to go there
}

// scanned ends whatever the last person left on the screen, and keeps the modes and speech.
func (m *Model) scanned(s Scanned) []Intent {
	if m.visit.page == pagePIN { // or digits that were typed as fast
		m.visit.staff.typed, m.visit.staff.result = "", phrase.T("service.pin_too_fast")
	}
	if m.visit.page == pageIssuing || m.visit.page.forStaff() || m.typedFast(s.Text) {
		return nil
	}
	if code, ok := booking.CodeOfScan(s.Text); ok && (m.facts.books || !m.facts.known) {
		m.scannedCode(code)
		return nil
	}
	m.home()
	m.open(pagePlace)
	m.visit.touched, m.visit.lookup = m.now, lookup{done: true}
	if address, ok := queue.AddressIn(s.Text); ok {
		m.visit.lookup = lookup{address: address}
	}
	m.cue.screen = true
	return []Intent{Refresh{}}
}

// lookUp updates the scanned ticket, and switches to its language the first time.
func (m *Model) lookUp(q *queue.State) {
	l := &m.visit.lookup
	t, known := q.Ticket(l.id)
	if !known && l.address != "" {
		t, known = q.Addressed(l.address)
	}
	if m.visit.page != pagePlace && m.visit.page != pageAppointment || !known {
		l.done = true
		return
	}
	if !l.done && m.offers(t.Lang) {
		m.visit.lang = t.Lang
	}
	service, _ := q.Plan.Service(t.Service)
	g := gatherer{q, m.now, m.offersIn(q, m.now), q.Callers(m.now)}
	*l = lookup{address: l.address, id: t.ID, done: true, number: t.Number(), phase: t.Phase, entry: g.service(service), ahead: q.Ahead(t.ID, m.now)}
	if t.Class == queue.Booked {
		l.booked = t.Booked
	}
	l.stays = ticket{needs: t.Needs}.instead()
	if l.where = l.entry.where; t.InHand() {
		desk, _ := q.Plan.Desk(t.Desk)
		l.desk, l.where = desk.Number, placesOf(&q.Plan, func(d plan.Desk) bool { return d.ID == t.Desk })
		if l.comes = t.AwaitsClerkOf(desk); !l.comes {
			l.stays = phrase.Text{}
		}
	}
}

// standing returns the title and the message of a scanned ticket.
func (m Model) standing() (phrase.Text, screen.Item) {
	l := m.visit.lookup
	note := screen.Item{ID: "message", Glyph: "info", Detail: append([]phrase.Text{phrase.T("kiosk.help_staff")}, m.frontOfficeDirections()...)}
	switch {
	case l.address != "" && !m.current:
		note.Label = phrase.T("kiosk.place_offline")
		return phrase.T("kiosk.sorry"), note
	case !l.done:
		return phrase.T("kiosk.moment"), screen.Item{ID: "message", Glyph: "clock", Label: phrase.T("kiosk.place_checking")}
	case l.number == "":
		note.Label = phrase.T("kiosk.place_unknown")
		return phrase.T("kiosk.sorry"), note
	}
	where := whereTo(l.where, m.visit.lang)
	if !l.stays.Empty() {
		where = []phrase.Text{l.stays}
	}
	switch l.phase {
	case queue.Waiting:
		note.Glyph, note.Label, note.Detail = "people", phrase.Plural("kiosk.paper_ahead", l.ahead), append(m.waitOf(l), where...)
		if l.booked != 0 { // as on its paper: the count would mislead
			hour, call := m.bookedCall(l.booked, m.now)
			note.Glyph, note.Label, note.Detail = "calendar", hour, append([]phrase.Text{call}, where...)
		} else if l.ahead == 0 {
			note.Label = phrase.T("kiosk.nobody")
		}
	case queue.Called, queue.Serving:
		note.Glyph, note.Label, note.Detail = "door", phrase.T("kiosk.place_called", "Desk", strconv.Itoa(l.desk)), where
		if l.comes {
			note.Glyph, note.Label = "people", phrase.T("kiosk.place_stay")
		}
	case queue.Parked:
		note.Glyph, note.Label, note.Detail = "pause", phrase.T("kiosk.place_parked"), where
	case queue.Missed:
		note.Label = phrase.T("kiosk.place_missed")
	default:
		note.Label, note.Detail = phrase.T("kiosk.place_ended"), nil
	}
	return phrase.T("kiosk.place_title", "Number", l.number), note
}

func (m Model) waitOf(l lookup) []phrase.Text {
	own, known := m.forecasts.Forecast().Ticket(l.id)
	if l.entry.served && (!known || forecast.Never(own.Range)) {
		return nil
	}
	return []phrase.Text{whole(l.entry.waits(own.Range))}
}
