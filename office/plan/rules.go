package plan

import (
	"time"

	"okienko/office/calendar"
)

// None disables a rule whose zero value means the default: calls_before_missed = -1 makes a ticket
// missed at its first absence, and grace_minutes = -1 allows no grace.
const None = -1

// Rules holds the settings by which the queue calls tickets, which docs/reference/queue.md
// explains. A zero value means the default, which [Rules.Filled] applies. The numbers from
// FavouredInARow to LockMinutes can also be [None].
type Rules struct {
	Order              string `json:"order,omitempty" text:"-"`      // ByScore or Strict; default ByScore
	WeightBooked       int    `json:"weight_booked,omitempty"`       // percent of an ordinary ticket's weight; default 150
	WeightPreferential int    `json:"weight_preferential,omitempty"` // percent; default 200
	LongestWait        int    `json:"longest_wait,omitempty"`        // minutes before a ticket goes first; default 45
	FavouredInARow     int    `json:"favoured_in_a_row,omitempty"`   // preferential or booked in a row; default 2
	AbsentPause        int    `json:"absent_pause,omitempty"`        // minutes before an absent one is offered again; default 5
	AbsentPauseSlow    int    `json:"absent_pause_slow,omitempty"`   // the same with the need for more time to walk; default 8
	CallsBeforeMissed  int    `json:"calls_before_missed,omitempty"` // a ticket with more unanswered calls is missed; default 2
	UndoSeconds        int    `json:"undo_seconds,omitempty"`        // how long a move can be undone; default 30
	GraceMinutes       int    `json:"grace_minutes,omitempty"`       // after closing, to serve remaining tickets; default 10
	EarlyMinutes       int    `json:"early_minutes,omitempty"`       // how early a booking may check in; default 30, see LimitsEarly
	LateMinutes        int    `json:"late_minutes,omitempty"`        // how late a booking may check in; default 10
	LockMinutes        int    `json:"lock_minutes,omitempty"`        // idle time before a window asks for the PIN again; default 10

	AssumeArrival bool `json:"assume_arrival,omitempty"` // clerks do not mark that a called resident came

	PhoneTickets    bool `json:"phone_tickets,omitempty" level:"12"`     // displays show a code that gives a ticket
	KeepNamesMonths int  `json:"keep_names_months,omitempty" level:"12"` // until clerks' names leave past days; default never

	NoComeBack bool `json:"no_come_back,omitempty" level:"13"` // kiosks offer no appointment instead of a wait

	TicketsBefore int `json:"tickets_before,omitempty" level:"17"` // minutes before opening from which kiosks give tickets

	LimitEarly bool `json:"limit_early,omitempty" level:"18"` // EarlyMinutes is a limit even at its default

	// TicketsEndBefore is how many minutes before a service closes the public gets its last ticket; see EndOfTickets.
	TicketsEndBefore int `json:"tickets_end_before,omitempty" level:"19"`
}

// MaxTicketsBefore is the most minutes before opening from which kiosks can give tickets.
const MaxTicketsBefore = 120

// MaxTicketsEndBefore is the most minutes before closing at which tickets can end.
const MaxTicketsEndBefore = 240

// MaxKeepNames is the maximum of Rules.KeepNamesMonths.
const MaxKeepNames = 600

// The orders in which tickets can be called.
const (
	ByScore = "score"  // by weight times waiting time
	Strict  = "strict" // by class, and within a class by reference; weights do not count
)

// defaultRules are the values of docs/reference/queue.md.
var defaultRules = Rules{
	WeightBooked:       150,
	WeightPreferential: 200,
	LongestWait:        45,
	FavouredInARow:     2,
	AbsentPause:        5,
	AbsentPauseSlow:    8,
	CallsBeforeMissed:  2,
	UndoSeconds:        30,
	GraceMinutes:       10,
	EarlyMinutes:       30,
	LateMinutes:        10,
	LockMinutes:        10,
}

// FairWeightBooked is the weight of booked tickets at which, below level 9, walk-ins wait no longer
// than without appointments. [Rules.Filled] does not use it as the default, so that old logs replay
// unchanged. Instead, the office file and the set-up write it into a plan with offers.
const FairWeightBooked = 115

// Filled returns the rules with defaults in place of zero values.
func (r Rules) Filled() Rules {
	fill := func(v *int, d int) {
		if *v == 0 {
			*v = d
		}
	}

	fill(&r.WeightBooked, defaultRules.WeightBooked)
	fill(&r.WeightPreferential, defaultRules.WeightPreferential)
	fill(&r.LongestWait, defaultRules.LongestWait)
	fill(&r.FavouredInARow, defaultRules.FavouredInARow)
	fill(&r.AbsentPause, defaultRules.AbsentPause)
	fill(&r.AbsentPauseSlow, defaultRules.AbsentPauseSlow)
	fill(&r.CallsBeforeMissed, defaultRules.CallsBeforeMissed)
	fill(&r.UndoSeconds, defaultRules.UndoSeconds)
	fill(&r.GraceMinutes, defaultRules.GraceMinutes)
	fill(&r.EarlyMinutes, defaultRules.EarlyMinutes)
	fill(&r.LateMinutes, defaultRules.LateMinutes)
	fill(&r.LockMinutes, defaultRules.LockMinutes)
	return r
}

// UndoFor returns how long a move can be undone. It is negative if undo is disabled.
func (r Rules) UndoFor() time.Duration { return time.Duration(r.UndoSeconds) * time.Second }

// Grace returns how long after closing the last ticket may be served.
func (r Rules) Grace() time.Duration { return time.Duration(max(0, r.GraceMinutes)) * time.Minute }

// EndOfTickets returns the time at which TicketsEndBefore ends the tickets of a service with the given hours and
// ServiceDay.TicketLimit. Only the day's closing counts, and not the start of a break. It returns false if the rule is
// off, if the tickets end by then anyway, or if it would leave none at all, as in a duty of half an hour.
func (r Rules) EndOfTickets(hours, limit calendar.Span) (calendar.TimeOfDay, bool) {
	if r.TicketsEndBefore == 0 {
		return 0, false
	}

	end := hours.To - calendar.TimeOfDay(r.TicketsEndBefore)
	tickets := hours.Within(limit)
	if end <= tickets.From || tickets.To <= end {
		return 0, false
	}
	return end, true
}

// LimitsEarly reports whether the office limits how early a booking may check in. Every plan stores the default
// minutes, so those are a limit only with LimitEarly. Without a limit, a holder may check in at any earlier time of the day.
func (r Rules) LimitsEarly() bool {
	return r.LimitEarly || r.Filled().EarlyMinutes != defaultRules.EarlyMinutes
}

// Early returns how long before its time a booking may check in.
func (r Rules) Early() time.Duration { return time.Duration(max(0, r.EarlyMinutes)) * time.Minute }

// Late returns how long after its time a booking may check in and still count as booked.
func (r Rules) Late() time.Duration { return time.Duration(max(0, r.LateMinutes)) * time.Minute }

// LockAfter returns the idle time after which a window asks for the PIN again, or zero for never.
func (r Rules) LockAfter() time.Duration { return time.Duration(max(0, r.LockMinutes)) * time.Minute }
