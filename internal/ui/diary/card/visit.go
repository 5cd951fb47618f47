package card

import (
	"cmp"

	"okienko/internal/ui/diary/session"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Visit is what a card is about, for the diary beside it.
type Visit struct {
	Service   plan.ServiceID // empty until the clerk has chosen one
	Day       calendar.Date  // may be set without At, if the typed day has no free time
	At        queue.Moment   // zero if no time is chosen
	Minutes   int
	IsUnsaved bool // the office has no appointment of this card at that time
}

// Visit returns the visit as the card shows it, or zero if the card is closed.
func (m Model) Visit(s session.Session) Visit {
	if !m.IsOpen() {
		return Visit{}
	}

	e := m.editor(s)
	return Visit{
		Service:   m.form.service,
		Day:       e.chosenDay(),
		At:        m.form.at,
		Minutes:   cmp.Or(e.request().Minutes, e.usualMinutes(m.form.visit)),
		IsUnsaved: m.isNew || m.form.at != m.base.at,
	}
}

// Service returns the service that the card shows, or "" if it has none.
func (m Model) Service() plan.ServiceID { return m.form.service }

// chosenDay returns the day in the field for the time, or zero if there is none.
func (e *editor) chosenDay() calendar.Date {
	if e.form.at != 0 {
		return e.dateOf(e.form.at)
	}
	if query := e.timeQuery(); query.hasDay && len(query.days) > 0 { // no service is chosen yet, or nothing is free
		return query.days[0]
	}
	return e.when.date
}
