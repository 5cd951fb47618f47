package overview

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// ticketsAction returns the action that stops the tickets of the shown department or service. It resumes them instead if
// staff have stopped them all, or closed it for today.
func (m Model) ticketsAction() actionKind {
	m = m.withServices(m.shownServices())
	halted := m.haltedServices()
	if len(halted) > 0 && len(halted) == len(m.chosenServices()) {
		return resumeTickets
	}
	return stopTickets
}

// haltedServices returns the chosen services that staff have stopped, or closed for today.
func (m Model) haltedServices() []plan.ServiceID {
	var closed []plan.ServiceID
	for _, e := range m.closuresNow() {
		closed = append(closed, m.office.Queue.Plan.ServicesOf(e)...)
	}
	return slices.DeleteFunc(m.chosenServices(), func(id plan.ServiceID) bool {
		_, stopped := m.office.Queue.Stopped(id, m.now)
		return !stopped && !slices.Contains(closed, id)
	})
}

// servicesToResume returns the services that the form for resuming begins with. If some are
// interrupted, only those are ticked, since other stops have other causes and end by themselves.
func (m Model) servicesToResume() []plan.ServiceID {
	m = m.withServices(m.shownServices())
	halted := m.haltedServices()
	isRunning := func(id plan.ServiceID) bool { return !m.office.Queue.IsInterrupted(id) }
	if interrupted := slices.DeleteFunc(slices.Clone(halted), isRunning); len(interrupted) > 0 && !m.isDepartmentClosed() {
		return interrupted
	}
	if len(halted) == 0 {
		return m.form.services
	}
	return halted
}

// isDepartmentClosed reports whether one of today's closures names the department, which can then
// resume only as a whole.
func (m Model) isDepartmentClosed() bool {
	return slices.ContainsFunc(m.withServices(nil).closuresNow(), func(e plan.CalendarEntry) bool { return e.Who.Departments != nil })
}

// ticketsButtons returns the button that stops or resumes the department's tickets. While only some
// of its services are stopped, it returns a button for each of the two.
func (pb *pageBuilder) ticketsButtons(key string) []screen.Item {
	action := pb.ticketsAction()
	buttons := []screen.Item{pb.actionButton("shut", action, key)}
	if action == stopTickets && len(pb.withServices(nil).haltedServices()) > 0 {
		buttons = append(buttons, pb.actionButton("resume", resumeTickets, ""))
	}
	return buttons
}

func (pb *pageBuilder) addResumeFields() {
	if !pb.isDepartmentClosed() {
		pb.addServiceChoice(pb.withServices(nil).haltedServices())
	}
	pb.addChangeButton()
}

// resumeDecision returns the decision to issue tickets for the chosen services again.
func (m Model) resumeDecision() decision {
	d := decision{
		effects:   []phrase.Text{m.chosenText("now.effect.resume", "now.effect.reopen")},
		addFields: (*pageBuilder).addResumeFields,
		done:      m.chosenText("now.done.resume", "now.done.reopen"),
		undone:    m.chosenText("now.done.stop", "now.done.shut"),
	}

	stops := m.chosenStops()
	for _, stop := range stops {
		d.commands = append(d.commands, m.resumeCommands(stop.Service)...)
		if !stop.ByDesks { // only clerks can restore their stop
			d.undo = append(d.undo, stopCommand(stop))
		}
	}

	d.isInEffect = func(s *queue.State) bool {
		return !slices.ContainsFunc(stops, func(stop queue.Stop) bool { return isStopped(s, stop.Service) })
	}
	return m.withoutClosures(d)
}

// resumeCommands returns one command for each stop of a service, since the clerks' stop and the
// manager's stop can both be in effect.
func (m Model) resumeCommands(id plan.ServiceID) []office.Command {
	stops := 0
	for _, stop := range m.office.Queue.Stops {
		if stop.Service == id && (stop.Until == 0 || stop.Until > m.now) {
			stops++
		}
	}
	return slices.Repeat([]office.Command{queue.ResumeService{Service: id}}, stops)
}

// addChangeButton adds a button that leads from a pause to the stop form. The user can thus give
// the pause an end, or withdraw its appointments, without resuming first.
func (pb *pageBuilder) addChangeButton() {
	stops := pb.chosenStops()
	i := slices.IndexFunc(stops, func(stop queue.Stop) bool { return stop.Pause })
	if i < 0 {
		return
	}
	pb.HeaderButton(pb.Button("change", phrase.T("now.do_change_stop"), func() {
		services := pb.form.services
		*pb.Model = pb.openForm(stopTickets).withServices(services)
		pb.form.text = stops[i].Reason
	}), "")
}
