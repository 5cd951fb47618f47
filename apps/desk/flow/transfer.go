package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/destination"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// sending holds the options of a transfer.
type sending struct {
	where queue.Where // "" is by arrival
	back  bool
}

func (s sending) place() queue.Where {
	if s.where == "" {
		return queue.ByArrival
	}
	return s.where
}

// nextPlace cycles through the queue positions.
func (m Model) nextPlace() Model {
	i := slices.Index(destination.Wheres, m.ask.send.place())
	m.ask.send.where = destination.Wheres[(i+1)%len(destination.Wheres)]
	return m
}

// destinations returns the transfer targets that match the typed text: this department's services,
// other services, staffed desks, then people.
func (m Model) destinations() []destination.Place {
	t, _ := m.office.Ticket(m.ask.ticket)
	me := func(p plan.Person) bool { return p.Name == m.seat.clerk }
	var all []destination.Place
	for _, d := range slices.Concat(
		destination.Services(m.office, t, m.place().Department), destination.Desks(m.office, t, m.seat.desk), destination.People(m.office, t, me),
	) {
		if textmatch.Begins(m.wordsOf(d), m.ask.typed) {
			all = append(all, d)
		}
	}
	return all
}

// place returns the plan's entry for the clerk's desk.
func (m Model) place() plan.Desk {
	place, _ := m.office.Plan.Desk(m.seat.desk)
	return place
}

// wordsOf returns the searchable text of a destination.
func (m Model) wordsOf(d destination.Place) string {
	place, _ := m.office.Plan.Desk(d.Desk)
	desk, _ := m.office.Desk(d.Desk)
	person, _ := m.office.Plan.Person(d.Person)
	words := []string{m.service(d.Service).Words, m.departmentOf(d.Service), desk.Clerk, person.Name}
	if d.Desk != "" {
		words = append(words, decimal(place.Number))
	}
	return strings.Join(words, " ")
}

// departmentOf returns the name of a service's department.
func (m Model) departmentOf(id plan.ServiceID) string {
	s, _ := m.office.Plan.Service(id)
	d, _ := m.office.Plan.Department(s.Department)
	return d.Name.In(m.lang)
}

// destinationsShown returns the destinations as choices.
func (m Model) destinationsShown() []Choice {
	var all []Choice
	for _, d := range m.destinations() {
		all = append(all, m.destinationShown(d))
	}
	return all
}

func (m Model) destinationShown(d destination.Place) Choice {
	s, _ := m.office.Plan.Service(d.Service)
	c := Choice{ID: d.ID(), Letter: s.Series, Text: m.service(d.Service)}
	switch {
	case d.Desk != "":
		place, _ := m.office.Plan.Desk(d.Desk)
		desk, _ := m.office.Desk(d.Desk)
		c.Text, c.Glyph = phrase.T("desk.title_desk", "Number", decimal(place.Number)), "screen"
		c.Detail, c.End = m.service(d.Service), phrase.Words(desk.Clerk)
	case d.Person != "":
		p, _ := m.office.Plan.Person(d.Person)
		c.Text, c.Glyph, c.Detail = phrase.Words(p.Name), "people", m.service(d.Service)
	default:
		c.Detail = phrase.Words(m.departmentOf(d.Service))
		if len(m.openFor(d.Service)) == 0 {
			c.End = phrase.T("desk.nobody_there")
		}
	}
	return c
}

// openFor returns the open desks that offer a service.
func (m Model) openFor(id plan.ServiceID) (all []plan.Desk) {
	for _, d := range m.office.Desks {
		if place, _ := m.office.Plan.Desk(d.ID); d.Open() && place.Offers(id) {
			all = append(all, place)
		}
	}
	return all
}

// transferSelected transfers the ticket to the selected destination.
func (m Model) transferSelected() (Model, []Intent) {
	if m.ask.page == notePage {
		return m.written(), nil
	}
	all := m.destinations()
	if m.ask.at >= len(all) {
		return m, nil
	}
	to, how := all[m.ask.at], m.ask.send
	return m.send(queue.TransferTicket{
		Desk: m.seat.desk, Ticket: m.ask.ticket, Service: to.Service, ToDesk: to.Desk, ToPerson: string(to.Person),
		Where: how.place(), Note: queue.Sealed(m.ask.note), Back: how.back,
	})
}

// transferShown returns the prompt for a transfer.
func (m Model) transferShown() Line {
	t, _ := m.office.Ticket(m.ask.ticket)
	how := m.ask.send
	if m.ask.page == notePage {
		return m.alongShown("desk.ask_send_note", t)
	}
	where, back, note, yes := m.item(SendWhere), m.item(SendBack), m.item(NoteAlong), m.item(Accept)
	where.Label = phrase.T("desk.where." + string(how.place()))
	back.On, note.On = how.back, m.ask.note != ""
	yes.Primary, yes.Label = m.ready(), phrase.T("desk.do.transfer")
	return Line{Field: m.field("desk.ask_send", t.Number()), Items: []screen.Item{where, back, note, yes, m.cancelItem()}}
}

// continuing returns the desk's other services that match the typed text.
func (m Model) continuing() []destination.Place {
	t, _ := m.hand()
	var all []destination.Place
	for _, id := range m.place().Services {
		if d := (destination.Place{Service: id}); id != t.Service && textmatch.Begins(m.wordsOf(d), m.ask.typed) {
			all = append(all, d)
		}
	}
	return all
}

func (m Model) continuingShown() []Choice {
	var all []Choice
	for _, d := range m.continuing() {
		all = append(all, m.destinationShown(d))
	}
	return all
}

// goOn ends the current service and starts the selected one for the same person.
func (m Model) goOn() (Model, []Intent) {
	all := m.continuing()
	if m.ask.at >= len(all) {
		return m, nil
	}
	return m.send(queue.ContinueWith{Desk: m.seat.desk, Service: all[m.ask.at].Service})
}

// movable reports whether a ticket can be transferred: it is waiting, or this desk is serving it.
func (m Model) movable(id queue.TicketID) bool {
	t, _ := m.office.Ticket(id)
	hand, _ := m.hand()
	_, serving := m.isServing()
	return t.Phase == queue.Waiting || serving && hand.ID == id
}
