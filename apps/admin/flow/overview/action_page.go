package overview

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// Every action of the manager, such as stopping tickets, is confirmed on the same page: the action's
// fields, then what it will do, and then the buttons. The page only draws the action's [decision],
// which is worked out anew from the form after each input.

// actionPage shows the form of the current action, with its effects.
func (pb *pageBuilder) actionPage() {
	d := pb.decision()
	pb.Page.Name = string(atAction) + "-" + itoa(pb.formCount)

	pb.addLongerButton()
	pb.addActionFields()

	// The effects come below the fields, which would otherwise move as they are filled in.
	for i, effect := range d.effects {
		if i == 0 {
			pb.Heading(effect)
		} else {
			pb.Body(effect)
		}
	}
	if d.inputError.Empty() {
		pb.AddAll(pb.calendar.Summary(pb.withdrawnBy(pb.action, d.commands), pb.user, pb.lang)...)
	}

	pb.addConfirmation(d)
}

// addActionFields adds the fields of the current action. The actions without a case have none.
func (pb *pageBuilder) addActionFields() {
	switch pb.action {
	case stopTickets:
		pb.addStopFields()
	case resumeTickets:
		pb.addResumeFields()
	case transferTicket:
		pb.addTransferFields()
	case startHelp:
		pb.addHelpFields()
	case showMessage:
		pb.addMessageFields()
	case changeHours:
		pb.addHoursField()
	}
}

// addConfirmation adds the Back button, and the button that carries out d.
func (pb *pageBuilder) addConfirmation(d decision) {
	confirm := pb.Button("do", phrase.T("now.yes."+string(pb.action)), func() { pb.confirm(d) })
	confirm.Primary = true

	// An invalid form keeps its button enabled, so that pressing it says what is wrong.
	confirm.Off = len(d.commands) == 0 && d.inputError.Empty()
	if why := pb.whyForbidden(d); !why.Empty() {
		pb.Note(page.Warning, why).Glyph = "key"
		confirm.Off = true
	}

	pb.FooterButton(pb.backButton(), page.BackKey)
	if d.isDestructive {
		pb.FooterButton(builder.Danger(confirm), firstKey)
		pb.Page.Focus = builder.BackID
	} else {
		pb.FooterButton(confirm, page.ForwardKey)
	}
	if pb.action == resumeTickets { // The services are ticked already, and Enter would open their list.
		pb.Page.Focus = confirm.ID
	}
}

// withdrawnBy returns the booked appointments that would lose their time through an action's commands.
func (m Model) withdrawnBy(a actionKind, commands []office.Command) []booking.Booking {
	for _, c := range commands {
		if save, isEntry := c.(queue.SaveEntry); isEntry {
			return m.calendar.DisplacedByPlan(m.office.Queue.Plan.WithEntry(save.Entry), m.now)
		}
	}

	since := m.now
	if a == stopTickets { // A stop also turns away residents who are a little late.
		since = m.now.Add(-m.office.Queue.Plan.Rules.Late())
	}
	return m.calendar.DisplacedByCommands(commands, since)
}

// titleArgs returns the template arguments for titles.
func (m Model) titleArgs() []string {
	t, _ := m.office.Queue.Ticket(m.ticket)
	number := ""
	if t.ID != "" {
		number = t.Number()
	}
	desk, _ := m.office.Queue.Plan.Desk(m.desk)
	department, _ := m.office.Queue.Plan.Department(m.department)

	return []string{
		"Service", m.serviceName(m.service),
		"Number", number,
		"Desk", itoa(desk.Number),
		"Department", m.shortName(department),
	}
}
