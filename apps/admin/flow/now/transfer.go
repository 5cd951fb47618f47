package now

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/destination"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// aim is a kind of destination.
type aim string

// The kinds, in display order.
const (
	toService aim = "service"
	toDesk    aim = "desk"
	toPerson  aim = "person"
)

var aims = []aim{toService, toDesk, toPerson}

// destinations returns the destinations of the selected kind, nearest first.
func (m Model) destinations() []destination.Place {
	s := &m.office.Queue
	t, _ := s.Ticket(m.ticket)
	switch aims[m.form.aim] {
	case toDesk:
		return nearFirst(destination.Desks(s, t, t.ForDesk), t.Service)
	case toPerson:
		return destination.People(s, t, func(p plan.Person) bool { return string(p.ID) == t.ForPerson })
	}
	return destination.Services(s, t, m.departmentOf(t.Service))
}

// nearFirst puts the desks that serve a service before the others.
func nearFirst(all []destination.Place, id plan.ServiceID) []destination.Place {
	var near, far []destination.Place
	for _, p := range all {
		if p.Service == id {
			near = append(near, p)
		} else {
			far = append(far, p)
		}
	}
	return append(near, far...)
}

// moveFields asks where to transfer a ticket.
func (m Model) moveFields() []page.Block {
	kind := page.Block{Kind: page.Choice, ID: aimID, Text: phrase.T("now.field_aim"), Chosen: m.form.aim, Bare: true}
	for _, a := range aims {
		kind.Options = append(kind.Options, phrase.T("now.aim."+string(a)))
	}
	chosen, views := string(aims[m.form.aim]), map[plan.DepartmentID]view{}
	for _, v := range m.views() {
		views[v.ID] = v
	}
	to := page.Block{Kind: page.Select, ID: toID, Text: phrase.T("now.field_aim"), Hint: phrase.T("now.send_how." + chosen), Empty: phrase.T("now.choose")}
	for _, d := range m.destinations() {
		to.Rows = append(to.Rows, m.destinationRow(d, views))
	}
	if to.Rows == nil {
		to.Off, to.Hint = true, phrase.T("now.send_none."+chosen)
	}
	where := page.Block{Kind: page.Choice, ID: whereID, Text: phrase.T("now.field_where"), Chosen: m.form.where}
	for _, w := range destination.Wheres {
		where.Options = append(where.Options, phrase.T("desk.where."+string(w)))
	}
	return []page.Block{kind, to, where}
}

func (m Model) destinationRow(d destination.Place, views map[plan.DepartmentID]view) page.Row {
	s, _ := m.office.Queue.Plan.Service(d.Service)
	row := page.Row{ID: d.ID(), On: d.ID() == m.form.to}
	switch v := views[s.Department]; {
	case d.Desk != "":
		place, _ := m.office.Queue.Plan.Desk(d.Desk)
		desk, _ := m.office.Queue.Desk(d.Desk)
		row.Text, row.Detail = phrase.T("now.desk_of", "Number", itoa(place.Number), "Clerk", desk.Clerk), m.joined(m.names(s.Name), m.work(desk))
	case d.Person != "":
		row.Text = phrase.Words(m.personName(string(d.Person)))
		if place, sits := m.seatOf(d.Person); sits {
			row.Detail = phrase.T("hall.desk", "Number", itoa(place.Number))
		}
	default:
		row.Letter, row.Text, row.Detail, row.End = s.Series, m.names(s.Name), m.short(v.Department), m.expected(v, s.ID)
	}
	return row
}

// seatOf returns the desk that a person occupies.
func (m Model) seatOf(id plan.PersonID) (plan.Desk, bool) {
	p, _ := m.office.Queue.Plan.Person(id)
	for _, place := range m.office.Queue.Plan.Desks {
		if d, _ := m.office.Queue.Desk(place.ID); d.Taken() && (d.Who() == string(id) || d.Who() == p.Name) {
			return place, true
		}
	}
	return plan.Desk{}, false
}

// toMove returns the decision to transfer a ticket.
func (m Model) toMove() decision {
	t, _ := m.office.Queue.Ticket(m.ticket)
	all := m.destinations()
	at := slices.IndexFunc(all, func(d destination.Place) bool { return d.ID() == m.form.to })
	if at < 0 { // the command only tells the right that is needed
		return decision{fault: phrase.T("now.fault_to"), commands: []office.Command{queue.TransferTicket{Ticket: t.ID, Service: t.Service}}}
	}
	to := all[at]
	d := m.ledTo(t, to)
	d.effects = append(d.effects, phrase.T("now.effect.move_ask"))
	d.commands = []office.Command{queue.TransferTicket{
		Ticket: t.ID, Service: to.Service, ToDesk: to.Desk, ToPerson: string(to.Person), Where: destination.Wheres[m.form.where],
	}}
	return m.withUndo(t, d)
}

// ledTo returns a decision with the effects and the success message of a transfer.
func (m Model) ledTo(t queue.Ticket, to destination.Place) decision {
	place, _ := m.office.Queue.Plan.Desk(to.Desk)
	desk, _ := m.office.Queue.Desk(to.Desk)
	person, _ := m.office.Queue.Plan.Person(to.Person)
	key, pairs := "move", []string{
		"Number", t.Number(), "Service", m.serviceName(to.Service), "Desk", itoa(place.Number), "Clerk", desk.Clerk, "Person", person.Name,
		"Department", m.departmentName(m.departmentOf(to.Service)),
	}
	more := []phrase.Text{phrase.T("now.effect.move_where", pairs...)}
	switch {
	case to.Desk != "":
		key = "move_desk"
		more = []phrase.Text{phrase.T("now.effect.move_for", pairs...), phrase.T("now.effect.move_desk_only")}
	case to.Person != "":
		key = "move_person"
		more = []phrase.Text{phrase.T("now.effect.move_for", pairs...), phrase.T("now.effect.move_person_only")}
		if _, sits := m.seatOf(to.Person); !sits {
			more[1] = phrase.T("now.effect.move_person_away")
		}
	}
	return decision{
		effects: append([]phrase.Text{phrase.T("now.effect."+key, pairs...)}, more...), done: phrase.T("now.done."+key, pairs...),
	}
}
