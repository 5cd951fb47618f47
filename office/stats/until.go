package stats

import "slices"

// until returns a copy of the day as it was at the given second since midnight. It lets a report
// compare today so far with the same part of an earlier day. Desk time and appointments are known
// only by the hour, and are cut at the nearest full hour.
func (s *Summary) until(second int) *Summary {
	cut := *s
	cut.Visits = nil
	cut.Overs = nil
	cut.Done = nil

	newIndex := make(map[int]int, len(s.Visits)) // from s.Visits to cut.Visits
	for i, v := range s.Visits {
		if v.Began <= second {
			newIndex[i] = len(cut.Visits)
			cut.Visits = append(cut.Visits, v.until(second))
		}
	}

	// An overtaking is kept if the overtaking ticket, which came o.Seconds later, had arrived by
	// then.
	for _, o := range s.Overs {
		if i, kept := newIndex[o.Visit]; kept && cut.Visits[i].Began+o.Seconds <= second {
			o.Visit = i
			cut.Overs = append(cut.Overs, o)
		}
	}

	for _, d := range s.Done {
		if i, kept := newIndex[d.Visit]; kept && cut.Visits[i].End != Open {
			d.Visit = i
			cut.Done = append(cut.Done, d)
		}
	}

	hour := (second + 1800) / 3600 // rounded to the nearest hour
	cut.Presence = slices.DeleteFunc(slices.Clone(s.Presence), func(p Presence) bool { return p.Hour >= hour })
	cut.Appointments = slices.DeleteFunc(slices.Clone(s.Appointments), func(a Appointment) bool {
		return a.Hour >= hour || a.Turnout == NoShow // a no-show is known only at closing
	})
	return &cut
}

// until returns the visit as it was at the given second since midnight. A visit that had not ended
// by then becomes Open and has no total time (Stay is -1). If it was still waiting, it also counts
// as not called, with the wait so far.
func (v Visit) until(second int) Visit {
	lasted := second - v.Began - v.AtHome
	if v.Wait+v.Way+v.Serving+v.Parked > lasted {
		v.End = Open
		v.Stay = -1
	}
	if v.Wait > lasted {
		v.Called = false
		v.Wait = max(0, lasted)
	}
	return v
}
