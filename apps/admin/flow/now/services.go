package now

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// stopDecision returns the decision to stop issuing tickets for a service.
func (m Model) stopDecision() decision {
	id, name := m.service, m.serviceName(m.service)
	isServed := m.office.Queue.Callers(m.now).Serve(id)
	effects := []phrase.Text{phrase.T("now.effect.stop", "Service", name), ticketHoldersText(m.countWaiting(id), isServed)}
	if until := m.until(); until > 0 {
		effects[0] = phrase.T("now.effect.stop_until", "Service", name, "Time", m.clock(until))
	} else if !m.hasDuration() {
		effects[0] = phrase.T("now.effect.stop_ask", "Service", name)
	}
	return decision{
		effects: effects, addFields: (*pageBuilder).addStopFields, fault: m.stopFault(),
		commands: []office.Command{queue.StopService{Service: m.service, Reason: m.form.text, Until: m.until()}},
		done:     phrase.T("now.done.stop", "Service", name),
		undo:     []office.Command{queue.ResumeService{Service: m.service}}, undone: phrase.T("now.done.resume", "Service", name),
		isInEffect: func(s *queue.State) bool { return isStopped(s, id) },
	}
}

// ticketHoldersText describes what happens to residents who already have a ticket.
func ticketHoldersText(waiting int, served bool) phrase.Text {
	if waiting == 0 {
		return phrase.T("now.nobody_waits")
	}
	if !served {
		return phrase.T("now.effect.stop_stranded", "Waiting", itoa(waiting))
	}
	return phrase.Plural("now.effect.stop_waiting", waiting)
}

func isStopped(s *queue.State, id plan.ServiceID) bool {
	_, stopped := s.Stopped(id, s.Now)
	return stopped
}

// resumeDecision returns the decision to resume issuing tickets for a service.
func (m Model) resumeDecision() decision {
	id, name := m.service, m.serviceName(m.service)
	d := decision{
		effects:  []phrase.Text{phrase.T("now.effect.resume", "Service", name)},
		commands: m.resumeCommands(id), done: phrase.T("now.done.resume", "Service", name),
		isInEffect: func(s *queue.State) bool { return !isStopped(s, id) },
	}
	if stop, stopped := m.office.Queue.Stopped(m.service, m.now); stopped && !stop.ByDesks { // only clerks can restore their stop
		d.undo = []office.Command{stopAgain(stop)}
		d.undone = phrase.T("now.done.stop", "Service", name)
	}
	return d
}

// resumeCommands returns one command for each stop of a service, since its clerks' own may hold beside the manager's.
func (m Model) resumeCommands(id plan.ServiceID) []office.Command {
	stops := 0
	for _, stop := range m.office.Queue.Stops {
		if stop.Service == id && (stop.Until == 0 || stop.Until > m.now) {
			stops++
		}
	}
	return slices.Repeat([]office.Command{queue.ResumeService{Service: id}}, max(1, stops))
}

// stopAgain returns the command that puts a stop back. A pause stays one, so that it withdraws no appointment.
func stopAgain(stop queue.Stop) queue.StopService {
	return queue.StopService{Service: stop.Service, Reason: stop.Reason, Until: stop.Until, Pause: stop.Pause, NoEnd: stop.NoEnd}
}

// splitByStop splits the department's services into those that staff have not stopped and those that
// they have.
func (m Model) splitByStop() (running []plan.ServiceID, stops []queue.Stop) {
	for _, s := range m.office.Queue.Plan.Services {
		if s.Department != m.department {
			continue
		}
		if stop, stopped := m.office.Queue.Stopped(s.ID, m.now); stopped {
			stops = append(stops, stop)
		} else {
			running = append(running, s.ID)
		}
	}
	return running, stops
}

// closeDepartmentDecision returns the decision to stop all of a department's running and paused services.
func (m Model) closeDepartmentDecision() decision {
	args := m.titleArgs()
	d := decision{
		effects:   []phrase.Text{phrase.T("now.effect.shut", args...)},
		addFields: (*pageBuilder).addCloseFields,
		fault:     m.stopFault(),
		done:      phrase.T("now.done.shut", args...),
		undone:    phrase.T("now.done.reopen", args...),
	}
	if until := m.until(); until > 0 {
		d.effects[0] = phrase.T("now.effect.shut_until", append(args, "Time", m.clock(until))...)
	} else if !m.hasDuration() {
		d.effects[0] = phrase.T("now.effect.shut_ask")
	}
	if m.form.endsServing {
		return m.withClosure(d)
	}
	status := m.shownStatus()
	d.effects = append(d.effects, ticketHoldersText(len(status.waiting), status.isServed))
	if status.isServed {
		d.effects = append(d.effects, phrase.T("now.effect.shut_desks"))
	}
	running, stops := m.splitByStop()
	for _, stop := range stops {
		if stop.ByDesks { // the clerks' own stop stays, and the manager's is added as for a running service
			running = append(running, stop.Service)
		} else if stop.Pause { // a pause may end sooner and keeps its appointments, so a full stop replaces it
			d.commands = append(d.commands, queue.StopService{Service: stop.Service, Reason: m.form.text, Until: m.until()})
			d.undo = append(d.undo, stopAgain(stop))
		}
	}
	for _, id := range running {
		d.commands = append(d.commands, queue.StopService{Service: id, Reason: m.form.text, Until: m.until()})
		d.undo = append(d.undo, queue.ResumeService{Service: id})
	}
	d.isInEffect = func(s *queue.State) bool {
		runsAgain := func(id plan.ServiceID) bool { return !isStopped(s, id) }
		return !slices.ContainsFunc(running, runsAgain)
	}
	return d
}

// reopenDepartmentDecision returns the decision to resume all of a department's stopped services.
func (m Model) reopenDepartmentDecision() decision {
	args := m.titleArgs()
	d := decision{
		effects: []phrase.Text{phrase.T("now.effect.reopen", args...)},
		done:    phrase.T("now.done.reopen", args...), undone: phrase.T("now.done.shut", args...),
	}
	_, stops := m.splitByStop()
	for _, stop := range stops {
		d.commands = append(d.commands, m.resumeCommands(stop.Service)...)
		if !stop.ByDesks {
			d.undo = append(d.undo, stopAgain(stop))
		}
	}
	d.isInEffect = func(s *queue.State) bool {
		return !slices.ContainsFunc(stops, func(stop queue.Stop) bool { return isStopped(s, stop.Service) })
	}
	return m.withoutClosures(d)
}
