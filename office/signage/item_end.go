package signage

import "okienko/office/queue"

// cancelledLifetime is how long a cancellation is shown if nothing else ends it.
const cancelledLifetime = 7 * day

// End returns when an edition leaves the screens for good, or zero if it has no end. A countdown
// ends at its event, and a typed programme after its last row. A programme with a source ends only
// with its schedule, since more rows may come.
func (v Version) End(edition *Edition) queue.Moment {
	var last queue.Moment
	switch c := &edition.Content; {
	case c.Kind == Countdown:
		last = c.At
	case c.Kind == Events && c.Source == "":
		for _, e := range c.Data.Events {
			last = max(last, e.ListedUntil())
		}
	}
	return earlier(last, v.scheduledEnd(edition))
}

// scheduledEnd returns the end of an edition's schedule, or zero if it has none. A cancelled
// edition always has an end.
func (v Version) scheduledEnd(e *Edition) queue.Moment {
	switch {
	case e.Schedule.Until != 0 || !v.IsCancelled(e):
		return e.Schedule.Until
	case e.Content.Until > v.Cancelled.At: // the cancellation is shown until the event would have ended
		return e.Content.Until
	}
	return max(v.Cancelled.At, e.Content.At, e.Schedule.From).Add(cancelledLifetime)
}
