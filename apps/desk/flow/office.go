package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
	"slices"
)

// queues returns the queue length of each department: this desk's first, then the longest. Other
// departments' empty queues are omitted, so that they do not hide the one that needs help.
func (m Model) queues() []Queue {
	waiting := map[plan.DepartmentID]int{}
	m.office.Live(func(t queue.Ticket) {
		if s, ok := m.office.Plan.Service(t.Service); ok && t.Phase == queue.Waiting {
			waiting[s.Department]++
		}
	})
	place, _ := m.office.Plan.Desk(m.seat.desk)
	var mine, others []Queue
	for _, d := range m.office.Plan.Departments {
		q := Queue{Name: d.Short.In(m.lang), Waiting: waiting[d.ID], Mine: d.ID == place.Department}
		if q.Name == "" {
			q.Name = d.Name.In(m.lang)
		}
		switch {
		case q.Mine:
			mine = append(mine, q)
		case q.Waiting > 0:
			others = append(others, q)
		}
	}
	slices.SortStableFunc(others, func(a, b Queue) int { return b.Waiting - a.Waiting })
	return append(mine, others...)
}

// formShown returns the sign-in form.
func (m Model) formShown() Form {
	f := Form{
		Name:      m.form.name,
		NameLabel: phrase.T("desk.form_name"),
		DeskLabel: phrase.T("desk.form_desk"),
	}
	if m.office.Plan.Revision == 0 {
		f.Hint = phrase.T("desk.no_plan")
	}
	if m.auth.Asks() {
		m.fillSignInForm(&f)
	}
	if _, clear := m.soleFreeDesk(); clear {
		return f
	}
	for _, place := range m.places() {
		f.Desks = append(f.Desks, m.deskShown(place))
	}
	return f
}

func (m Model) deskShown(place plan.Desk) Desk {
	d, _ := m.office.Desk(place.ID)
	department, _ := m.office.Plan.Department(place.Department)
	shown := Desk{Number: decimal(place.Number), Item: screen.Item{
		ID: string(place.ID), Role: screen.Toggle, On: place.ID == m.wanted(),
		Label: phrase.Words(department.Name.In(m.lang)),
	}}
	if place.Room != "" {
		shown.Room = phrase.T("desk.room", "Room", place.Room)
	}
	if d.Taken() {
		shown.Item.Off = m.barred(d)
		shown.Taken = phrase.T("desk.taken", "Clerk", d.Clerk)
	}
	return shown
}
