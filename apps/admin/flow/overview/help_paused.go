package overview

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// Help is another department's desks calling this department's tickets. The plan can start it
// automatically after a long wait, and a manager can order it. A stop ends the issuing of a service's
// tickets, and it delays the service if it is a pause that also holds up the residents who wait.
//
// Such a stop pauses the automatic help; see [queue.State.IsHelpPaused]. The stop form says so. The
// help form in turn shows the stop's reason, since ordered help applies despite the stop.

// pausedHelpTexts returns a text saying that the planned stop would pause automatic help, or nil if
// it would not.
func (m Model) pausedHelpTexts(stop queue.Stop) []phrase.Text {
	s := &m.office.Queue
	isHelped := slices.ContainsFunc(s.Plan.Departments, func(d plan.Department) bool { return d.MayHelp(m.department) })
	if !isHelped || !stop.MayDelay(m.now) {
		return nil
	}
	if stop.NoEnd {
		return []phrase.Text{phrase.T("staffnow.stop_ends_help")}
	}
	return []phrase.Text{phrase.T("staffnow.stop_pauses_help")}
}

// servicesWithPausedHelp returns the services for which a stop pauses automatic help. It needs the
// whole state rather than the excerpt, because a finished visit may show that the work goes on.
func servicesWithPausedHelp(s *queue.State) (paused []plan.ServiceID) {
	for _, service := range s.Plan.Services {
		if s.IsHelpPaused(service.ID) {
			paused = append(paused, service.ID)
		}
	}
	return paused
}

// isAllHelpPaused reports whether stops pause the help with every service of the current department.
func (m Model) isAllHelpPaused() bool {
	s := &m.office.Queue
	return len(s.Stops) > 0 && !slices.ContainsFunc(s.Plan.Services, func(service plan.Service) bool {
		return service.Department == m.department && s.Listed(service) && !slices.Contains(m.paused, service.ID)
	})
}

// outageTexts warns that ordered help also calls stopped services, or skips those that are interrupted, and gives the
// reasons of their stops. The help covers only the given services, or the whole department if there are none.
func (m Model) outageTexts(only []plan.ServiceID) []phrase.Text {
	s := &m.office.Queue
	if only == nil {
		only = edit.ServicesOf(&s.Plan, m.department)
	}

	var stopped, interrupted []plan.ServiceID
	var reasons []string
	for _, id := range only {
		stop, delays := s.DelayingStop(id, m.now)
		if !delays {
			continue
		}
		if s.IsInterrupted(id) {
			interrupted = append(interrupted, id)
		} else {
			stopped = append(stopped, id)
		}
		if reason := stop.Reason.In(m.lang); reason != "" && !slices.Contains(reasons, reason) {
			reasons = append(reasons, reason)
		}
	}

	var texts []phrase.Text
	if stopped != nil {
		texts = append(texts, phrase.T("staffnow.helps_stopped", "Services", m.serviceNames(stopped)))
	}
	if interrupted != nil {
		texts = append(texts, phrase.T("staffnow.skips_stopped", "Services", m.serviceNames(interrupted)))
	}
	if reasons != nil {
		texts = append(texts, phrase.T("staffnow.stop_reason", "Reason", strings.Join(reasons, "; ")))
	}
	return texts
}
