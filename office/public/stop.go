package public

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// Stop is what waiting residents are told while staff have stopped issuing a service's tickets. It
// never means that they will not be served: only [Risk] says that.
type Stop struct {
	On     bool         `json:"on,omitempty"`
	Until  queue.Moment `json:"until,omitempty"` // zero for the rest of the day, or if nobody knows
	Reason plan.Names   `json:"reason,omitzero"`

	// Delays is set from the start of a pause until one of the service's own desks calls the next
	// ticket. The cause, such as a failed database, is unknown to the forecast, so no wait is shown
	// meanwhile.
	Delays bool `json:"delays,omitempty"`

	// Interrupted means that no ticket is called in its turn until staff resume the service; see
	// [queue.State.IsInterrupted]. No call ends Delays then.
	Interrupted bool `json:"interrupted,omitempty"`
}

// IsNews reports whether s says more than that the day's tickets have ended.
func (s Stop) IsNews() bool { return s.Delays || s.Reason.Main() != "" }

// stopOf returns a service's stop, or the zero Stop. A stop by a clerk who has stepped away (Leaves
// or ByDesks in [queue.Stop]) is left out, since it is presented as a break or as [Advice].
//
// Delays is set only if isStaffed. The caller passes true during a break too, since the end of a
// break says nothing about when a pause will be over.
func (answers Answers) stopOf(id plan.ServiceID, isStaffed bool) Stop {
	stop, stopped := answers.state.WithoutTickets(id, answers.at)
	if !stopped || stop.Leaves || stop.ByDesks {
		return Stop{}
	}
	delays := isStaffed && answers.state.IsHeldUp(id, answers.at)
	return Stop{On: true, Until: stop.Until, Reason: stop.Reason, Delays: delays, Interrupted: answers.state.IsInterrupted(id)}
}
