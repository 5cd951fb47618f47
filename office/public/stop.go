package public

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// Stop is what those who wait are told while staff have stopped a service's tickets. It never means that they will not
// be served: only Risk says that.
type Stop struct {
	On     bool         `json:"on,omitempty"`
	Until  queue.Moment `json:"until,omitempty"` // zero for the rest of the day, or if nobody knows
	Reason plan.Names   `json:"reason,omitzero"`

	// Delays is set from a clerk's pause until the service's next call. A register may have failed, which no forecast
	// knows, so no wait is told meanwhile.
	Delays bool `json:"delays,omitempty"`
}

// IsNews reports whether it says more than that the day's tickets have ended.
func (s Stop) IsNews() bool { return s.Delays || s.Reason.Main() != "" }

// stopOf returns a service's stop. That of a clerk who has stepped away is told as a break, or as Advice.
// A break counts as staffed: its end says nothing of when a pause will be over.
func (answers Answers) stopOf(id plan.ServiceID, isStaffed bool) Stop {
	stop, stopped := answers.state.WithoutTickets(id, answers.at)
	if !stopped || stop.Leaves || stop.ByDesks {
		return Stop{}
	}
	delays := stop.MayDelay(answers.at) && isStaffed && !isCalledAfter(answers.state, id, stop.Since)
	return Stop{On: true, Until: stop.Until, Reason: stop.Reason, Delays: delays}
}

func isCalledAfter(s *queue.State, id plan.ServiceID, since queue.Moment) bool {
	for i := range s.Tickets {
		if t := &s.Tickets[i]; t.CalledAt > since && t.Service == id {
			return true
		}
	}
	return false
}
