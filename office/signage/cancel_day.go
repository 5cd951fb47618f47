package signage

import (
	"time"

	"okienko/office/queue"
)

// A standing invitation, such as one to a weekly class, can be cancelled for a single day. It is
// shown as cancelled only during that day, and invites people again afterwards. An item has one
// such day at a time, in Cancelled.Day. The remark of the whole item belongs to that day.

// longestDay is the length of the day on which the clocks go back.
const longestDay = 25 * time.Hour

// CanBeCancelledForDay reports whether an edition can be cancelled for one day. A closure cannot,
// since its unit would stay closed on that day.
func (e *Edition) CanBeCancelledForDay() bool {
	return e.Content.Kind.CanBeCancelled() && !e.Content.Closes
}

// HasCancelledDay reports whether an edition is cancelled for one day, which may be still to come.
func (v Version) HasCancelledDay(e *Edition) bool {
	return e != nil && !v.Cancelled.Day.IsZero() && e.CanBeCancelledForDay()
}

// checkCancelled reports whether an edition is shown as cancelled at the time stable.at, for good
// or for the day. It narrows the [stablePeriod] so that it crosses neither end of that day.
func (v Version) checkCancelled(e *Edition, stable *stablePeriod) bool {
	if v.IsCancelled(e) {
		return true
	}
	if !v.HasCancelledDay(e) {
		return false
	}

	hasBegun := stable.checkPassed(v.Cancelled.Day.From)
	isOver := stable.checkPassed(v.Cancelled.Day.To)
	return hasBegun && !isOver
}

// withoutPastDay drops the cancelled day and its remark if the day is over.
func (c Cancelled) withoutPastDay(now queue.Moment) Cancelled {
	if c.Day.IsZero() || now < c.Day.To {
		return c
	}
	c.Day = queue.Interval{}
	return c.withoutItemsRemark()
}

// cancelledDay checks that an interval is at most one day long, and is not over.
func (check *checker) cancelledDay(d queue.Interval, now queue.Moment) {
	check.moments("item", d.From, d.To)
	isValid := 0 < d.From && d.From < d.To
	check.require("item", isValid && now < d.To && d.To <= d.From.Add(longestDay))
}
