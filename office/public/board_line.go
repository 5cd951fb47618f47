package flow

import (
	"slices"
	"strings"

	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// Under "Waiting from", the board shows the number that has waited longest for each letter.
// Residents compare it with their own numbers, to see how far the queue has come and whether they
// have missed their turn. The board shows neither a count nor the last number called, because
// appointments and priority would make both misleading.

// ticketInLine is a ticket that waits for its first call, in the queue for which it was issued.
type ticketInLine struct {
	number     string
	letters    string
	department plan.DepartmentID
	service    plan.ServiceID
	since      queue.Moment // when its wait began
	due        queue.Moment // its appointment's time, or the end of a postponement; zero if it has neither
}

// inLineIn returns the tickets of the hall's queues that have waited longest for their letters, or
// may have once they are due. The list is short, so that it does not delay a call.
//
// It leaves out tickets that were transferred, put on hold or missed. Their old numbers would
// suggest that the queue has not moved.
func (m Model) inLineIn(s *queue.State) (list []ticketInLine) {
	s.Live(func(t queue.Ticket) {
		awaitsFirstCall := t.Phase == queue.Waiting && t.FirstCalled == 0 && !t.Held()
		since := max(t.Issued, t.Reference)
		hasWaitedLonger := func(other ticketInLine) bool {
			return other.letters == t.Series && other.due <= m.now && other.since <= since
		}
		if !awaitsFirstCall || slices.ContainsFunc(list, hasWaitedLonger) {
			return
		}

		service, _ := s.Plan.Service(t.Service)
		wasTransferred := len(t.Legs) > 0 || t.Series != service.Series
		if wasTransferred || !slices.Contains(m.audience.Departments, service.Department) {
			return
		}

		due := t.PostponedUntil()
		if t.Class == queue.Booked {
			due = max(due, t.Booked)
		}
		list = append(list, ticketInLine{
			number:     t.Number(),
			letters:    t.Series,
			department: service.Department,
			service:    t.Service,
			since:      since,
			due:        due,
		})
	})
	return list
}

// longestWaiting returns the due ticket that has waited longest for each letter, sorted by letter.
func (m Model) longestWaiting() (longest []ticketInLine) {
	for _, t := range m.inLine {
		if t.due > m.now {
			continue
		}

		i := slices.IndexFunc(longest, func(other ticketInLine) bool { return other.letters == t.letters })
		switch {
		case i < 0:
			longest = append(longest, t)
		case t.since < longest[i].since:
			longest[i] = t
		}
	}

	slices.SortFunc(longest, func(a, b ticketInLine) int { return strings.Compare(a.letters, b.letters) })
	return longest
}

// takeNumbers returns the numbers of the tickets that belong in a department's row, and the other
// tickets.
func takeNumbers(tickets []ticketInLine, department plan.DepartmentID, row public.Row) (numbers []string, others []ticketInLine) {
	for _, t := range tickets {
		if t.department == department && row.Covers(t.service) {
			numbers = append(numbers, t.number)
		} else {
			others = append(others, t)
		}
	}
	return numbers, others
}
