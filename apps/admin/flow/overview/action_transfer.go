package overview

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/destination"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The manager can transfer a waiting ticket (m.ticket) to another service, to one desk or to one
// person. This file has the form of that action, and the decision that results from it.

// destinationKind says whether a ticket is transferred to a service, a desk or a person.
type destinationKind string

// The values are the last parts of catalogue keys.
const (
	toService destinationKind = "service"
	toDesk    destinationKind = "desk"
	toPerson  destinationKind = "person"
)

// destinations returns the destinations of the selected kind, nearest first.
func (m Model) destinations() []destination.Target {
	s := &m.office.Queue
	t, _ := s.Ticket(m.ticket)
	switch m.form.destinationKind {
	case toDesk:
		return nearFirst(destination.Desks(s, t, t.ForDesk), t.Service)
	case toPerson:
		return destination.People(s, t, func(p plan.Person) bool { return string(p.ID) == t.ForPerson })
	}
	return destination.Services(s, t, m.departmentOf(t.Service))
}

// nearFirst puts the desks that serve a service before the others.
func nearFirst(all []destination.Target, id plan.ServiceID) []destination.Target {
	var near, far []destination.Target
	for _, target := range all {
		if target.Service == id {
			near = append(near, target)
		} else {
			far = append(far, target)
		}
	}
	return append(near, far...)
}

// addTransferFields asks where to transfer a ticket.
func (pb *pageBuilder) addTransferFields() {
	kind := pb.form.destinationKind
	kindName := func(k destinationKind) phrase.Text { return phrase.T("now.aim." + string(k)) }
	setKind := func(k destinationKind) {
		pb.form.destinationKind = k
		pb.form.to = ""
		pb.nav.ClearNotice()
	}
	pb.Choice("aim", "now.field_aim", builder.OneOf(kind, setKind, kindName, toService, toDesk, toPerson)).HidesLabel = true

	statuses := map[plan.DepartmentID]departmentStatus{}
	for _, status := range pb.statuses() {
		statuses[status.ID] = status
	}
	to := pb.Add(page.Block{
		Kind:  page.Select,
		ID:    "to",
		Text:  phrase.T("now.field_aim"),
		Hint:  phrase.T("now.send_how." + string(kind)),
		Empty: phrase.T("now.choose"),
		Rows:  builder.Map(pb.destinations(), func(d destination.Target) page.Row { return pb.destinationRow(d, statuses) }),
	})
	if len(to.Rows) == 0 {
		to.Off = true
		to.Hint = phrase.T("now.send_none." + string(kind))
	}
	pb.Page.Focus = to.ID
	pb.onPick(to.ID, pb.setter(&pb.form.to))

	whereName := func(w queue.Where) phrase.Text { return phrase.T("desk.where." + string(w)) }
	pb.Choice("where", "now.field_where", builder.OneOf(pb.form.where, pb.setter(&pb.form.where), whereName, destination.QueuePositions...))
}

// destinationRow returns a row of the drop-down of destinations. A service's row shows its expected
// wait.
func (m Model) destinationRow(d destination.Target, statuses map[plan.DepartmentID]departmentStatus) page.Row {
	service, _ := m.office.Queue.Plan.Service(d.Service)
	row := page.Row{ID: d.ID(), On: d.ID() == m.form.to}
	status := statuses[service.Department]

	switch {
	case d.Desk != "":
		config, _ := m.office.Queue.Plan.Desk(d.Desk)
		desk, _ := m.office.Queue.Desk(d.Desk)
		row.Text = phrase.T("now.desk_of", "Number", itoa(config.Number), "Clerk", desk.Clerk)
		row.Detail = m.joined(m.localized(service.Name), m.deskActivity(desk))
	case d.Person != "":
		row.Text = phrase.Literal(m.personName(string(d.Person)))
		if config, isAtDesk := m.deskOf(d.Person); isAtDesk {
			row.Detail = phrase.T("hall.desk", "Number", itoa(config.Number))
		}
	default:
		row.Letter, row.Text = service.Series, m.localized(service.Name)
		row.Detail = m.shortText(status.Department)
		row.End = m.expectedWait(status, service.ID)
	}
	return row
}

// deskOf returns the desk that a person occupies.
func (m Model) deskOf(id plan.PersonID) (plan.Desk, bool) {
	person, _ := m.office.Queue.Plan.Person(id)
	for _, config := range m.office.Queue.Plan.Desks {
		// A desk knows its clerk either by ID or only by name.
		if d, _ := m.office.Queue.Desk(config.ID); d.Taken() && (d.Who() == string(id) || d.Who() == person.Name) {
			return config, true
		}
	}
	return plan.Desk{}, false
}

// transferDecision returns the decision to transfer a ticket.
func (m Model) transferDecision() decision {
	t, _ := m.office.Queue.Ticket(m.ticket)
	all := m.destinations()
	at := slices.IndexFunc(all, func(d destination.Target) bool { return d.ID() == m.form.to })
	if at < 0 { // This command is never sent. It only serves to check the user's right.
		return decision{
			inputError: phrase.T("now.fault_to"),
			commands:   []office.Command{queue.TransferTicket{Ticket: t.ID, Service: t.Service}},
		}
	}

	to := all[at]
	d := m.describeTransfer(t, to)
	d.effects = append(d.effects, phrase.T("now.effect.move_ask"))
	d.commands = []office.Command{queue.TransferTicket{
		Ticket:   t.ID,
		Service:  to.Service,
		ToDesk:   to.Desk,
		ToPerson: string(to.Person),
		Where:    m.form.where,
	}}
	return m.withUndo(t, d)
}

// describeTransfer returns a decision with the effects and the success message of a transfer.
func (m Model) describeTransfer(t queue.Ticket, to destination.Target) decision {
	config, _ := m.office.Queue.Plan.Desk(to.Desk)
	desk, _ := m.office.Queue.Desk(to.Desk)
	person, _ := m.office.Queue.Plan.Person(to.Person)
	args := []string{
		"Number", t.Number(),
		"Service", m.serviceName(to.Service),
		"Desk", itoa(config.Number),
		"Clerk", desk.Clerk,
		"Person", person.Name,
		"Department", m.departmentName(m.departmentOf(to.Service)),
	}
	text := func(key string) phrase.Text { return phrase.T(key, args...) }

	var d decision
	switch m.form.destinationKind {
	case toService:
		d.effects = []phrase.Text{text("now.effect.move"), text("now.effect.move_where")}
		d.done = text("now.done.move")
	case toDesk:
		d.effects = []phrase.Text{text("now.effect.move_desk"), text("now.effect.move_for"), phrase.T("now.effect.move_desk_only")}
		d.done = text("now.done.move_desk")
	case toPerson:
		caveat := phrase.T("now.effect.move_person_away")
		if _, isAtDesk := m.deskOf(to.Person); isAtDesk {
			caveat = phrase.T("now.effect.move_person_only")
		}
		d.effects = []phrase.Text{text("now.effect.move_person"), text("now.effect.move_for"), caveat}
		d.done = text("now.done.move_person")
	}
	return d
}
