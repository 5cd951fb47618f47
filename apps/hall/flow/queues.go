package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
)

// The board lists each queue's longest-waiting numbers and its wait. A department usually has one
// row ([public.Row]), but it has several if the answer differs among its services.

// listedQueues returns the rows that the board lists, sorted by their letters.
func (m Model) listedQueues() (list []Queue) {
	tickets := public.LongestWaiting(m.inLine, m.audience.Departments, m.now)
	for _, q := range m.queues {
		for _, row := range q.answer.Rows(m.forecasts.Forecast(), m.now) {
			var numbers []string
			numbers, tickets = row.TakeNumbers(tickets, q.department)
			if len(numbers) > 0 || queuetext.IsListedInHall(row.Answer, m.commonBreak().Has(m.now)) {
				shown := m.formatRow(q, row)
				shown.WaitingFrom = numbers
				list = append(list, shown)
			}
		}
	}
	slices.SortStableFunc(list, func(a, b Queue) int { return strings.Compare(a.Letters, b.Letters) })
	return list
}

// queueOfRow returns q with the name and letters that one of its rows shows. A row for a single
// service has that service's name. Any other row keeps only the letters of the services that it
// covers.
func (m Model) queueOfRow(q departmentQueue, row public.Row) departmentQueue {
	if i := slices.IndexFunc(m.services, func(s plan.Service) bool { return s.ID == row.Service }); i >= 0 {
		return departmentQueue{name: m.services[i].Name, letters: []string{m.services[i].Series}}
	}

	q.letters = slices.DeleteFunc(slices.Clone(q.letters), func(letters string) bool {
		return !slices.ContainsFunc(m.services, func(s plan.Service) bool { return s.Series == letters && row.Covers(s.ID) })
	})
	return q
}

func (m Model) formatRow(q departmentQueue, row public.Row) Queue {
	q = m.queueOfRow(q, row)
	wait, notes := queuetext.HallRow(row.Answer, m.config.Lang, m.config.Zone)
	letters := slices.Sorted(slices.Values(q.letters))
	return Queue{Letters: strings.Join(letters, " "), Name: q.name.In(m.config.Lang), Wait: wait, Notes: notes}
}

// series returns the letters of all numbers that the hall's queues issue.
func (m Model) series() string {
	var all []string
	for _, l := range m.queues {
		all = append(all, l.letters...)
	}
	return strings.Join(all, " ")
}
