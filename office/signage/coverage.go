package signage

// Coverage says where items take their turns at one moment. It has the verdicts Shown and Outranked
// of [State.Why], for many screens at once.
type Coverage struct {
	Screens   map[ItemID][]ScreenID // the screens that show each item
	Outranked map[ItemID]bool       // on some screen, an item of a higher rank hides it
}

// Coverage answers q for each of some screens, in place of q.Screen. It is much quicker than calling
// [State.Why] for each, since an edition has the same verdict on all screens of its audience.
func (s *State) Coverage(q Query, screens []Screen) Coverage {
	// tested has each item's editions that have been evaluated. Nearly every item has only one.
	tested := make([][]*candidate, len(s.Items))
	candidateOf := func(i int, edition *Edition) *candidate {
		for _, c := range tested[i] {
			if c.item.Live == edition {
				return c
			}
		}
		c := new(s.evaluate(s.Items[i], q))
		tested[i] = append(tested[i], c)
		return c
	}

	coverage := Coverage{Screens: make(map[ItemID][]ScreenID), Outranked: make(map[ItemID]bool)}
	withoutItems := *s
	withoutItems.Items = nil

	var due []*candidate // the items that the screen would show if ranks did not matter
	for _, screen := range screens {
		q.Screen = screen
		due = due[:0]
		topRank := -1
		for i := range s.Items {
			edition := s.Items[i].On(screen).Live
			if edition == nil || !edition.Audience.Includes(screen) {
				continue
			}
			if c := candidateOf(i, edition); c.verdict == Shown {
				due = append(due, c)
				topRank = max(topRank, edition.rank())
			}
		}

		hasRoom := withoutItems.rotation(q).reason == Nothing // it is not dark, and shows no emergency or mere queue
		for _, c := range due {
			if c.yieldsTo(topRank) {
				coverage.Outranked[c.item.ID] = true
			} else if hasRoom {
				coverage.Screens[c.item.ID] = append(coverage.Screens[c.item.ID], screen.ID)
			}
		}
	}
	return coverage
}
