package forecast

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// absencesAhead returns a desk's part-day absences that are not over. It omits the present one if a clerk is there anyway.
func absencesAhead(s *queue.State, id plan.DeskID, at queue.Moment) []queue.Interval {
	return slices.DeleteFunc(s.HoursAway(id), func(away queue.Interval) bool {
		d, _ := s.Desk(id)
		return away.To <= at || away.Has(at) && d.There()
	})
}

// readAbsences keeps desks from calling while they are away. But if a service stays open and has no other desk, somebody is
// assumed to take over, so that desk goes on calling in the model.
func (m *model) readAbsences(s *queue.State) {
	for i := range m.desks {
		if away := absencesAhead(s, s.Plan.Desks[i].ID, queue.Moment(m.at)); len(away) > 0 && !m.isLastDesk(s, i, away) {
			m.desks[i].absences = away
		}
	}
}

// isLastDesk reports whether a desk has a service that needs calls while it is away, which no other desk is sure to make.
func (m *model) isLastDesk(s *queue.State, index int, away []queue.Interval) bool {
	own := &m.desks[index]
	works := func(d *desk) bool { return d.state != closed && (d.state != paused || d.willReopen) }
	for service := range m.services {
		h := s.Day.Of(m.services[service].id)
		isOpen := func(i queue.Interval) bool {
			return firstOutside(h.Breaks(), int64(max(i.From, h.Opens))) < int64(min(i.To, h.Closes))
		}
		takesOver := func(d desk) bool {
			isColleague := d.Desk != own.Desk && d.serves(service)
			// Only the desks that readAbsences has passed have absences yet. So of two absent colleagues, the second goes
			// on.
			return isColleague && d.absences == nil && works(&d)
		}
		needsCover := own.serves(service) && (!works(own) || slices.ContainsFunc(away, isOpen))
		if needsCover && !slices.ContainsFunc(m.desks, takesOver) {
			return true
		}
	}
	return false
}

// firstOutside returns the first moment from at on that lies in none of some intervals, which are in order.
func firstOutside(list []queue.Interval, at int64) int64 {
	for _, i := range list {
		if i.Has(queue.Moment(at)) {
			at = int64(i.To)
		}
	}
	return at
}
