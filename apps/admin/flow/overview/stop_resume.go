package overview

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Staff can halt a service's tickets in two ways: by a stop (a queue.Stop), or by a calendar entry
// that closes the service for today. Resuming ends both. This file has that action, and chooses
// between the buttons that stop and that resume.

// haltedAmong returns those of the services that are stopped, or closed for today.
func (m Model) haltedAmong(services serviceSet) (halted []plan.ServiceID) {
	var closed []plan.ServiceID
	for _, e := range m.closuresNow(services) {
		closed = append(closed, m.office.Queue.Plan.ServicesOf(e)...)
	}

	for _, id := range services.ids {
		_, isStopped := m.office.Queue.Stopped(id, m.now)
		if isStopped || slices.Contains(closed, id) {
			halted = append(halted, id)
		}
	}
	return halted
}

// ticketsAction returns the action for the tickets of the shown department or service: resuming if
// they are all halted, and otherwise stopping.
func (m Model) ticketsAction() actionKind {
	shown := m.servicesOf(m.shownServices())
	halted := m.haltedAmong(shown)
	if len(halted) > 0 && len(halted) == len(shown.ids) {
		return resumeTickets
	}
	return stopTickets
}

// ticketsButtons returns the button that stops or resumes the department's tickets. While only some
// of its services are stopped, it returns a button for each of the two.
func (pb *pageBuilder) ticketsButtons(key string) []screen.Item {
	action := pb.ticketsAction()
	buttons := []screen.Item{pb.actionButton("shut", action, key)}
	if action == stopTickets && len(pb.haltedAmong(pb.wholeDepartment())) > 0 {
		buttons = append(buttons, pb.actionButton("resume", resumeTickets, ""))
	}
	return buttons
}

// servicesToResume returns the ticks with which the form for resuming begins. shown is the service
// whose page is open, or nil on a department's page.
func (m Model) servicesToResume(shown []plan.ServiceID) []plan.ServiceID {
	halted := m.haltedAmong(m.servicesOf(shown))
	if len(halted) == 0 {
		return shown
	}

	// An interruption is a stop without a known end. If there are any, only they are ticked, since
	// other stops have other causes and end by themselves.
	isUninterrupted := func(id plan.ServiceID) bool { return !m.office.Queue.IsInterrupted(id) }
	interrupted := slices.DeleteFunc(slices.Clone(halted), isUninterrupted)
	if len(interrupted) > 0 && !m.isDepartmentClosed() {
		return interrupted
	}
	return halted
}

// isDepartmentClosed reports whether one of today's closures names the department, which can then
// resume only as a whole.
func (m Model) isDepartmentClosed() bool {
	namesDepartment := func(e plan.CalendarEntry) bool { return e.Who.Departments != nil }
	return slices.ContainsFunc(m.closuresNow(m.wholeDepartment()), namesDepartment)
}

// addResumeFields adds the choice of services. For a pause, which is a stop that keeps appointments, it
// also adds a button that leads to the stop form. The user can thus give the pause an end, or withdraw
// its appointments, without resuming first.
func (pb *pageBuilder) addResumeFields() {
	if !pb.isDepartmentClosed() {
		pb.addServiceChoice(pb.haltedAmong(pb.wholeDepartment()))
	}

	ticked := pb.form.services
	stops := pb.servicesOf(ticked).stops(&pb.office.Queue, pb.now)
	pause := slices.IndexFunc(stops, func(stop queue.Stop) bool { return stop.Pause })
	if pause < 0 {
		return
	}
	pb.HeaderButton(pb.Button("change", phrase.T("now.do_change_stop"), func() {
		*pb.Model = pb.openForm(stopTickets)
		pb.form.services = ticked
		pb.form.text = stops[pause].Reason
	}), "")
}

// resumeDecision returns the decision to issue tickets for the ticked services again.
func (m Model) resumeDecision() decision {
	services := m.servicesOf(m.form.services)
	d := decision{
		effects: []phrase.Text{m.textAbout(services, setText{"now.effect.resume", "now.effect.resume_several", "now.effect.reopen"})},
		done:    m.textAbout(services, resumedText),
		undone:  m.textAbout(services, stoppedText),
	}

	var stopped []plan.ServiceID
	for _, stop := range services.stops(&m.office.Queue, m.now) {
		stopped = append(stopped, stop.Service)
		d.commands = append(d.commands, m.resumeCommands(stop.Service)...)
		if !stop.ByDesks { // only clerks can restore their stop
			d.undo = append(d.undo, stopCommand(stop))
		}
	}

	reopening := m.decisionToReopen(services)
	d.effects = append(d.effects, reopening.effects...)
	d.commands = append(d.commands, reopening.commands...)
	d.undo = append(d.undo, reopening.undo...)

	reopenedVersion := m.office.Queue.Plan.CalendarVersion + len(reopening.commands)
	d.isInEffect = func(s *queue.State) bool {
		isReopened := reopening.commands == nil || s.Plan.CalendarVersion == reopenedVersion
		return isReopened && countStopped(s, stopped) == 0
	}
	return d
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
