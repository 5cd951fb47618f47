package part

import (
	"okienko/internal/text/answer"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// Reopening names the day of return if an absence or the calendar has closed a service for today, and nobody serves it
// all the same. Residents are sent to ask a clerk, so she must know what the kiosk knows.
func (w Window) Reopening(id plan.ServiceID) phrase.Text {
	q, advice := w.Office, public.AbsenceOf(w.Office, id)
	if opens, closes := q.HoursOf(id); q.Day.Open && closes <= opens && q.OverToday(id) && !q.Plan.Rests(id) {
		today, _ := calendar.ParseDate(q.Day.Date)
		advice = public.Advice{Cause: public.Absence, Returns: queue.DayOfReturn(&q.Plan, id, today)}
	}
	return answer.WholeReturns(advice, w.Lang)
}
