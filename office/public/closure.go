package public

import (
	"cmp"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Closure is a run of days on which all desks of a service are absent, or an exception closes it. It ends with Advice.Returns.
type Closure struct {
	From   calendar.Date `json:"from"`
	Advice Advice        `json:"advice"`
}

func closuresOf(q *queue.State, id plan.ServiceID) (all []Closure) {
	if !q.AtLevel(queue.QuietLevel) {
		return nil
	}
	today, _ := calendar.ParseDate(q.Day.Date)
	for _, a := range q.Plan.Absences {
		if a.From.Before(today) {
			a.From = today
		}
		if !a.To.Before(today) && queue.AbsentOn(&q.Plan, id, a.From) { // the last desk to go may be one that only helps
			all = append(all, Closure{a.From, adviceOn(&q.Plan, id, a.From, Absence)})
		}
	}
	service, _ := q.Plan.Service(id)
	for _, e := range service.Exceptions {
		if e.From.Before(today) {
			e.From = today
		}
		for d := e.From; e.IsClosure() && e.Has(d); d = d.AddDays(1) {
			if queue.PlannedSpan(&q.Plan, service, d).Valid() { // a later exception opens this day
				continue
			}
			advice := adviceOn(&q.Plan, id, d, Absence)
			all, d = append(all, Closure{d, advice}), cmp.Or(advice.Returns, e.To)
		}
	}
	return all
}

// AdviceOn returns the advice for a day that has not begun. Once it has, Offer.Advice also knows of stand-ins.
func (s Service) AdviceOn(date calendar.Date) Advice {
	c, _ := find(s.Closures, func(c Closure) bool {
		return !date.Before(c.From) && (c.Advice.Returns.IsZero() || date.Before(c.Advice.Returns))
	})
	return c.Advice
}
