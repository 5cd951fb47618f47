package calendareditor

import (
	"cmp"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// wording puts the parts of a plan, its hours and its calendar entries into the window's language. A
// [subject] is anything to which an entry can apply, such as a building or a service.
type wording struct {
	plan *plan.Plan
	lang string
}

func (m *Model) wording() wording { return wording{plan: m.plan, lang: m.env.Lang} }

func (w wording) localize(t phrase.Text) string { return i18n.Localize(w.lang, t) }

func (w wording) dayText(d calendar.Date) string { return displaced.DayText(w.lang, d) }

// nameOf returns the name of s in the window's language. A subject without a name gets the office's
// name.
func (w wording) nameOf(s subject) string {
	var name plan.Names
	p := w.plan

	switch s.kind {
	case officeKind:
		return w.localize(phrase.T("dates.whole_office"))
	case deskKind:
		desk, _ := p.Desk(plan.DeskID(s.id))
		return w.localize(phrase.T("dates.desk", "Number", strconv.Itoa(desk.Number)))
	case siteKind:
		site, _ := p.Site(plan.SiteID(s.id))
		name = site.Name
	case unitKind:
		unit, _ := p.Unit(plan.UnitID(s.id))
		name = unit.Name
	case departmentKind:
		department, _ := p.Department(plan.DepartmentID(s.id))
		name = department.Short
		if name.Main() == "" {
			name = department.Name
		}
	case serviceKind:
		service, _ := p.Service(plan.ServiceID(s.id))
		name = service.Name
	}

	return cmp.Or(name.In(w.lang), w.plan.Name.In(w.lang))
}

func (w wording) namesOf(list []subject) string { return shortList(builder.Map(list, w.nameOf)) }

// allNames names services, however many there are.
func (w wording) allNames(ids []plan.ServiceID) string {
	return strings.Join(builder.Map(subjectsOf(serviceKind, ids), w.nameOf), "; ")
}

func (w wording) hoursOrClosed(s calendar.Span) string {
	return cmp.Or(calendartext.FormatHours(s), w.localize(phrase.T("setup.closed")))
}

// shortHours formats hours as "8–12" instead of "8:00–12:00", to leave room for a name after them.
func (w wording) shortHours(s calendar.Span) string {
	return strings.ReplaceAll(w.hoursOrClosed(s), ":00", "")
}

// describe returns a capitalized line that says when an entry applies and what it does.
func (w wording) describe(e plan.CalendarEntry, today calendar.Date) string {
	lang := w.lang
	text := []rune(hourstext.WhenOf(e, today, lang) + " · " + hourstext.Effect(w.plan, e, lang, hourstext.NamesIn(lang)))
	return strings.ToUpper(string(text[0])) + string(text[1:])
}
