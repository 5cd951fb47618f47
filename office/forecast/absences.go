package forecast

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// absencesAhead returns a desk's absences of some hours that are not over, but for one in which somebody works there.
func absencesAhead(s *queue.State, id plan.DeskID, at queue.Moment) []queue.Interval {
	return slices.DeleteFunc(s.HoursAway(id), func(away queue.Interval) bool {
		d, _ := s.Desk(id)
		return away.To <= at || away.Has(at) && d.There()
	})
}

// readAbsences keeps desks from calling while they are away. The last desk of a service goes on: either somebody takes
// over from it, or the service's own hours have the gap.
func (m *model) readAbsences(s *queue.State) {
	for i := range m.desks {
		if away := absencesAhead(s, s.Plan.Desks[i].ID, queue.Moment(m.at)); len(away) > 0 && !m.isLastDesk(i) {
			m.desks[i].absences = away
		}
	}
}

// isLastDesk reports whether a desk has a service for which no other desk is sure to call.
func (m *model) isLastDesk(index int) bool {
	own := &m.desks[index]
	for service := range m.services {
		stays := func(d desk) bool {
			return d.Desk != own.Desk && d.serves(service) && d.absences == nil && d.state != closed && (d.state != paused || d.willReopen)
		}
		if own.serves(service) && !slices.ContainsFunc(m.desks, stays) {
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
