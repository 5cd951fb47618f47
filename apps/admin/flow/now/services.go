package now

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// toStop returns the decision to stop issuing tickets for a service.
func (m Model) toStop() decision {
	id, name := m.service, m.serviceName(m.service)
	effects := []phrase.Text{phrase.T("now.effect.stop", "Service", name), holders(m.waitsThere(id), m.office.Queue.Callers(m.now).Serve(id))}
	if until := m.until(); until > 0 {
		effects[0] = phrase.T("now.effect.stop_until", "Service", name, "Time", m.clock(until))
	} else if !m.saidUntil() {
		effects[0] = phrase.T("now.effect.stop_ask", "Service", name)
	}
	return decision{
		effects: effects, fields: m.stopFields(), fault: m.stopFault(), focus: untilID,
		commands: []office.Command{queue.StopService{Service: m.service, Reason: m.form.text, Until: m.until()}},
		done:     phrase.T("now.done.stop", "Service", name),
		back:     []office.Command{queue.ResumeService{Service: m.service}}, undone: phrase.T("now.done.resume", "Service", name),
		holds: func(s *queue.State) bool { return stopped(s, id) },
	}
}

// holders describes what happens to residents who already have a ticket.
func holders(waiting int, served bool) phrase.Text {
	if waiting > 0 && !served {
		return phrase.T("now.effect.stop_stranded", "Waiting", itoa(waiting))
	}
	return phrase.Plural("now.effect.stop_waiting", waiting)
}

func stopped(s *queue.State, id plan.ServiceID) bool {
	_, is := s.Stopped(id, s.Now)
	return is
}

// toResume returns the decision to resume issuing tickets for a service.
func (m Model) toResume() decision {
	id, name := m.service, m.serviceName(m.service)
	d := decision{
		effects:  []phrase.Text{phrase.T("now.effect.resume", "Service", name)},
		commands: []office.Command{queue.ResumeService{Service: m.service}}, done: phrase.T("now.done.resume", "Service", name),
		holds: func(s *queue.State) bool { return !stopped(s, id) },
	}
	if stop, stopped := m.office.Queue.Stopped(m.service, m.now); stopped {
		d.back = []office.Command{queue.StopService{Service: m.service, Reason: stop.Reason, Until: stop.Until}}
		d.undone = phrase.T("now.done.stop", "Service", name)
	}
	return d
}

// issuing splits the department's services into those that staff have not stopped and those that
// they have.
func (m Model) issuing() (going []plan.ServiceID, stops []queue.Stop) {
	for _, s := range m.office.Queue.Plan.Services {
		if s.Department != m.department {
			continue
		}
		if stop, is := m.office.Queue.Stopped(s.ID, m.now); is {
			stops = append(stops, stop)
		} else {
			going = append(going, s.ID)
		}
	}
	return going, stops
}

// toShut returns the decision to stop all of a department's running services.
func (m Model) toShut() decision {
	name := m.about()
	d := decision{
		effects: []phrase.Text{phrase.T("now.effect.shut", name...)}, fields: m.stopFields(), fault: m.stopFault(), focus: untilID,
		done: phrase.T("now.done.shut", name...), undone: phrase.T("now.done.reopen", name...),
	}
	if until := m.until(); until > 0 {
		d.effects[0] = phrase.T("now.effect.shut_until", append(name, "Time", m.clock(until))...)
	} else if !m.saidUntil() {
		d.effects[0] = phrase.T("now.effect.shut_ask")
	}
	v := m.here()
	if d.effects = append(d.effects, holders(len(v.waiting), v.served)); v.served {
		d.effects = append(d.effects, phrase.T("now.effect.shut_desks"))
	}
	going, _ := m.issuing()
	for _, id := range going {
		d.commands = append(d.commands, queue.StopService{Service: id, Reason: m.form.text, Until: m.until()})
		d.back = append(d.back, queue.ResumeService{Service: id})
	}
	d.holds = func(s *queue.State) bool {
		return !slices.ContainsFunc(going, func(id plan.ServiceID) bool { return !stopped(s, id) })
	}
	return d
}

// toReopen returns the decision to resume all of a department's stopped services.
func (m Model) toReopen() decision {
	name := m.about()
	d := decision{
		effects: []phrase.Text{phrase.T("now.effect.reopen", name...)},
		done:    phrase.T("now.done.reopen", name...), undone: phrase.T("now.done.shut", name...),
	}
	_, stops := m.issuing()
	for _, stop := range stops {
		d.commands = append(d.commands, queue.ResumeService{Service: stop.Service})
		d.back = append(d.back, queue.StopService{Service: stop.Service, Reason: stop.Reason, Until: stop.Until})
	}
	d.holds = func(s *queue.State) bool {
		return !slices.ContainsFunc(stops, func(stop queue.Stop) bool { return stopped(s, stop.Service) })
	}
	return d
}
