package part

import (
	"okienko/internal/text/answer"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/public"
)

// Reopening names the day of return if an absence has closed a service. Residents are sent to ask a clerk, so she must
// know what the kiosk knows.
func (w Window) Reopening(id plan.ServiceID) phrase.Text {
	return answer.WholeReturns(public.AbsenceOf(w.Office, id), w.Lang)
}
