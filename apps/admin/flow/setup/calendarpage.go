package setup

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/builder"
	"okienko/apps/admin/flow/exceptions"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The parts of section.Hours. The calendar's buttons lead to the other two.
const (
	calendarPart = "calendar"
	weekPart     = "week"
	holidaysPart = "holidays"
)

// CalendarItem opens the calendar, in section.Hours.
const CalendarItem = calendarPart

const (
	monthID    = "month"
	shownWeeks = 5
)

// calendarState is what the calendar shows.
type calendarState struct {
	scope  scope
	monday calendar.Date // of the first week; zero for the present one
	form   exceptionForm
	today  plan.Today // what staff have made of the business day
}

// scope is whose days the calendar shows: a building's, a service's, or else the whole office's.
type scope struct {
	site    plan.SiteID
	service plan.ServiceID
}

// calendarList stands for the calendar among the lists. It has no fields, since an exception is no item of a plan.
func calendarList() list { return topLevelList(calendarPart, func(*form, *plan.Plan) {}) }

// calendarPage builds the calendar.
type calendarPage struct {
	*pageBuilder
	form  *exceptionForm
	scope scope // a service's includes its building
}

// hoursPage shows a part of section.Hours.
func (pb *pageBuilder) hoursPage(l list) {
	turnTo := func(id string) func() { return func() { pb.show(pb.startOf(partOf(id))) } }
	if pb.part != calendarPart {
		pb.singleForm(l, 0)
		path := pb.nav
		path.Open(place(pb.part))
		pb.Page.Title, pb.Page.Path, pb.Page.Focus = partOf(pb.part).name(), path.Complete(page.Page{}, pb.title).Path, builder.BackID
		pb.HeaderButton(pb.backButton(turnTo(calendarPart)), page.BackKey)
		return
	}
	c := calendarPage{pb, &pb.days.form, pb.days.scope.in(&pb.draft)}
	if c.scope == (scope{}) { // above another calendar they would seem to be its own
		for _, id := range []string{weekPart, holidaysPart} {
			pb.HeaderButton(pb.Button(partID+id, partOf(id).name(), turnTo(id)), "")
		}
	}
	pb.HeaderButton(pb.button(addID+calendarPart, "dates.do_add", "", func() { pb.beginException("") }), addKey)
	pb.Page.Focus, pb.Page.Share = monthID, 0.72
	if !pb.isForTyping {
		pb.UseColumn(&pb.Page.Top)
		c.toolbar()
		pb.UseColumn(&pb.Page.Left)
		c.month()
	}
	pb.UseRightColumn()
	c.panel()
}

// in completes a scope, or returns the whole office if a plan lacks what it names.
func (s scope) in(p *plan.Plan) scope {
	if service, known := p.Service(s.service); known {
		return scope{siteOfDepartment(p, service.Department), service.ID}
	}
	site, _ := p.Site(s.site)
	return scope{site: site.ID}
}

func (s scope) hasSite(id plan.SiteID) bool { return s.site == "" || s.site == id }

func (s scope) hasService(p *plan.Plan, id plan.ServiceID) bool {
	return s.service == id || s.service == "" && s.hasSite(scope{service: id}.in(p).site)
}

func (s scope) hasDesk(p *plan.Plan, id plan.DeskID) bool {
	desk, _ := p.Desk(id)
	if s.service != "" {
		return desk.Offers(s.service)
	}
	return s.hasSite(siteOfDepartment(p, desk.Department))
}

func siteOfDepartment(p *plan.Plan, id plan.DepartmentID) plan.SiteID {
	department, _ := p.Department(id)
	return department.Site
}

func (c calendarPage) toolbar() {
	var options []builder.Option
	add := func(id string, name phrase.Text, s scope) {
		isOn := s.service == c.scope.service && (s.service != "" || s.site == c.scope.site)
		options = append(options, builder.Option{ID: id, Label: name, On: isOn, Choose: func() { c.chooseScope(s) }})
	}
	add("office", phrase.T("dates.whole_office"), scope{})
	if len(c.draft.Sites) > 1 {
		for _, s := range c.draft.Sites {
			add("site "+string(s.ID), nameOrPlaceholder("site", s.Name.In(c.lang)), scope{site: s.ID})
		}
	}
	for _, s := range c.draft.Services {
		add("service "+string(s.ID), nameOrPlaceholder("service", s.Name.In(c.lang)), scope{service: s.ID})
	}
	c.Select("scope", "dates.scope", options).Bare = true
	turn := func(weeks int) func() { return func() { c.days.monday = c.firstShownDay().AddDays(7 * weeks) } }
	c.Actions("turn",
		c.button("earlier", "dates.do_earlier", "", turn(1-shownWeeks)),
		c.button("this_week", "dates.do_today", "", func() { c.days.monday = calendar.Date{} }),
		c.button("later", "dates.do_later", "", turn(shownWeeks-1)))
}

// chooseScope turns to another calendar. The form keeps only its days, since its other answers would still act on
// the calendar that was left. A finished entry stays in the draft.
func (c calendarPage) chooseScope(s scope) {
	if c.days.scope = s; s.in(&c.draft) != c.scope {
		days := c.form.daysText
		*c.form = exceptionForm{}
		c.form.setDays(days, c.today())
	}
}

