package queue

import "slices"

// Phase is a state in a ticket's life cycle.
type Phase string

// The phases of a ticket.
const (
	Waiting   Phase = "waiting"
	Called    Phase = "called"
	Serving   Phase = "serving"
	Parked    Phase = "parked"
	Missed    Phase = "missed"    // called, and did not come
	Finished  Phase = "finished"  // was served
	Cancelled Phase = "cancelled" // ended by staff
	Left      Phase = "left"      // gave up, or was still waiting when the day closed
)

// Phases returns all phases in their typical order.
func Phases() []Phase {
	return []Phase{Waiting, Called, Serving, Parked, Missed, Finished, Cancelled, Left}
}

// transitions maps each phase to the phases that may follow it. A test checks it against the table in
// docs/reference/queue.md.
var transitions = map[Phase][]Phase{
	Waiting:   {Called, Cancelled, Left, Waiting, Serving, Missed},
	Called:    {Serving, Called, Waiting, Parked, Missed, Finished},
	Serving:   {Finished, Parked, Waiting, Serving, Called},
	Parked:    {Called, Waiting, Missed, Serving},
	Missed:    {Called, Waiting, Parked},
	Finished:  {Serving, Called},
	Cancelled: {Waiting},
	Left:      {Waiting},
}

// May reports whether a ticket can go from this phase to another.
func (p Phase) May(to Phase) bool {
	return slices.Contains(transitions[p], to)
}

// Live reports whether a ticket in this phase has not ended.
func (p Phase) Live() bool {
	return p == Waiting || p == Called || p == Serving || p == Parked
}
