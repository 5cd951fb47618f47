package part

import (
	"okienko/internal/text/answer"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/public"
)

// Reopening names the day of return if an absence or the calendar has closed a service for today, and nobody serves it
// all the same. Residents are sent to ask a clerk, so she must know what the kiosk knows.
func (w Window) Reopening(id plan.ServiceID) phrase.Text {
	q := w.Office
	opens, closes := q.HoursOf(id)
	if isClosed := q.Day.Open && closes <= opens && q.OverToday(id) && !q.Planned().Rests(id); !isClosed && !q.ClosedByAbsence(id) {
		return phrase.Text{}
	}
	returns := plan.Days{Plan: &q.Plan}.NextOpen(id, q.Planned().Date)
	return answer.WholeReturns(public.Advice{Cause: public.Absence, Returns: returns}, w.Lang)
}
