package signage

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/queue"
)

// Items, cancellations and alerts are removed some time after they end, and pictures are erased
// when their consent ends. The state has a single timer for all of these, State.due.
//
// A [Consent] permits showing children or their works until a date; consent.go has the rules for
// erasing them. A mark records a cancelled item, day or row; see [Cancelled]. An item's Live is its
// newest published edition, or nil, and Published returns all its published editions.

// How long things are kept after they end.
const (
	deletedLifetime = 7 * day
	endedLifetime   = 500 * day // so that last year's event can be copied
	alertLifetime   = 30 * day
)

// Index computes when the next timer is due. It must be called after decoding a state.
func (s *State) Index() {
	s.due = 0
	for _, i := range s.Items {
		s.due = earlier(s.due, earlier(i.consentEnds(), i.removalTime()))
		s.due = earlier(s.due, earlier(i.olderConsentEnds(), i.firstMarkEnds()))
	}
	for _, a := range s.Alerts {
		s.due = earlier(s.due, a.removalTime())
	}
}

// NextTimer returns when something is next removed, if anything is.
func (s *State) NextTimer() (queue.Moment, bool) { return s.due, s.due != 0 }

// safeToRemoveUntil returns the latest time that is known to have passed. It is earlier than now
// while the clock may be wrong, so that a wrong clock erases nothing.
func safeToRemoveUntil(queueState *queue.State, now queue.Moment) queue.Moment {
	if !queueState.AtLevel(feature.ScreenErasingWaitsForClock) {
		return now
	}
	return queueState.Certain(now)
}

// FireTimers removes what is due. It is for a screen's own copy of the state, while it is cut off from the office.
func (s *State) FireTimers(now queue.Moment) { s.FireTimersIn(&queue.State{}, now) }

// FireTimersIn removes what is due in an office. It removes nothing early because of a clock that
// may have jumped ahead.
func (s *State) FireTimersIn(queueState *queue.State, now queue.Moment) {
	now = safeToRemoveUntil(queueState, now)
	due := func(m queue.Moment) bool { return m != 0 && m <= now }
	if !due(s.due) {
		return
	}

	for _, i := range s.Items {
		// The end of the item's own consent takes all its editions that need one. The end of an older edition's consent
		// takes only what has lapsed.
		if ends := i.consentEnds(); due(ends) {
			e := erasure{item: i, files: i.expiringFiles(), wholeEditions: true}
			e.beforePartialErasing = !queueState.AtLevel(feature.PartialErasing)
			s.erase(e, queueState, ends)
		} else if ends := i.olderConsentEnds(); due(ends) {
			s.erase(erasure{item: i, files: i.lapsedFiles(now), lapsedBy: now}, queueState, ends)
		}
	}

	s.Items = without(s.Items, func(i Item) bool { return due(i.removalTime()) })
	s.changeMarks(func(v Version) Cancelled {
		return v.Cancelled.withoutPastDay(now).withoutMarks(func(mark Event) bool { return due(mark.Until) })
	})
	s.Alerts = without(s.Alerts, func(a Alert) bool { return due(a.removalTime()) })
	s.Index()
}

// earlier returns the earlier moment, where zero means never.
func earlier(a, b queue.Moment) queue.Moment {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

// removalTime returns when the item is removed from the state, or zero if it is published without
// an end.
func (i Item) removalTime() queue.Moment {
	switch {
	case i.Phase == Deleted:
		return i.Changed.Add(deletedLifetime)
	case i.Live == nil:
		return max(i.Changed, i.Draft.Schedule.Until).Add(endedLifetime)
	}

	last := i.Changed
	for _, e := range i.Published() {
		end := i.scheduledEnd(e)
		if end == 0 {
			return 0
		}
		last = max(last, end)
	}
	return last.Add(endedLifetime)
}

func (a Alert) removalTime() queue.Moment { return a.Until.Add(alertLifetime) }

// TurnBack applies correct to the times that were stamped by a clock that ran ahead; now is what
// that wrong clock read. Otherwise no source would be fetched, and no alert raised meanwhile would
// be shown, until the real time caught up.
func (s *State) TurnBack(now queue.Moment, correct func(*queue.Moment)) {
	s.Sources = slices.Clone(s.Sources)
	s.Alerts = slices.Clone(s.Alerts)

	for i := range s.Sources {
		source := &s.Sources[i]
		correct(&source.Changed)
		correct(&source.Answered)
		correct(&source.Failing)
		source.Tries = slices.Clone(source.Tries)
		for j := range source.Tries {
			correct(&source.Tries[j].At)
		}
	}

	for i := range s.Alerts {
		alert := &s.Alerts[i]
		length := alert.Until.Since(alert.From)
		if alert.From <= now { // a start that is still to come was not stamped by that clock
			correct(&alert.From)
		}
		if alert.Source == "" { // an alert raised by staff keeps its length; a source's warning ends when its issuer says
			alert.Until = alert.From.Add(length)
		}
		correct(&alert.Ended)
	}

	s.Index()
}
