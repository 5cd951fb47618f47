package setup

import (
	"slices"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// plannedDays returns the days of a plan alone.
func (m *Model) plannedDays(p *plan.Plan) plan.Days {
	return plan.Days{Plan: p, OpenInAbsence: m.level < queue.QuietLevel}
}

// actualDays returns the days of the plan in force, with what staff have done today.
func (m *Model) actualDays() plan.Days {
	days := m.plannedDays(&m.base)
	days.Today = m.days.today
	return days
}

// draftToday returns the days of the draft, with what will remain of today once it is applied: stops, stand-ins and
// hours set by hand.
func (m *Model) draftToday() plan.Days {
	days, today := m.plannedDays(&m.draft), m.days.today
	before, after := m.plannedDays(&m.base).On(today.Date), days.On(today.Date)
	today.Services = nil
	for _, s := range m.days.today.Services {
		was, is := before.Service(s.Service), after.Service(s.Service)
		if !today.ByHand && is.Planned != was.Planned {
			s.Hours = is.Planned
		}
		if isAbsent := is.Why == plan.ByAbsence; isAbsent != (was.Why == plan.ByAbsence) {
			s.Absent = isAbsent && len(s.Helpers) == 0
		}
		if is.IsOffered() || !was.IsOffered() {
			today.Services = append(today.Services, s)
		}
	}
	days.Today = today
	return days
}

// doneToday says in full what today's cell has to cut short, unless other days are chosen.
func (c calendarPage) doneToday() {
	today := c.today()
	if c.days.today.Date != today || !c.form.From.IsZero() && !c.form.Overlaps(today, today) {
		return
	}
	for i, line := range c.staffLines(c.actualDays()) {
		if i == 0 {
			c.Heading(phrase.T("dates.do_today"))
		}
		c.Body(phrase.Words(line))
	}
}

// staffLines names today's stops and stand-ins, each with its services.
func (c calendarPage) staffLines(days plan.Days) (lines []string) {
	p, day, names := days.Plan, days.On(days.Today.Date), make(map[string][]string)
	for _, s := range days.Today.Services {
		if s.Stop == (calendar.Break{}) && len(s.Helpers) == 0 || !c.scope.hasService(p, s.Service) {
			continue
		}
		for _, text := range staffTexts(day, s) {
			line := say(c.lang, text)
			if names[line] == nil {
				lines = append(lines, line)
			}
			names[line] = append(names[line], serviceName(p, s.Service, c.lang))
		}
	}
	if c.scope.service == "" {
		for i, line := range lines {
			lines[i] += ": " + shortList(names[line])
		}
	}
	return lines
}

func staffTexts(day plan.Day, s plan.ServiceToday) (all []phrase.Text) {
	switch own := day.Service(s.Service); {
	case !own.Hours.Valid():
		return nil
	case own.Pause != calendar.Break{}:
		all = append(all, phrase.T("dates.paused", "Time", calendartext.Time(own.Pause.To)))
	case own.Tickets != own.Hours:
		all = append(all, phrase.T("dates.stopped", "Time", calendartext.Time(max(own.Tickets.To, own.Hours.From))))
	}
	for _, desk := range day.Desks(s.Service) {
		if slices.Contains(s.Helpers, desk.ID) {
			all = append(all, phrase.T("dates.stands_in", "Number", itoa(desk.Number)))
		}
	}
	return all
}
