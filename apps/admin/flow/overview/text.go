package overview

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// clock formats a moment as a local time of day.
func (m Model) clock(at queue.Moment) string { return phrase.Clock(at.Time().In(m.cfg.Zone)) }

// closingTime formats a closing time. Midnight is "24:00", the end of this day.
func (m Model) closingTime(at queue.Moment) string {
	if m.minuteOfDay(at) == 0 {
		return "24:00"
	}
	return m.clock(at)
}

func (m Model) minuteOfDay(at queue.Moment) int {
	hour, minute, _ := at.Time().In(m.cfg.Zone).Clock()
	return minutesPerHour*hour + minute
}

func (m Model) timeOfDay(at queue.Moment) calendar.TimeOfDay {
	return calendar.TimeOfDay(m.minuteOfDay(at))
}

// isNowWithin reports whether some hours of the day include the present minute.
func (m Model) isNowWithin(hours calendar.Span) bool {
	now := m.timeOfDay(m.now)
	return hours.Holds(now, now+1)
}

func (m Model) localized(n plan.Names) phrase.Text { return phrase.Literal(n.In(m.lang)) }

// shortText returns a department's short name.
func (m Model) shortText(d plan.Department) phrase.Text { return phrase.Literal(m.shortName(d)) }

func (m Model) shortName(d plan.Department) string { return d.Brief().In(m.lang) }

func (m Model) serviceName(id plan.ServiceID) string {
	s, _ := m.office.Queue.Plan.Service(id)
	return s.Name.In(m.lang)
}

func (m Model) departmentName(id plan.DepartmentID) string {
	d, _ := m.office.Queue.Plan.Department(id)
	return d.Name.In(m.lang)
}

// personName returns a person's name. In an office without sign-in, id is already a name.
func (m Model) personName(id string) string {
	if p, known := m.office.Queue.Plan.Person(plan.PersonID(id)); known {
		return p.Name
	}
	return id
}

func briefMinutes(n int) phrase.Text { return phrase.Plural("common.brief.minutes", n) }

func outOf(n, all int) phrase.Text {
	return phrase.T("now.out_of", "Number", itoa(n), "All", itoa(all))
}

func (m Model) localize(t phrase.Text) string { return i18n.Localize(m.lang, t) }

// joined puts texts on one line, leaving out the empty ones.
func (m Model) joined(texts ...phrase.Text) phrase.Text {
	var parts []string
	for _, t := range slices.DeleteFunc(texts, phrase.Text.Empty) {
		parts = append(parts, m.localize(t))
	}
	return phrase.Literal(strings.Join(parts, " · "))
}

func itoa(n int) string { return strconv.Itoa(n) }

// departmentOf returns the department of a service.
func (m Model) departmentOf(id plan.ServiceID) plan.DepartmentID {
	s, _ := m.office.Queue.Plan.Service(id)
	return s.Department
}

func (m Model) shortNameOf(id plan.DepartmentID) string {
	d, _ := m.office.Queue.Plan.Department(id)
	return m.shortName(d)
}

func (m Model) deskNumber(id plan.DeskID) string {
	desk, _ := m.office.Queue.Plan.Desk(id)
	return itoa(desk.Number)
}

func (m Model) serviceNames(ids []plan.ServiceID) string {
	return strings.Join(builder.Map(ids, m.serviceName), ", ")
}
