package flow

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// row returns a ticket's list row.
func (m Model) row(t queue.Ticket) Row {
	r := Row{ID: t.ID, Letter: t.Series, Number: t.Number(), Service: m.service(t.Service), End: m.rowEnd(t)}
	r.Late = m.overdue(t)
	if t.Live() || t.Phase == queue.Missed {
		r.Marks = m.marks(t) // irrelevant once the holder has left
	} else {
		r.Marks = m.recorded(t)
	}
	if slices.ContainsFunc(t.Moves, func(move queue.Move) bool { return move.Place == queue.Online }) {
		r.Marks = append(r.Marks, Mark{Glyph: "globe", Text: phrase.T("desk.mark_left_online")})
	}
	return r
}

// overdue reports whether a ticket has waited longer than its service, or else the office, allows.
func (m Model) overdue(t queue.Ticket) bool {
	s, _ := m.office.Plan.Service(t.Service)
	longest := cmp.Or(s.LongestWait, m.office.Plan.Rules.LongestWait)
	return t.Phase == queue.Waiting && longest > 0 && m.waited(t.Reference) >= longest
}

// rowEnd returns a row's last column: a wait, time, desk or phase.
func (m Model) rowEnd(t queue.Ticket) phrase.Text {
	switch t.Phase {
	case queue.Called, queue.Serving:
		place, _ := m.office.Plan.Desk(t.Desk)
		return phrase.T("desk.row."+string(t.Phase), "Desk", decimal(place.Number))
	case queue.Parked:
		if t.ParkedUntil == 0 {
			return phrase.T("desk.parked_until_back")
		}
		return phrase.T("desk.parked_until", "Time", m.clock(t.ParkedUntil))
	case queue.Missed, queue.Cancelled, queue.Left:
		return phrase.T("desk.row." + string(t.Phase))
	case queue.Finished:
		return phrase.Words(m.clock(t.EndedAt))
	}
	return minutesText(m.waited(t.Reference))
}
