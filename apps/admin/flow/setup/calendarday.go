package setup

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/exceptions"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hours"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// dayRow returns a day of the calendar, as it will be once the draft is applied.
func (c calendarPage) dayRow(d calendar.Date, isFirst bool) page.Row {
	row := page.Row{ID: d.String(), Text: phrase.Words(itoa(d.Day)), Detail: phrase.Words(c.view().date(d)), On: c.form.Overlaps(d, d)}
	if isFirst || d.Day == 1 {
		row.Text = phrase.Words(i18n.DayOfMonth(c.lang, hours.Noon(d)))
	}
	days, remark := c.plannedDays(&c.base), ""
	row.Cells = c.dayLines(days, d)
	layOver := func(next plan.Days, why string) {
		lines := c.dayLines(next, d)
		if !slices.EqualFunc(lines, row.Cells, func(a, b page.Cell) bool { return a.Text.Words == b.Text.Words }) {
			remark = why
		}
		days, row.Cells = next, lines
	}
	isToday := d == c.today() && d == c.days.today.Date
	if isToday {
		layOver(c.actualDays(), "dates.changed_today")
	}
	switch {
	case !c.validation.differs:
	case isToday:
		layOver(c.draftToday(), "dates.not_applied")
	default:
		layOver(c.plannedDays(&c.draft), "dates.not_applied")
	}
	open, _ := c.scopeHours(days, d)
	row.Off = !open.Valid()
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

// scopeHours returns the hours of the chosen service or building on d, and those usual on that weekday.
func (c calendarPage) scopeHours(days plan.Days, d calendar.Date) (open, usual calendar.Span) {
	if c.scope.service != "" {
		service := days.On(d).Service(c.scope.service)
		return service.Tickets, service.Usual
	}
	building := days.On(d).Site(c.shownSite(days.Plan))
	return building.Hours, building.Usual
}

// dayLines returns a day's hours and their reason, and then the buildings, services and desks that depart from them.
func (c calendarPage) dayLines(days plan.Days, d calendar.Date) (lines []page.Cell) {
	add := func(tone page.Tone, t phrase.Text) {
		if !t.Empty() {
			lines = append(lines, page.Cell{Text: phrase.Words(say(c.lang, t)), Tone: tone})
		}
	}
	p, day := days.Plan, days.On(d)
	if day.Rests(c.scope.service) {
		add(page.Dim, phrase.T("offered.resting"))
		return lines
	}
	building, tone := day.Site(c.shownSite(p)), page.Plain
	open, usual := c.scopeHours(days, d)
	if open != usual {
		tone = page.Strong
	}
	add(tone, phrase.Words(hoursOrClosed(open, c.lang)))
	add(page.Plain, hours.Why(building.Day))
	isAnyOpen, isUsual := building.Open, true
	for _, s := range p.Sites {
		if other := day.Site(s.ID); c.scope.hasSite(s.ID) {
			isAnyOpen, isUsual = isAnyOpen || other.Open, isUsual && isByWeek(other)
			text := phrase.Words(hoursOrClosed(other.Hours, c.lang) + ": " + s.Name.In(c.lang))
			switch {
			case other.Hours == building.Hours:
			case !other.Open && isByWeek(other) && building.Usual.Valid(): // as in every week
			case !isByWeek(other) || !isByWeek(building):
				add(page.Bad, text)
			default:
				add(page.Dim, text)
			}
		}
	}
	excepted := slices.DeleteFunc(exceptions.ServicesOn(p, d), func(s plan.Service) bool { return c.scope.service != "" || !c.scope.hasService(p, s.ID) })
	for _, s := range excepted {
		if own := day.Service(s.ID).Hours; own.Valid() {
			add(page.Bad, phrase.Words(calendartext.Hours(own)+": "+s.Name.In(c.lang)))
		}
	}
	if absent := c.absentDesks(p, day); isAnyOpen && (absent != nil || len(excepted) > 0 || !isUsual) {
		add(page.Bad, listed("dates.services_closed", c.closedServices(p, day)))
		add(page.Bad, listed("dates.desks_away", absent))
	}
	if d == days.Today.Date { // last, so that in a full cell they hide nothing of a draft
		for _, line := range c.staffLines(days) {
			add(page.Bad, phrase.Words(line))
		}
	}
	return lines
}

func isByWeek(o plan.Opening) bool { return o.Why == calendar.ByWeek && !o.ByHand }

func (c calendarPage) absentDesks(p *plan.Plan, day plan.Day) (numbers []string) {
	for _, desk := range p.Desks {
		if day.Absent(desk.ID) && c.scope.hasDesk(p, desk.ID) {
			numbers = append(numbers, itoa(desk.Number))
		}
	}
	return numbers
}

// closedServices names the services that lose a usual day although their building is open.
func (c calendarPage) closedServices(p *plan.Plan, day plan.Day) (names []string) {
	if c.scope.service != "" {
		return nil
	}
	isOpen := make(map[plan.SiteID]bool)
	for _, s := range p.Sites {
		isOpen[s.ID] = c.scope.hasSite(s.ID) && day.Site(s.ID).Open
	}
	for _, s := range p.Services {
		if !isOpen[siteOfDepartment(p, s.Department)] {
			continue
		}
		if own := day.Service(s.ID); own.IsOffered() && !own.Hours.Valid() && own.Usual.Valid() {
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
