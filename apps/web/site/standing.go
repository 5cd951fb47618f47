package site

import (
	"okienko/internal/text/answer"
	"okienko/office/calendar"
	"okienko/office/public"
)

// standing says in words where a ticket stands.
type standing struct {
	Headline string
	Lines    []string
}

func (v *visit) standing(t *public.Ticket) standing {
	isOver := t.Step() == public.StepNotToday || t.Step() == public.StepNextDay
	if isOver && !t.Advice.Given() {
		t = new(*t)
		t.Advice = v.comingAbsence(t.Service)
	}
	var lines []string
	for _, line := range answer.Standing(t, v.lang, v.zone) {
		lines = append(lines, v.say(line))
	}
	if isOver && !t.Advice.Given() {
		service, _ := v.office.Service(t.Service)
		department, _ := v.office.Department(service.Department)
		site, _ := v.office.Site(department.Site)
		if next, opens := v.opening(site.Hours); opens && calendar.DateOf(next, v.zone).String() != v.live.Day.Date {
			lines = append(lines, v.opensAt(next))
		}
	}
	return standing{lines[0], lines[1:]}
}
