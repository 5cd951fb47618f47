package overview

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A stop ends the issuing of a service's tickets, for a while or for the rest of the day. Depending
// on the answers in the form, it has one of three results. A plain stop withdraws the appointments
// that it concerns, and a pause keeps them. If serving stops too and appointments are not kept, a
// calendar entry closes the services instead (see stop_closure.go).
//
// The chosen services are all of the department's, or those that are ticked in the form.
// chosenText takes two catalogue keys, and uses the second for the whole department.

// stopDecision returns the decision to stop the tickets of a department, or of some of its services.
func (m Model) stopDecision() decision {
	d := m.baseStopDecision(m.keepsAppointments())
	d.addFields = (*pageBuilder).addStopFields
	d.inputError = m.stopError()
	if d.inputError.Empty() && len(d.commands) == 0 {
		d.inputError = phrase.T("now.fault_stopped_already")
	}
	if !d.inputError.Empty() { // Keep only the headline. The rest would describe choices that the user has not made.
		d.effects = d.effects[:1]
	}
	return d
}

// baseStopDecision returns the decision for the stop form, without its fields and validation.
// keepAppointments says whether appointments stay valid or are withdrawn.
func (m Model) baseStopDecision(keepAppointments bool) decision {
	d := decision{
		effects: []phrase.Text{m.stopHeadline()},
		done:    m.chosenText("now.done.stop", "now.done.shut"),
		undone:  m.chosenText("now.done.resume", "now.done.reopen"),
	}

	// If serving stops and appointments are withdrawn, close the services in the calendar. If
	// serving stops but appointments are kept, use a pause all the same, because a closure would
	// withdraw them.
	if m.endsServing() && !keepAppointments {
		return m.withClosure(d)
	}

	stop := queue.Stop{
		Reason: m.form.text,
		Until:  m.until(),
		Pause:  keepAppointments,
		NoEnd:  m.form.duration == unknownDuration,
	}
	d.effects = append(d.effects, m.ticketHoldersText(stop))
	d.effects = append(d.effects, m.pausedHelpTexts(stop)...)
	if stop.Pause {
		d.effects = append(d.effects, phrase.T("now.effect.desks_resume"))
	}
	return m.withStops(d, stop)
}

func (m Model) stopHeadline() phrase.Text {
	switch {
	case !m.hasDuration():
		return m.chosenText("now.effect.stop_ask", "now.effect.shut_ask")
	case m.form.duration == unknownDuration:
		return m.chosenText("now.effect.stop_no_end", "now.effect.shut_no_end")
	case m.form.duration == restOfDay:
		return m.chosenText("now.effect.stop", "now.effect.shut")
	}
	return m.chosenText("now.effect.stop_until", "now.effect.shut_until", "Time", m.clock(m.until()))
}

// ticketHoldersText describes what happens to residents who already have a ticket.
func (m Model) ticketHoldersText(stop queue.Stop) phrase.Text {
	waiting := m.countChosenWaiting()
	isServed := slices.ContainsFunc(m.chosenServices(), m.office.Queue.Callers(m.now).Serve)
	switch {
	case waiting == 0:
		return phrase.T("now.nobody_waits")
	case stop.NoEnd: // an interruption; see [queue.State.IsInterrupted]
		return phrase.T("now.effect.stop_interrupts", "Waiting", itoa(waiting))
	case !isServed:
		return phrase.T("now.effect.stop_stranded", "Waiting", itoa(waiting))
	case stop.MayDelay(m.now):
		return phrase.T("now.effect.stop_delays", "Waiting", itoa(waiting))
	}
	return phrase.Plural("now.effect.stop_waiting", waiting)
}

// withStops adds to d the commands that give each chosen service the wanted stop, and their
// undoing. A service is skipped if it already has a stop that is no pause and lasts at least as
// long.
func (m Model) withStops(d decision, wanted queue.Stop) decision {
	var changed []plan.ServiceID
	for _, id := range m.chosenServices() {
		stop := wanted
		stop.Service = id
		earlier, stopped := m.office.Queue.Stopped(id, m.now)

		// Choose how to undo the new stop. It is simply ended if there was no stop, or only the
		// pause that follows from the clerks' breaks or signing out (ByDesks), which stays beside
		// the manager's. Any other earlier stop is replaced, and so must be restored.
		switch {
		case !stopped, earlier.ByDesks:
			d.undo = append(d.undo, queue.ResumeService{Service: id})
		case !earlier.Pause && lastsUntil(earlier, stop.Until):
			continue
		default:
			stop.Reason = cmp.Or(stop.Reason, earlier.Reason)
			d.undo = append(d.undo, stopCommand(earlier))
		}
		d.commands = append(d.commands, stopCommand(stop))
		changed = append(changed, id)
	}

	d.isInEffect = func(s *queue.State) bool {
		runsAgain := func(id plan.ServiceID) bool { return !isStopped(s, id) }
		return !slices.ContainsFunc(changed, runsAgain)
	}
	return d
}

// lastsUntil reports whether a stop lasts at least until a moment. Zero is the end of the day.
func lastsUntil(stop queue.Stop, until queue.Moment) bool {
	return stop.Until == 0 || (until != 0 && until <= stop.Until)
}

// stopCommand returns the command that creates or restores a stop.
func stopCommand(stop queue.Stop) office.Command {
	return queue.StopService{Service: stop.Service, Reason: stop.Reason, Until: stop.Until, Pause: stop.Pause, NoEnd: stop.NoEnd}
}

func isStopped(s *queue.State, id plan.ServiceID) bool {
	_, stopped := s.Stopped(id, s.Now)
	return stopped
}
