package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
)

// The board lists the numbers that wait in each queue. A department usually has one row
// ([public.Row]), but it has several if its services have separate queues or different news.

// listedQueues returns the rows that the board lists, sorted by their letters.
func (m Model) listedQueues() (list []Queue) {
	for _, q := range m.queues {
		rows := q.answer.Rows(m.forecasts.Forecast(), m.now)
		for _, row := range public.WithNumbers(rows, q.waiting) {
			if queuetext.IsListedInHall(row, m.commonBreak().Has(m.now)) {
				list = append(list, m.formatRow(q, row))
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
	return Queue{
		Letters: strings.Join(slices.Sorted(slices.Values(q.letters)), " "),
		Name:    q.name.In(m.config.Lang),
		Numbers: row.Numbers,
		Notes:   queuetext.HallNotes(row.Answer, m.config.Lang, m.config.Zone),
	}
}

// series returns the letters of all numbers that the hall's queues issue.
func (m Model) series() string {
	var all []string
	for _, l := range m.queues {
		all = append(all, l.letters...)
	}
	return strings.Join(all, " ")
}
