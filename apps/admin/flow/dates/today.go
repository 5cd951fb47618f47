package dates

import (
	"slices"
	"strconv"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// actualDays returns the days of the plan in force, with what staff have done today.
func (m *Model) actualDays() plan.Days {
	days := m.daysOf(m.plan)
	days.Today = m.staffsDay
	return days
}

// draftDays returns the days of the draft, with what will remain of today once it is applied: stops, stand-ins and
// hours set by hand.
func (m *Model) draftDays() plan.Days {
	days, today := m.daysOf(m.draft.next), m.staffsDay
	if !m.draft.entry.When.Has(today.Date) && !m.form.old.When.Has(today.Date) {
		days.Today = today
		return days
	}
	before, after := m.daysOf(m.plan).On(today.Date), days.On(today.Date)
	today.Services = nil
	for _, s := range m.staffsDay.Services {
		was, is := before.Service(s.Service), after.Service(s.Service)
		if (m.storesEntries() || !today.ByHand) && is.Planned != was.Planned {
			s.Hours = is.Planned
		}
		if isAbsent := after.AllAbsent(s.Service) && !days.OpenInAbsence; isAbsent != before.AllAbsent(s.Service) {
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
func (pb *pageBuilder) doneToday() {
	today, chosen := pb.today(), pb.form.period()
	if pb.staffsDay.Date != today || chosen.Days != nil && !chosen.Has(today) {
		return
	}
	for i, line := range pb.staffLines(pb.actualDays()) {
		if i == 0 {
			pb.Heading(phrase.T("dates.do_today"))
		}
		pb.Body(phrase.Words(line))
	}
}

// staffLines names today's stops and stand-ins, each with its services.
func (m *Model) staffLines(days plan.Days) (lines []string) {
	p, day, names := days.Plan, days.On(days.Today.Date), make(map[string][]string)
	for _, s := range days.Today.Services {
		service := subject{serviceKind, string(s.Service)}
		if s.Stop == (calendar.Break{}) && len(s.Helpers) == 0 || !service.isWithin(p, m.scope) {
			continue
		}
		for _, text := range staffTexts(day, s) {
			line := m.say(text)
			if names[line] == nil {
				lines = append(lines, line)
			}
			names[line] = append(names[line], m.nameOf(service))
		}
	}
	if !m.scope.is(serviceKind) {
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
	case own.Tickets != own.Hours.Within(own.TicketLimit):
		all = append(all, phrase.T("dates.stopped", "Time", calendartext.Time(max(own.Tickets.To, own.Hours.From))))
	}
	for _, desk := range day.Desks(s.Service) {
		if slices.Contains(s.Helpers, desk.ID) {
			all = append(all, phrase.T("dates.stands_in", "Number", strconv.Itoa(desk.Number)))
		}
	}
	return all
}
