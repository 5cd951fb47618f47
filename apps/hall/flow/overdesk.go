package flow

import (
	"okienko/internal/text/answer"
	"okienko/internal/text/hours"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// post is the desk that a display hangs over.
type post struct {
	number     int
	department plan.Names
	open, rest bool
	midday     queue.Interval // the break of its department
	call       call           // its number is empty when the desk has none in hand
}

// postIn finds the display's desk. One that the plan does not know is closed.
func (m Model) postIn(s *queue.State) post {
	p := post{number: m.config.Desk}
	for _, place := range s.Plan.Desks {
		if place.Number != m.config.Desk {
			continue
		}
		d, _ := s.Plan.Department(place.Department)
		desk, _ := s.Desk(place.ID)
		p.department, p.open, p.rest = shortOf(d), s.Day.Open && desk.Open(), desk.OnBreak()
		p.midday = hours.Break(s, m.config.Zone, func(id plan.DepartmentID) bool { return id == d.ID })
		p.call, _ = heldAt(s, place)
	}
	return p
}

// overDesk adapts a board to the OverDesk layout.
func (m Model) overDesk(b Board) Board {
	b.Message, b.Translations = "", nil
	if b.Scene == Starting {
		return b
	}
	department := phrase.Words(m.post.department.In(m.config.Lang))
	if m.post.call.number == "" {
		b.Scene, b.Greet = Welcome, m.deskGreeting(department)
		return b
	}
	c := m.post.call
	b.Scene, b.Caption = Calling, m.caption(c)
	b.Calls = []Call{{
		Number: c.number, Desk: itoa(m.post.number), Place: department, Awaited: c.awaited(m.now), Lit: c.awaited(m.now) && m.current(),
	}}
	if v, shown := m.view(c), &b.Calls[0]; v.Desk == "" { // the clerk comes to the resident
		shown.Desk, shown.Note, shown.Place = "", v.Note, v.Place
	}
	return b
}

// deskGreeting words a desk with no ticket in hand. If nobody will be called to it, that is the headline.
func (m Model) deskGreeting(department phrase.Text) Greeting {
	p := m.post
	desk := phrase.T("hall.desk", "Number", itoa(p.number))
	switch {
	case p.midday.Has(m.now):
		return Greeting{Title: answer.BreakUntil(p.midday.To, m.config.Zone), Lines: []phrase.Text{desk, department}}
	case p.rest:
		return Greeting{Title: phrase.T("hall.desk_break"), Lines: []phrase.Text{desk, department, phrase.T("hall.desk_break_advice")}}
	case p.open:
		return Greeting{Title: desk, Lines: []phrase.Text{department, phrase.T("hall.desk_free")}}
	}
	return Greeting{Title: phrase.T("hall.desk_closed"), Lines: []phrase.Text{desk, department}}
}
