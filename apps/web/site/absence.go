package site

import (
	"cmp"
	"strings"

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

// absenceOf returns today's absence of a service, or once it has no more tickets that of the next working day.
func (v *visit) absenceOf(o public.ServiceOffer) public.Advice {
	switch day := v.live.Day; {
	case !day.Open || v.now() >= day.Closes:
		return v.comingAbsence(o.Service)
	case o.Advice.Cause == public.Absence:
		return o.Advice
	case o.Status == public.Closed, o.Status == public.SoldOut, o.Status == public.TooLate && o.Staffed:
		return v.closureFromToday(o.Service)
	}
	return public.Advice{}
}

// closureFromToday returns the advice for a service that is closed today, or on its building's next working day.
func (v *visit) closureFromToday(id plan.ServiceID) public.Advice {
	service, _ := v.office.Service(id)
	department, _ := v.office.Department(service.Department)
	site, _ := v.office.Site(department.Site)
	today := calendar.DateOf(v.now().Time(), v.zone)
	next := today.AddDays(1)
	for limit := today.AddDays(31); next.Before(limit) && !site.Hours.Hours(next).Hours.Valid(); {
		next = next.AddDays(1)
	}
	return cmp.Or(service.AdviceOn(today), service.AdviceOn(next))
}

// sharedAbsence returns the absence of a department, if all its services have the same.
func (v *visit) sharedAbsence(q public.Queue) (shared public.Advice) {
	for i, o := range q.Services {
		own := v.absenceOf(o)
		if i > 0 && own != shared {
			return public.Advice{}
		}
		shared = own
	}
	return shared
}

// servicesClosedOn names the services that are closed on a coming day, or their department if that is all of several.
func (v *visit) servicesClosedOn(date calendar.Date, queues []public.Queue) string {
	var all []string
	for _, q := range queues {
		var names []string
		for _, o := range q.Services {
			if service, _ := v.office.Service(o.Service); service.AdviceOn(date).Given() {
				names = append(names, service.Name.In(v.lang))
			}
		}
		if len(names) > 1 && len(names) == len(q.Services) {
			names = []string{v.shortName(q.Department)}
		}
		all = append(all, names...)
	}
	return strings.Join(all, betweenNames)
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
