package public

import (
	"slices"
	"strconv"
	"strings"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Under "Waiting", a display lists the number of every waiting ticket, in the row of the queue that
// it waits in now. A resident who finds her number there knows that she has not missed her turn.
// The numbers are in numerical order, which promises no order of calls and reveals no priority.

// Waiting is a ticket that waits to be called.
type Waiting struct {
	Number  string
	Service plan.ServiceID
}

// WaitingIn returns the waiting tickets of each department.
func WaitingIn(s *queue.State) map[plan.DepartmentID][]Waiting {
	all := make(map[plan.DepartmentID][]Waiting)
	s.Live(func(t queue.Ticket) {
		if t.Phase == queue.Waiting {
			service, _ := s.Plan.Service(t.Service)
			all[service.Department] = append(all[service.Department], Waiting{t.Number(), t.Service})
		}
	})
	return all
}

// Waiting is like [WaitingIn], for a caller that has only the public view.
func (l *Live) Waiting(o *Office) map[plan.DepartmentID][]Waiting {
	all := make(map[plan.DepartmentID][]Waiting)
	for i := range l.Tickets {
		if t := &l.Tickets[i]; t.Phase == queue.Waiting {
			service, _ := o.Service(t.Service)
			all[service.Department] = append(all[service.Department], Waiting{t.Number, t.Service})
		}
	}
	return all
}

// WithNumbers returns a department's rows, with each of its waiting tickets in the first row that
// covers the ticket's service. If no row does, because no desk offers that service any more, the
// ticket goes into a further row, which says that nobody serves.
func WithNumbers(rows []Row, tickets []Waiting) []Row {
	rows = slices.Clone(rows)
	for _, t := range tickets {
		i := slices.IndexFunc(rows, func(r Row) bool { return r.Covers(t.Service) })
		if i < 0 {
			i = len(rows)
			rows = append(rows, Row{})
		}
		rows[i].Numbers = append(rows[i].Numbers, t.Number)
	}

	for i := range rows {
		rows[i].Numbers = joinRuns(rows[i].Numbers)
	}
	return rows
}

// minRun is the least count of consecutive numbers that are joined. Two are as short written out.
const minRun = 3

// joinRuns sorts numbers in place, and returns them with consecutive numbers joined: "B009",
// "B014–B021". A run never continues from the end of a series to its beginning.
func joinRuns(numbers []string) (runs []string) {
	slices.Sort(numbers) // every number has three digits
	numbers = slices.Compact(numbers)

	for len(numbers) > 0 {
		n := 1
		for n < len(numbers) && areConsecutive(numbers[n-1], numbers[n]) {
			n++
		}

		if n >= minRun {
			runs = append(runs, numbers[0]+"–"+numbers[n-1])
		} else {
			runs = append(runs, numbers[:n]...)
		}
		numbers = numbers[n:]
	}
	return runs
}

// areConsecutive reports whether b is the number after a in the same series.
func areConsecutive(a, b string) bool {
	letters := strings.TrimRight(a, "0123456789")
	no, _ := strconv.Atoi(a[len(letters):]) // only digits are left
	return b == queue.Ticket{Series: letters, No: no + 1}.Number()
}
