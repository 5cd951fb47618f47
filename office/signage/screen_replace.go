package signage

import (
	"slices"

	"okienko/office/queue"
)

// ReplaceScreen is called when the machine next replaces the machine old. The new screen gets the
// settings of the old screen, and takes its place in audiences and on maps.
func (s *State) ReplaceScreen(old, next ScreenID, queueState *queue.State) {
	screen, known := s.Screen(old)
	if !known {
		return
	}

	screen.ID = next
	screen.Batch = ""
	if replacement, reported := s.Screen(next); reported {
		screen.Panel = replacement.Panel
		screen.Batch = replacement.Batch
	}
	s.putScreen(screen, queueState, queueState.Now)

	for _, a := range s.Alerts {
		if !a.isOver(queueState.Now) {
			a.Audience = a.Audience.withScreenReplaced(old, next)
			s.Alerts = put(s.Alerts, a)
		}
	}

	s.Items = slices.Clone(s.Items)
	for n := range s.Items {
		item := &s.Items[n]
		item.Version = item.Version.withScreenReplaced(old, next)
		if item.Before != nil {
			before := item.Before.withScreenReplaced(old, next)
			item.Before = &before
		}
	}
}

func (a Audience) withScreenReplaced(old, next ScreenID) Audience {
	if i := slices.Index(a.Screens, old); i >= 0 && !slices.Contains(a.Screens, next) {
		a.Screens = slices.Clone(a.Screens)
		a.Screens[i] = next
	}
	return a
}

func (v Version) withScreenReplaced(old, next ScreenID) Version {
	editions := v.Published()
	for n, e := range editions {
		editions[n] = e.withScreenReplaced(old, next)
	}
	v.Draft = v.Draft.withScreenReplaced(old, next)
	return v.withPublished(editions)
}

// withScreenReplaced returns a copy of e, or e itself if it does not name the old screen.
func (e *Edition) withScreenReplaced(old, next ScreenID) *Edition {
	isHere := func(m Mark) bool { return m.Screen == old }
	if e == nil || !slices.Contains(e.Audience.Screens, old) && !slices.ContainsFunc(e.Content.Marks, isHere) {
		return e
	}

	changed := *e
	changed.Audience = e.Audience.withScreenReplaced(old, next)
	changed.Content.Marks = slices.Clone(e.Content.Marks)
	for i, m := range changed.Content.Marks {
		if isHere(m) {
			changed.Content.Marks[i].Screen = next
		}
	}
	return &changed
}
