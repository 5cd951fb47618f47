package now

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/destination"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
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

// sendingPage asks where to transfer a ticket.
func (m Model) sendingPage() page.Page {
	t, _ := m.office.Queue.Ticket(m.ticket)
	kind := page.Block{Kind: page.Choice, ID: aimID, Text: phrase.T("now.field_aim"), Chosen: m.form.aim, Bare: true}
	for _, a := range aims {
		kind.Options = append(kind.Options, phrase.T("now.aim."+string(a)))
	}
	chosen := string(aims[m.form.aim])
	list := page.Block{Kind: page.List, ID: toID}
	for _, d := range m.destinations() {
		list.Rows = append(list.Rows, m.destinationRow(d))
	}
	p := page.Page{
		Title: phrase.T("now.title_send", "Number", t.Number()), Focus: toID,
		Left:    []page.Block{kind, {Kind: page.Body, Text: phrase.T("now.send_how." + chosen)}, list},
		Buttons: []screen.Item{back()},
	}
	if len(list.Rows) == 0 {
		p.Focus = aimID
		p.Left[1].Text = phrase.T("now.send_none." + chosen)
		p.Left = p.Left[:2]
	}
	return p
}

func (m Model) destinationRow(d destination.Place) page.Row {
	s, _ := m.office.Queue.Plan.Service(d.Service)
	row := page.Row{ID: d.ID(), Letter: s.Series, Text: m.names(s.Name), Detail: phrase.Words(m.departmentName(s.Department))}
	switch {
	case d.Desk != "":
		place, _ := m.office.Queue.Plan.Desk(d.Desk)
		row = m.deskRow(place)
		row.ID, row.End, row.Detail = d.ID(), row.Detail, m.names(s.Name)
	case d.Person != "":
		p, _ := m.office.Queue.Plan.Person(d.Person)
		row.Letter, row.Glyph, row.Text, row.Detail = "", "people", phrase.Words(p.Name), m.names(s.Name)
		if place, sits := m.seatOf(d.Person); sits {
			row.End = phrase.T("figures.desk", "Number", itoa(place.Number))
		}
	default:
		row.End = m.expected(s.ID)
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

// aimAt opens the confirmation page for a transfer, if the destination is still available.
func (m Model) aimAt(id string) Model {
	all := m.destinations()
	at := slices.IndexFunc(all, func(d destination.Place) bool { return d.ID() == id })
	if at < 0 {
		return m
	}
	m.to = all[at]
	return m.decide(moving)
}

// toMove returns the decision to transfer a ticket.
func (m Model) toMove() decision {
	t, _ := m.office.Queue.Ticket(m.ticket)
	to := m.to
	if m.at == ofTicket {
		to = destination.Place{Service: t.Service} // placeholder for the rights check
	}
	where := page.Block{Kind: page.Choice, ID: whereID, Text: phrase.T("now.field_where"), Chosen: m.form.where}
	for _, w := range destination.Wheres {
		where.Options = append(where.Options, phrase.T("desk.where."+string(w)))
	}
	d := m.ledTo(t, to)
	d.effects = append(d.effects, phrase.T("now.effect.move_ask"))
	d.fields, d.glyph = []page.Block{where}, "arrow-right"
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
