package member

import (
	"slices"

	"okienko/cluster/member/voters"
	"okienko/office"
	"okienko/office/queue"
)

// mustStayAvailable reports whether any suitable computer may become the only voter when the others shut down. That is
// so while residents wait for an attended desk, and until the office has chosen which computer stays on at night.
func mustStayAvailable(s *office.State, now queue.Moment, members []voters.Machine) bool {
	q := &s.Queue
	return s.Machines.Nights().Unasked || q.Day.Open && now < q.Day.Closes && slices.ContainsFunc(q.Desks, func(d queue.Desk) bool {
		return isAttended(d, members) && hasQueue(q, d, now)
	})
}

// isAttended reports whether a desk's clerk is at work, if only on a break. Clerks shut down without signing out, which
// the rules notice after minutes. Of a member's computer the leader knows it at once.
func isAttended(d queue.Desk, members []voters.Machine) bool {
	return d.There() && !slices.ContainsFunc(members, func(m voters.Machine) bool {
		return d.On(m.ID) && (m.Leaving || m.Missed && !m.Doubted)
	})
}

// hasQueue reports whether somebody waits whom the desk may call.
func hasQueue(q *queue.State, d queue.Desk, now queue.Moment) bool {
	shift, waiting := q.Shift(d.ID), q.Candidates()
	for i := range waiting {
		if shift.MayCall(waiting, &waiting[i], int64(now)) {
			return true
		}
	}
	return false
}
