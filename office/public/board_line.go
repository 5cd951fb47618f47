package public

import (
	"slices"
	"strings"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Under "Waiting from", a display shows the number that has waited longest for each letter.
// Residents compare it with their own numbers, to see how far the queue has come and whether they
// have missed their turn. The display shows neither a count nor the last number called, because
// appointments and priority would make both misleading.

// InLine is a ticket that waits for its first call, in the queue for which it was issued.
type InLine struct {
	Number     string            `json:"number"`
	Letters    string            `json:"letters"`
	Department plan.DepartmentID `json:"department"`
	Service    plan.ServiceID    `json:"service"`
	Since      queue.Moment      `json:"since"`         // when its wait began
	Due        queue.Moment      `json:"due,omitempty"` // its appointment's time, or the end of a postponement
}

// FirstInLine returns the tickets that have waited longest for their services, or may have once they
// are due. The list is short, so that it does not delay a call.
//
// It leaves out tickets that were transferred, put on hold or missed. Their old numbers would
// suggest that the queue has not moved.
func FirstInLine(s *queue.State, at queue.Moment) (list []InLine) {
	s.Live(func(t queue.Ticket) {
		awaitsFirstCall := t.Phase == queue.Waiting && t.FirstCalled == 0 && !t.Held()
		since := max(t.Issued, t.Reference)
		hasWaitedLonger := func(other InLine) bool {
			return other.Service == t.Service && other.Due <= at && other.Since <= since
		}
		if !awaitsFirstCall || slices.ContainsFunc(list, hasWaitedLonger) {
			return
		}

		service, _ := s.Plan.Service(t.Service)
		wasTransferred := len(t.Legs) > 0 || t.Series != service.Series
		if wasTransferred {
			return
		}

		due := t.PostponedUntil()
		if t.Class == queue.Booked {
			due = max(due, t.Booked)
		}
		list = append(list, InLine{
			Number:     t.Number(),
			Letters:    t.Series,
			Department: service.Department,
			Service:    t.Service,
			Since:      since,
			Due:        due,
		})
	})
	return list
}

// LongestWaiting returns, for each letter of a hall's departments, the due ticket that has waited
// longest. The result is sorted by letter.
func LongestWaiting(tickets []InLine, departments []plan.DepartmentID, now queue.Moment) (longest []InLine) {
	for _, t := range tickets {
		if t.Due > now || !slices.Contains(departments, t.Department) {
			continue
		}

		i := slices.IndexFunc(longest, func(other InLine) bool { return other.Letters == t.Letters })
		switch {
		case i < 0:
			longest = append(longest, t)
		case t.Since < longest[i].Since:
			longest[i] = t
		}
	}

	slices.SortFunc(longest, func(a, b InLine) int { return strings.Compare(a.Letters, b.Letters) })
	return longest
}

// TakeNumbers returns the numbers of the tickets that belong in this row of a department, and the
// other tickets.
func (r Row) TakeNumbers(tickets []InLine, department plan.DepartmentID) (numbers []string, others []InLine) {
	for _, t := range tickets {
		if t.Department == department && r.Covers(t.Service) {
			numbers = append(numbers, t.Number)
		} else {
			others = append(others, t)
		}
	}
	return numbers, others
}
