package rehearsal

import (
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// staffNewDesks chooses a template for each added desk, whose staffed hours it copies. The template
// is the desk of the same department that was staffed longest, or else the office's.
func (su *setup) staffNewDesks(days []*pastDay) {
	staffed := make(map[plan.DeskID]time.Duration)
	for _, past := range days {
		for id, shifts := range past.shifts {
			for _, s := range shifts {
				staffed[id] += s.To.Since(s.From)
			}
		}
	}

	su.templateDesk = make(map[plan.DeskID]plan.DeskID)
	for _, d := range su.Changed.Desks {
		if _, old := su.Present.Desk(d.ID); old {
			continue
		}

		best := time.Duration(0)
		for _, other := range su.Present.Desks {
			score := staffed[other.ID]
			if other.Department == d.Department && score > 0 {
				score += Days * 48 * time.Hour // more than any desk of another department can reach
			}
			if score > best {
				best = score
				su.templateDesk[d.ID] = other.ID
			}
		}
	}
}

// assumptions lists the assumptions that the figures depend on, given the days under the changed
// plan. rearranged and leftOut are the results of chooseDays.
func (su *setup) assumptions(scenes []*scene, rearranged, leftOut int) (list []Assumption) {
	for _, d := range su.Changed.Desks {
		if template, added := su.templateDesk[d.ID]; added {
			list = append(list, Assumption{Kind: NewDeskStaffed, Desk: d.ID, Like: template})
		}
	}

	hasNewServices := slices.Contains(su.changes.Rehearsed, Help)
	for _, d := range su.Present.Desks {
		changed, stillExists := su.Changed.Desk(d.ID)
		if !stillExists {
			list = append(list, Assumption{Kind: RemovedDeskGone, Desk: d.ID})
		}
		isNew := func(id plan.ServiceID) bool { return !d.Offers(id) }
		hasNewServices = hasNewServices || slices.ContainsFunc(changed.Services, isNew)
	}

	counts := map[Assumed]int{PlanChanged: rearranged, DaysLeftOut: leftOut}
	applies := map[Assumed]bool{EquallyQuick: hasNewServices, SamePeople: true}
	for _, s := range scenes {
		s.addAssumptions(counts, applies)
	}

	for _, kind := range AllAssumed() {
		if applies[kind] || counts[kind] > 0 {
			list = append(list, Assumption{Kind: kind, Count: counts[kind]})
		}
	}
	return list
}

// addAssumptions records the assumptions that one day needs. An assumption about a number of people
// or days is added to counts, and any other is set in applies.
func (s *scene) addAssumptions(counts map[Assumed]int, applies map[Assumed]bool) {
	if s.isEstimated {
		counts[HoursEstimated]++
	}
	for i := range s.visits {
		v := &s.visits[i]
		change := s.hoursChanges[v.Service]
		if change == nil || v.previous >= 0 {
			continue
		}

		if change.after.Closes <= change.after.Opens {
			counts[ClosedDay]++
			continue
		}

		applies[StaffFollow] = true
		applies[LongerHours] = applies[LongerHours] || len(change.added) > 0
		if change.shutsOut(v.Arrives) {
			counts[OutsideHours]++
		}
	}

	for _, r := range s.rebookings {
		const meanUptake = (minUptake + 1) / 2
		more := r.expectedBookings(meanUptake) - r.came
		counts[MoreBook] += max(0, more)
		counts[FewerBook] += max(0, -more)
	}
}

// arrangedAsNow reports whether a day had the present plan's desks and services. An old day file that does not record
// them counts as having had them.
func arrangedAsNow(a *queue.Arrangement, p *plan.Plan) bool {
	if len(a.Desks) == 0 {
		return true
	}
	if len(a.Desks) != len(p.Desks) {
		return false
	}

	for _, was := range a.Desks {
		desk, known := p.Desk(was.ID)
		isRemoved := func(id plan.ServiceID) bool { return !desk.Offers(id) }
		if !known || len(desk.Services) != len(was.Services) || slices.ContainsFunc(was.Services, isRemoved) {
			return false
		}
	}
	return true
}
