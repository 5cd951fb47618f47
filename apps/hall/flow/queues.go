package flow

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/answer"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/public"
)

// listedQueues returns the queues that matter: those in which people wait, those that can be joined, and those
// that an absence has closed.
func (m Model) listedQueues() (list []Queue) {
	for _, l := range m.queues {
		for _, r := range l.answer.Rows(m.forecasts.Forecast(), m.now) {
			isIdle := r.People == 0 && (r.Unattended() || r.Status == public.Closed || m.midday.Has(m.now)) // the greeting names a break of all
			if !isIdle || r.Advice.Concerns(r.People) {
				list = append(list, m.formatRow(l, r))
			}
		}
	}
	return list
}

func (m Model) formatRow(l departmentQueue, r public.Row) Queue {
	if i := slices.IndexFunc(m.services, func(s plan.Service) bool { return s.ID == r.Service }); i >= 0 {
		l = departmentQueue{name: m.services[i].Name, letters: []string{m.services[i].Series}}
	}
	facts := slices.Insert(answer.Displayed(r.Answer, m.config.Lang, m.config.Zone), 0, answer.People(r.Answer))
	return Queue{
		Letters: strings.Join(l.letters, " "), Name: l.name.In(m.config.Lang), Last: l.last,
		Facts: slices.DeleteFunc(facts, phrase.Text.Empty),
		Free:  r.People == 0 && r.Staffed && r.Status == public.Open && r.Wait.From == 0,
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

func itoa(n int) string { return strconv.Itoa(n) }
