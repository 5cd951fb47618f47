package overview

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A stop ends the issuing of tickets for a department or some of its services. This file turns what
// the manager has asked for, a [stopRequest], into commands, and describes their effects.
//
// The office keeps a queue.Stop for each stopped service. Its Pause says that appointments stay valid,
// and its NoEnd that nobody knows how long it will last. A stop with ByDesks was not ordered, but
// follows from the clerks' breaks or signing out.

// stopDecision returns the decision that the stop form describes.
func (m Model) stopDecision() decision {
	r := m.stopRequest()
	concerned := m.countConcerned(r)
	d := m.decisionToStop(r, r.kind(concerned))

	d.inputError = r.inputError(concerned)
	if d.inputError.Empty() && len(d.commands) == 0 {
		d.inputError = phrase.T("now.fault_stopped_already")
	}
	if !d.inputError.Empty() { // Keep only the headline. The rest would describe choices that the user has not made.
		d.effects = d.effects[:1]
	}
	return d
}

// decisionToStop returns the decision to carry out r as a stop of the given kind. It validates nothing.
func (m Model) decisionToStop(r stopRequest, kind stopKind) decision {
	var d decision
	switch kind {
	case closingStop:
		d = m.decisionToClose(r)
	case plainStop, pausingStop:
		stop := queue.Stop{Reason: r.reason, Until: r.until, Pause: kind == pausingStop, NoEnd: r.duration == unknownDuration}
		d = decisionToSetStops(&m.office.Queue, m.now, r.services, stop)
		d.effects = m.stopEffects(r.services, stop)
	}

	d.effects = slices.Insert(d.effects, 0, m.stopHeadline(r))
	d.done = m.textAbout(r.services, stoppedText)
	d.undone = m.textAbout(r.services, resumedText)
	return d
}

func (m Model) stopHeadline(r stopRequest) phrase.Text {
	switch r.duration {
	case noDuration:
		return m.textAbout(r.services, setText{"now.effect.stop_ask", "now.effect.stop_ask_several", "now.effect.shut_ask"})
	case unknownDuration:
		return m.textAbout(r.services, setText{"now.effect.stop_no_end", "now.effect.stop_no_end_several", "now.effect.shut_no_end"})
	case restOfDay:
		return m.textAbout(r.services, setText{"now.effect.stop", "now.effect.stop_several", "now.effect.shut"})
	}
	return m.textAbout(r.services, setText{"now.effect.stop_until", "now.effect.stop_until_several", "now.effect.shut_until"}, "Time", m.clock(r.until))
}

// stopEffects says what a stop means for those who wait, for other departments' help, and for the desks.
func (m Model) stopEffects(services serviceSet, stop queue.Stop) []phrase.Text {
	effects := []phrase.Text{m.ticketHoldersText(services, stop)}
	effects = append(effects, m.pausedHelpTexts(stop)...)
	if stop.Pause {
		effects = append(effects, phrase.T("now.effect.desks_resume"))
	}
	return effects
}

// ticketHoldersText describes what happens to residents who already have a ticket. The gravest
// case comes first.
func (m Model) ticketHoldersText(services serviceSet, stop queue.Stop) phrase.Text {
	waiting := countWaiting(&m.office.Queue, services.ids...)
	isServed := slices.ContainsFunc(services.ids, m.office.Queue.Callers(m.now).Serve)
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

// decisionToSetStops returns the commands that give each of the services the wanted stop, and their undoing.
func decisionToSetStops(s *queue.State, now queue.Moment, services serviceSet, wanted queue.Stop) (d decision) {
	var changed []plan.ServiceID
	for _, id := range services.ids {
		earlier, hasEarlier := s.Stopped(id, now)
		replacesEarlier := hasEarlier && !earlier.ByDesks // the clerks' stop stays beside the manager's
		if replacesEarlier && !earlier.Pause && lastsUntil(earlier, wanted.Until) {
			continue // the earlier stop already does all that is wanted
		}

		stop := wanted
		stop.Service = id
		var undo office.Command = queue.ResumeService{Service: id}
		if replacesEarlier {
			stop.Reason = cmp.Or(stop.Reason, earlier.Reason)
			undo = stopCommand(earlier)
		}

		d.commands = append(d.commands, stopCommand(stop))
		d.undo = append(d.undo, undo)
		changed = append(changed, id)
	}

	d.isInEffect = func(s *queue.State) bool { return countStopped(s, changed) == len(changed) }
	return d
}

func countStopped(s *queue.State, services []plan.ServiceID) (n int) {
	for _, id := range services {
		if isStopped(s, id) {
			n++
		}
	}
	return n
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
