package flow

import (
	"slices"

	"okienko/internal/text/answer"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/public"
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
	answer  public.Answer // while it waits
	absent  bool          // it waits again after a missed call
	call    public.Call   // while it is at a desk
	where   []public.Place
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
	*l = lookup{
		address: l.address, id: t.ID, done: true, number: t.Number(), phase: t.Phase,
		answer: public.Ask(q, m.forecasts.Forecast(), max(m.now, q.Now)).Ticket(t.ID), absent: t.AbsentAt != 0 && t.Calls > 0,
		where: public.PlacesOf(&q.Plan, service), stays: ticket{needs: t.Needs}.instead(),
	}
	if t.InHand() {
		l.call = public.CallOf(&q.Plan, t, t.Desk)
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
	where := answer.Places(l.where, m.visit.lang)
	if !l.stays.Empty() {
		where = []phrase.Text{l.stays}
	}
	switch l.phase {
	case queue.Waiting:
		wait := m.waitItem(l.answer.With(m.forecasts.Forecast(), m.now))
		lines := append(append([]phrase.Text{wait.Label}, wait.Detail...), where...)
		if lines = slices.DeleteFunc(lines, phrase.Text.Empty); l.absent {
			lines = slices.Insert(lines, 0, phrase.T("kiosk.place_absent"))
		}
		note.Glyph, note.Label, note.Detail = "people", lines[0], lines[1:]
		if l.answer.Booked != 0 {
			note.Glyph = "calendar"
		}
	case queue.Called, queue.Serving:
		note.Glyph, note.Label, note.Detail = "door", answer.Turn(l.call, m.visit.lang), nil
		if l.call.Stay {
			note.Glyph, note.Label, note.Detail = "people", phrase.T("kiosk.place_stay"), where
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
