package forecast

import (
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Script describes a whole day for [Stage.Play]: who comes, and when desks are staffed.
type Script struct {
	Day      queue.OpenDay // the hours, as from queue.PlannedDay
	Visitors []Visitor     // in any order
	Shifts   []Shift       // in any order; those of one desk must not overlap
	Chance   Chance        // the seed of everything that the script leaves open

	// Cutoff refuses a ticket whose visit would probably end after closing time plus grace.
	Cutoff bool

	// The remaining fields describe how clerks behave. Each list holds equally likely durations. If
	// Gaps or Absences is empty, the learned durations apply. If Answers is empty, idle desks call
	// at once.
	Gaps     []time.Duration // from the end of a visit until the desk can call again
	Answers  []time.Duration // until an idle desk notices that somebody waits
	Absences []time.Duration // from a call that nobody answers until the clerk gives up
	Hurry    int             // thousandths by which a visit is shorter after a wait of FullHurry
	Helping  int             // percent by which a visit takes longer at a desk that only helps
}

// Visitor is one visit to one service. Only Service and Arrives are required.
type Visitor struct {
	Service plan.ServiceID
	Arrives queue.Moment
	Takes   time.Duration // from the call to the end of the visit; 0 draws it from what was learned
	People  int           // the size of a family that shares the visit; 0 means one person

	Class     queue.Class  // "" is ordinary
	Reference queue.Moment // the time of an appointment, or the position kept in a transfer; 0 means Arrives
	Promised  bool         // hours, quota and cut-off do not apply: booked, transferred or let in by staff
	First     bool         // goes to the front: sent there, or back from an errand

	Leeway time.Duration // the greatest Outcome.Overrun that the cut-off tolerates

	Absent   int           // calls that go unanswered before the visitor comes
	Patience time.Duration // gives up after this wait; 0 for never
	Silent   bool          // gives up without saying so, and is called in vain
}

// Shift is a period in which a desk calls. A visit that runs past its end is finished, and
// delays the return from a pause by the same time.
type Shift struct {
	Desk     plan.DeskID
	From, To queue.Moment
	Stays    bool // goes on after To until nobody waits
	Slower   int  // percent by which visits take longer here; negative for shorter

	Also   []plan.ServiceID // services that the desk calls in this period, besides its planned ones
	Delays *Delays          // if set, replaces the script's delays
}

// Delays replaces Script.Gaps and Script.Answers for one desk.
type Delays struct {
	Gaps, Answers []time.Duration
	BusyGaps      []time.Duration // in place of Gaps, after a visitor who waited Crowded or longer
}

// Fate is how a visitor's day ended.
type Fate uint8

// The possible fates of a visitor.
const (
	Unserved Fate = iota // still waited when the last desk closed
	Served               // had the visit
	Missed               // was called, and never came
	GaveUp               // left before being called
	Refused              // got no ticket
)

// Outcome is what happened to a visitor.
type Outcome struct {
	Fate   Fate
	Called queue.Moment  // the time of the first call; 0 if there was none
	Wait   time.Duration // until that call, from the arrival or the appointment, whichever is later
	Ended  queue.Moment  // the end of the visit, if served
	Desk   int           // index into the plan's desks, if called

	// Overrun is how long after closing time plus grace the visit was expected to end when the
	// visitor arrived. It is set even without Script.Cutoff.
	Overrun time.Duration
}

// Chance is a seed for random draws. The same seed gives the same day on every machine.
type Chance uint64

// With derives another seed from c and the key n.
func (c Chance) With(n int) Chance { return Chance(seed(c).derive(uint64(n))) }

// Below returns a number from 0 to n-1. The seed must be a result of With.
func (c Chance) Below(n int) int { return int(uint64(c) >> 1 % uint64(max(1, n))) }

// Crowded is the wait from which clerks count as under pressure.
const Crowded = 15 * time.Minute

// FullHurry is the wait at which clerks work fastest: a longer one shortens visits no further.
const FullHurry = 40 * time.Minute

// Hurried returns the length of a visit, in thousandths of its usual length, for somebody with the
// given wait. Clerks speed up as waits grow, by up to hurry thousandths at [FullHurry].
func Hurried(hurry int, wait time.Duration) int64 {
	return 1000 - int64(hurry)*min(wait, FullHurry).Milliseconds()/FullHurry.Milliseconds()
}
