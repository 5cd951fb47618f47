package site

import (
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
)

// comingAbsence returns the advice for a service that stays closed when its building next opens.
func (v *visit) comingAbsence(id plan.ServiceID) public.Advice {
	service, _ := v.office.Service(id)
	if len(service.Closures) == 0 {
		return public.Advice{}
	}
	department, _ := v.office.Department(service.Department)
	site, _ := v.office.Site(department.Site)
	next, _ := v.opening(site.Hours)
	return service.AdviceOn(calendar.DateOf(next, v.zone))
}

// absenceOf returns today's absence of a service, or once the day is over that of the next.
func (v *visit) absenceOf(o public.ServiceOffer) public.Advice {
	switch day := v.live.Day; {
	case !day.Open || v.now() >= day.Closes:
		return v.comingAbsence(o.Service)
	case o.Advice.Cause == public.Absence:
		return o.Advice
	}
	return public.Advice{}
}

// absentServices lists, for a closed building, the services for which it is no use coming when it opens.
func (v *visit) absentServices(queues []public.Queue) (lines []queueLine) {
	for _, q := range queues {
		for _, o := range q.Services {
			if o.Advice = v.absenceOf(o); o.Advice.Given() {
				lines = append(lines, v.serviceLine(o))
			}
		}
	}
	return lines
}
