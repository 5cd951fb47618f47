package flow

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// post is the desk that a display hangs over.
type post struct {
	number     int
	department plan.Names
	open, rest bool
	call       call // its number is empty when the desk has none in hand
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
		p.call, _ = heldAt(s, place)
	}
	return p
}

// overDesk adapts a board to the OverDesk layout.
func (m Model) overDesk(b Board) Board {
	b.Message = ""
	if b.Scene == Starting {
		return b
	}
	desk, department := phrase.T("hall.desk", "Number", itoa(m.post.number)), phrase.Words(m.post.department.In(m.config.Lang))
	if m.post.call.number == "" {
		b.Scene = Welcome
		b.Greet = Greeting{Title: desk, Lines: []phrase.Text{department, phrase.T(m.post.says())}}
		return b
	}
	c := m.post.call
	b.Scene, b.Caption = Calling, m.caption(c)
	b.Calls = []Call{{
		Number: c.number, Desk: itoa(m.post.number), Place: department, Awaited: c.awaited(m.now), Lit: c.awaited(m.now) && m.current(),
	}}
	return b
}

// says returns the catalogue key for the state of a desk with no ticket in hand.
func (p post) says() string {
	switch {
	case p.rest:
		return "hall.desk_break"
	case p.open:
		return "hall.desk_free"
	}
	return "hall.desk_closed"
}