func mondayOf(d calendar.Date) calendar.Date { return d.AddDays(-(int(d.Weekday()) + 6) % 7) }

func (m *Model) firstShownDay() calendar.Date { return cmp.Or(m.days.monday, mondayOf(m.today())) }

// revealDay turns the calendar to a day. One just below it moves it by a week, as an arrow key should.
func (m *Model) revealDay(d calendar.Date) {
	first := m.firstShownDay()
	switch below := first.AddDays(7 * shownWeeks); {
	case mondayOf(d) == below:
		m.days.monday = first.AddDays(7)
	case d.Before(first) || below.Before(d):
		m.days.monday = mondayOf(d)
	}
}

func (c calendarPage) month() {
	first := c.firstShownDay()
	last := first.AddDays(7*shownWeeks - 1)
	c.Page.Subtitle = phrase.Words(dateRange(first, last))
	b := page.Block{Kind: page.Month, ID: monthID, Today: c.today().String(), Value: c.form.picked, Hint: phrase.T("dates.keys")}
	for d := range exceptions.Days(first, last) {
		b.Rows = append(b.Rows, c.dayRow(d, d == first))
	}
	c.Add(b)
	builder.On(c.Builder, monthID, func(p page.Picked) { c.pickDays(p.Row) })
	builder.On(c.Builder, monthID, func(page.Opened) { c.focusOn(kindID) })
}

// pickDays gives days to a form that waits for them, and otherwise begins another exception.
func (c calendarPage) pickDays(picked string) {
	a, b, _ := strings.Cut(picked, page.RangeSeparator)
	from, errFrom := calendar.ParseDate(a)
	to, errTo := calendar.ParseDate(b)
	if errFrom != nil || errTo != nil {
		return
	}
	if c.revealDay(to); to.Before(from) {
		from, to = to, from
	}
	if c.form.isInDraft && !c.form.followsPicks {
		*c.form = exceptionForm{}
	}
	c.answer(func() { c.form.setDays(dateRange(from, to), c.today()) })
	c.form.picked, c.form.followsPicks = picked, true
}

// calendarActions are the search's ways into the form, by their Items.
var calendarActions = []struct {
	item, label, synonyms string
	kind                  exceptions.Kind
}{
	{"closures", "setup.add.closure", "synonyms.closures", exceptions.Closed},
	{"special", "setup.add.special", "synonyms.special", exceptions.OtherHours},
	{"absences", "setup.add.absence", "synonyms.absences", exceptions.Away},
}

func calendarHits(lang string) (all []section.Hit) {
	for _, a := range calendarActions {
		all = append(all, section.Hit{Open: section.Open{Entry: section.Hours, Item: a.item}, Name: phrase.T(a.label), Also: say(lang, phrase.T(a.synonyms))})
	}
	return all
}

// openCalendarAction reports whether an Item is one of calendarActions, and begins it.
func (m *Model) openCalendarAction(item string) bool {
	for _, a := range calendarActions {
		if a.item == item {
			m.show(m.startOf(partOf(calendarPart)))
			m.days.scope = scope{}
			m.beginException(a.kind)
			return true
		}
	}
	return false
}

// panel shows the form. Until that has an answer, it also shows what is already entered.
func (c calendarPage) panel() {
	c.fields()
	switch {
	case c.isForTyping:
	case c.form.Kind != "":
		c.Actions("exception", c.button("remove", "setup.do_remove", "cross", c.removeException))
		if !c.hasChanges() && !c.form.isInDraft { // the button says what is missing
			c.FooterButton(c.reviewButton(), applyKey)
		}
		c.UseColumn(&c.Page.Left) // below a long form they would be out of sight
		c.consequences()
	default:
		c.surpriseQuestion()
		c.doneToday()
		c.entered()
	}
}

// maxComing is how many exceptions are listed while no day is chosen.
const maxComing = 6

// entered lists the exceptions of the chosen days, or else the next ones. Each leads to its form.
func (c calendarPage) entered() {
	f, head := c.form, "dates.on_these_days"
	all := slices.DeleteFunc(exceptions.List(&c.draft), func(e exceptions.Exception) bool {
		if !e.Includes(c.scope.site) || e.Kind == exceptions.Away && !c.scope.hasDesk(&c.draft, e.Desk) ||
			e.Service != "" && !c.scope.hasService(&c.draft, e.Service) {
			return true
		}
		return f.From.IsZero() && e.To.Before(c.today()) || !f.From.IsZero() && !e.Overlaps(f.From, f.To)
	})
	if f.From.IsZero() {
		all, head = all[:min(len(all), maxComing)], "dates.coming"
	}
	var rows []page.Row
	for i, e := range all {
		rows = append(rows, page.Row{ID: itoa(i), Text: phrase.Words(dateRange(e.From, e.To)), Detail: phrase.Words(c.view().exceptionText(e))})
	}
	if rows != nil {
		c.Heading(phrase.T(head))
		c.Rows(page.Block{Kind: page.List, ID: "entered", Rows: rows, Whole: true}, func(i int) { c.openException(all[i]) })
	}
}
