package setup

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hours"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// dayRow returns a day of the calendar, as it will be once the draft is applied.
func (c calendarPage) dayRow(d calendar.Date, isFirst bool) page.Row {
	row := page.Row{ID: d.String(), Text: phrase.Words(itoa(d.Day)), Detail: phrase.Words(c.view().date(d)), On: c.form.Overlaps(d, d)}
	if isFirst || d.Day == 1 {
		row.Text = phrase.Words(i18n.DayOfMonth(c.lang, hours.Noon(d)))
	}
	differs := func(p *plan.Plan) bool {
		return !slices.EqualFunc(c.dayLines(p, d), c.dayLines(&c.base, d), func(a, b page.Cell) bool { return a.Text.Words == b.Text.Words })
	}
	p, remark := &c.draft, ""
	switch {
	case d == c.today() && differs(c.days.actual):
		actual := *c.days.actual
		actual.Absences = p.Absences
		p, remark = &actual, "dates.changed_today"
	case c.validation.differs && differs(p):
		remark = "dates.not_applied"
	}
	row.Cells, row.Off = c.dayLines(p, d), !c.scopeHours(p, d).Valid()
	if remark != "" {
		row.Cells = append(row.Cells, page.Cell{Text: phrase.T(remark), Tone: page.Dim})
	}
	return row
}

// shownSite returns the building whose hours a day begins with. For the whole office that is the first.
func (c calendarPage) shownSite(p *plan.Plan) plan.SiteID {
	if c.scope.site == "" && len(p.Sites) > 0 {
		return p.Sites[0].ID
	}
	return c.scope.site
}

// scopeHours asks the functions by which kiosks, halls and bookings go.
func (c calendarPage) scopeHours(p *plan.Plan, d calendar.Date) calendar.Span {
	if service, known := p.Service(c.scope.service); known {
		return c.serviceHours(p, service, d)
	}
	return p.HoursOf(c.shownSite(p)).Hours(d).Hours
}

func (c calendarPage) serviceHours(p *plan.Plan, s plan.Service, d calendar.Date) calendar.Span {
	if s.Resting || !p.Served(s.ID) || c.level >= queue.QuietLevel && queue.AbsentOn(p, s.ID, d) {
		return calendar.Span{}
	}
	return queue.PlannedSpan(p, s, d)
}

// dayLines returns a day's hours and their reason, and then the buildings, services and desks that depart from them.
func (c calendarPage) dayLines(p *plan.Plan, d calendar.Date) (lines []page.Cell) {
	add := func(tone page.Tone, t phrase.Text) {
		if !t.Empty() {
			lines = append(lines, page.Cell{Text: phrase.Words(say(c.lang, t)), Tone: tone})
		}
	}
	if p.Rests(c.scope.service) {
		add(page.Dim, phrase.T("offered.resting"))
		return lines
	}
	building := p.HoursOf(c.shownSite(p))
	day, open, week, tone := building.Hours(d), c.scopeHours(p, d), building.Week, page.Plain
	if c.scope.service != "" {
		week = p.UsualWeek(c.scope.service)
	}
	if open != week[d.Weekday()] {
		tone = page.Strong
	}
	add(tone, phrase.Words(hoursOrClosed(open, c.lang)))
	add(page.Plain, hours.Why(day))
	isAnyOpen, isUsual := day.Open, true
	for _, s := range p.Sites {
		if other := p.HoursOf(s.ID).Hours(d); c.scope.hasSite(s.ID) {
			isAnyOpen, isUsual = isAnyOpen || other.Open, isUsual && other.Why == calendar.ByWeek
			text := phrase.Words(hoursOrClosed(other.Hours, c.lang) + ": " + s.Name.In(c.lang))
			switch {
			case other.Hours == day.Hours:
			case !other.Open && other.Why == calendar.ByWeek && building.Week[d.Weekday()].Valid(): // as in every week
			case other.Why != calendar.ByWeek || day.Why != calendar.ByWeek:
				add(page.Bad, text)
			default:
				add(page.Dim, text)
			}
		}
	}
	excepted := c.exceptedServices(p, d)
	for _, s := range excepted {
		if own := c.serviceHours(p, s, d); own.Valid() {
			add(page.Bad, phrase.Words(calendartext.Hours(own)+": "+s.Name.In(c.lang)))
		}
	}
	if absent := c.absentDesks(p, d); isAnyOpen && (absent != nil || excepted != nil || !isUsual) {
		add(page.Bad, listed("dates.services_closed", c.closedServices(p, d)))
		add(page.Bad, listed("dates.desks_away", absent))
	}
	return lines
}

// exceptedServices returns the services of the office or building that have an exception on d.
func (c calendarPage) exceptedServices(p *plan.Plan, d calendar.Date) (all []plan.Service) {
	for _, s := range p.Services {
		hasDay := slices.ContainsFunc(s.Exceptions, func(e plan.Exception) bool { return e.Has(d) })
		if hasDay && c.scope.service == "" && c.scope.hasService(p, s.ID) {
			all = append(all, s)
		}
	}
	return all
}

func (c calendarPage) absentDesks(p *plan.Plan, d calendar.Date) (numbers []string) {
	for _, desk := range p.Desks {
		if p.Absent(desk.ID, d) && c.scope.hasDesk(p, desk.ID) {
			numbers = append(numbers, itoa(desk.Number))
		}
	}
	return numbers
}

// closedServices names the services that lose a usual day although their building is open.
func (c calendarPage) closedServices(p *plan.Plan, d calendar.Date) (names []string) {
	if c.scope.service != "" {
		return nil
	}
	for _, s := range p.Services {
		site := siteOfDepartment(p, s.Department)
		if !s.Resting && c.scope.hasSite(site) && !c.serviceHours(p, s, d).Valid() && p.Served(s.ID) && p.HoursOf(site).Hours(d).Open && p.UsualWeek(s.ID)[d.Weekday()].Valid() {
			names = append(names, s.Name.In(c.lang))
		}
	}
	return names
}

func hoursOrClosed(s calendar.Span, lang string) string {
	return cmp.Or(calendartext.Hours(s), say(lang, phrase.T("setup.closed")))
}

// listed returns a text about some names, or none if there are no names.
func listed(key string, names []string) phrase.Text {
	if len(names) == 0 {
		return phrase.Text{}
	}
	return phrase.T(key, "Names", shortList(names))
}

func shortList(names []string) string {
	const maxNames = 6
	if len(names) > maxNames {
		names = append(names[:maxNames:maxNames], "+"+itoa(len(names)-maxNames))
	}
	return strings.Join(names, "; ")
}
