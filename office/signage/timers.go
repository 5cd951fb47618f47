package signage

import (
	"slices"

	"okienko/office/queue"
)

// How long things are kept after they end.
const (
	keepDeleted = 7 * day
	keepEnded   = 500 * day // so that last year's event can be copied
	keepAlerts  = 30 * day
)

// Index derives what is not stored. It must be called after decoding a state.
func (s *State) Index() {
	s.due = 0
	for _, i := range s.Items {
		s.due = earlier(s.due, earlier(i.consentEnds(), i.forgotten()))
	}
	for _, a := range s.Alerts {
		s.due = earlier(s.due, a.forgotten())
	}
}

// NextTimer returns when something is next removed, if anything is.
func (s *State) NextTimer() (queue.Moment, bool) { return s.due, s.due != 0 }

// FireTimers removes what is due.
func (s *State) FireTimers(now queue.Moment) {
	due := func(m queue.Moment) bool { return m != 0 && m <= now }
	if !due(s.due) {
		return
	}
	for _, i := range s.Items {
		if due(i.consentEnds()) {
			s.erase(i)
		}
	}
	s.Items = without(s.Items, func(i Item) bool { return due(i.forgotten()) })
	s.Alerts = without(s.Alerts, func(a Alert) bool { return due(a.forgotten()) })
	s.Index()
}

// earlier returns the earlier moment, where zero means never.
func earlier(a, b queue.Moment) queue.Moment {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

// consentEnds returns when the consent of the item ends, or zero. The published edition decides,
// so that an author alone cannot extend it.
func (i Item) consentEnds() queue.Moment {
	if i.Live != nil && i.Live.Consent.Until != 0 {
		return i.Live.Consent.Until
	}
	for _, p := range i.posts() {
		if p.Consent.Until != 0 {
			return p.Consent.Until
		}
	}
	return 0
}

// forgotten returns when the item leaves the state, or zero while it may still hang.
func (i Item) forgotten() queue.Moment {
	switch {
	case i.Phase == Deleted:
		return i.Changed.Add(keepDeleted)
	case i.Live == nil:
		return max(i.Changed, i.Draft.Schedule.Until).Add(keepEnded)
	case i.Live.Schedule.Until != 0:
		return max(i.Changed, i.Live.Schedule.Until).Add(keepEnded)
	}
	return 0
}

func (a Alert) forgotten() queue.Moment { return a.Until.Add(keepAlerts) }

// erase removes an item, and all that share a file which its consent covers.
func (s *State) erase(item Item) {
	covered := item.filesUnderConsent()
	s.Items = without(s.Items, func(i Item) bool {
		return i.ID == item.ID || slices.ContainsFunc(i.files(), func(f File) bool { return slices.Contains(covered, f) })
	})
}
