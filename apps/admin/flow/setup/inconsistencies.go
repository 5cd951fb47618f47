package setup

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/screenform"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Some things are configured in two places: a department and its desks each have a room, and offers
// and displays have hours beside the opening hours. When only one of the two is changed, they may
// disagree by mistake or on purpose. So the user is warned, but nothing is refused.
//
// Most functions here take a plan p and an earlier plan, before, and return only the
// inconsistencies that are new in p.

// inconsistency is a pair of settings that disagree.
type inconsistency struct {
	text phrase.Text  // a sentence that gives the two values
	open section.Open // the page where it is fixed; zero if only the review shows it
}

// Warnings returns the inconsistencies of the plan in force, which are shown until they are fixed
// or acknowledged. It also returns the open questions about surnames, the front office and family bookings.
func (m Model) Warnings(env section.Env) (all []section.Warning) {
	m.lang = env.Lang
	add := func(kind machines.NoticeKind, title string, found []inconsistency) {
		if len(found) == 0 {
			return
		}
		var texts []phrase.Text
		for _, d := range found {
			texts = append(texts, d.text)
		}
		fix := section.Remedy{Label: phrase.T("facts.do_mend"), Open: found[0].open}
		warning := section.NewNotice(machines.Notice{Kind: kind}, phrase.T(title), fix)
		warning.Detail = phrase.Literal(i18n.LocalizeAll(env.Lang, texts))
		all = append(all, warning)
	}

	noPlan := &plan.Plan{} // compared with an empty plan, every inconsistency is new
	add(machines.RoomsDiffer, "facts.rooms_differ", m.roomMismatches(&m.base, noPlan))
	add(machines.TimesDiffer, "facts.times_differ", m.outdatedOffers())
	add(machines.DarkWhileOpen, "facts.dark_while_open", m.darkDisplays(&m.base, noPlan))
	return slices.Concat(all, m.surnamesWarning(env), m.frontOfficeWarning(env), m.groupSizeWarnings())
}

// maxInconsistencyNotes limits the notes, so that the review's table stays in sight.
const maxInconsistencyNotes = 3

// newInconsistencyNotes adds warnings of the inconsistencies that the next plan introduces.
func (pb *pageBuilder) newInconsistencyNotes(next *plan.Plan) {
	found := slices.Concat(
		pb.oldPhones(next, &pb.base),
		pb.roomMismatches(next, &pb.base),
		pb.hoursOutsideBuilding(next, &pb.base),
		pb.darkDisplays(next, &pb.base),
	)
	for i, d := range found[:min(len(found), maxInconsistencyNotes)] {
		pb.Note(page.Warning, d.text).ID = "difference " + itoa(i)
	}
	if more := len(found) - maxInconsistencyNotes; more > 0 {
		pb.SmallPrint(phrase.T("facts.more", "Number", itoa(more)))
	}
}

// roomMismatches returns the departments whose stated location differs from their desks' in p, and did not before.
func (m *Model) roomMismatches(p, before *plan.Plan) (all []inconsistency) {
	for _, d := range p.Departments {
		old, _ := before.Department(d.ID)
		isNewlyApart := p.ApartFromDesks(d) && !before.ApartFromDesks(old)
		if !isNewlyApart {
			continue
		}

		var locations []string
		var firstDesk plan.DeskID
		for _, desk := range p.Desks {
			if desk.Department == d.ID {
				at := p.DeskLocation(desk)
				firstDesk = cmp.Or(firstDesk, desk.ID)
				locations = append(locations, localize(m.lang, queuetext.Location(at.Room, at.Floor, m.lang)))
			}
		}

		text := phrase.T("facts.two_rooms", "Name", d.Brief().In(m.lang),
			"Department", localize(m.lang, queuetext.Location(d.Room, d.Floor, m.lang)), "Desks", strings.Join(slices.Compact(locations), "; "))
		all = append(all, inconsistency{text, section.Open{NavItem: section.Departments, Item: "desks/" + string(firstDesk)}})
	}
	return all
}

// hoursOutsideBuilding returns the departments and services that p gives new hours in which their building or department
// is closed, each with the first such day.
func (m *Model) hoursOutsideBuilding(p, before *plan.Plan) (all []inconsistency) {
	// regular has a typical day for each weekday. building returns a function that gives the hours
	// of a department's building on such a day.
	regular := lastingWeek(p, m.today())
	building := func(d plan.Department) func(plan.Day) calendar.Span {
		return func(day plan.Day) calendar.Span { return day.Site(d.Site).Hours }
	}

	// warn compares an item's new weekly hours, own, with its former hours, old. It adds a warning
	// for the first weekday whose hours have changed and reach beyond the hours that above returns,
	// which are the building's or the department's. why is the catalogue key of the explanation.
	// warn reports whether there is such a day.
	warn := func(name plan.Names, own, old calendar.Week, above func(plan.Day) calendar.Span, why string) bool {
		for _, d := range weekdays {
			if hours := own[d.day]; hours != old[d.day] && exceeds(hours, above(regular[d.day])) {
				which := name.In(m.lang) + ": " + i18n.Weekday(m.lang, d.day) + ", " + calendartext.FormatHours(hours)
				texts := []phrase.Text{phrase.T(why), phrase.T("usual.beyond")}
				all = append(all, inconsistency{text: phrase.Literal(which + ". " + i18n.LocalizeAll(m.lang, texts))})
				return true
			}
		}
		return false
	}

	for _, d := range p.Departments {
		old, _ := before.Department(d.ID)
		warn(d.Brief(), d.Hours, old.Hours, building(d), "usual.within_building")
	}

	for _, s := range p.Services {
		old, _ := before.Service(s.ID)
		d, _ := p.Department(s.Department)
		hasWarned := warn(s.Name, s.Hours, old.Hours, building(d), "usual.within_building")
		if !hasWarned && d.Hours != (calendar.Week{}) {
			// Hours in which the service will in fact be open need no warning, even outside its department's week.
			department := func(day plan.Day) calendar.Span { return d.Hours[day.Date.Weekday()].Union(day.Service(s.ID).Planned) }
			warn(s.Name, s.Hours, old.Hours, department, "usual.within_department")
		}
	}
	return all
}

// lastingWeek returns a regular day for each weekday, taken from a week in which every permanent
// calendar entry has begun. The week begins no earlier than from.
func lastingWeek(p *plan.Plan, from calendar.Date) (week [len(calendar.Week{})]plan.Day) {
	for i := range p.Calendar {
		if e := &p.Calendar[i]; e.IsLasting() && from.Before(e.When.Bounds().From) {
			from = e.When.Bounds().From
		}
	}

	for n := range week {
		d := from.AddDays(n)
		week[d.Weekday()] = p.On(d).Usual()
	}
	return week
}

// outdatedOffers returns the offers of appointments that seem to have missed a change of the
// opening hours. An offer counts if its hours resemble those of its first service, and so were
// probably copied from them, but on some coming day that service is open outside the offer's hours.
// The first such day is named.
func (m *Model) outdatedOffers() (all []inconsistency) {
	p := &m.base
	for _, o := range p.Appointments {
		if len(o.Services) == 0 || !resembles(o.Hours, p.UsualWeek(o.Services[0])) {
			continue
		}
		service, _ := p.Service(o.Services[0])
		for _, d := range daysToCompare(p, m.today()) {
			open, own := queue.PlannedSpan(p, service, d), o.Hours[d.Weekday()]
			if exceeds(open, own) {
				text := m.hoursMismatchText("facts.two_times", localize(m.lang, offerName(p, o, m.lang)), d, open, calendartext.FormatHours(own))
				all = append(all, inconsistency{text, section.Open{NavItem: section.Services, Item: "appointments/" + string(o.ID)}})
				break
			}
		}
	}
	return all
}

// resembles reports whether own hours fill three quarters of the open ones, and on most days reach the opening or the
// close. An offer of 8:00–15:00 resembles opening hours of 8:00–16:00, while one of 10:00–12:00 was clearly chosen.
func resembles(own, open calendar.Week) bool {
	var sharedMinutes, openMinutes, reachingDays, openDays int
	for day, hours := range open {
		if !hours.Valid() {
			continue
		}
		overlap := hours.Within(own[day])
		sharedMinutes += overlap.Minutes()
		openMinutes += hours.Minutes()
		openDays++

		// The offer reaches the opening or the closing time if the overlap begins or ends there.
		if overlap.From == hours.From || overlap.To == hours.To {
			reachingDays++
		}
	}

	fillsThreeQuarters := 4*sharedMinutes >= 3*openMinutes
	reachesOnMostDays := 2*reachingDays > openDays
	return fillsThreeQuarters && reachesOnMostDays
}

// hoursMismatchText returns the sentence that on day d the opening hours differ from own, the hours
// of the named offer or display.
func (m *Model) hoursMismatchText(key, name string, d calendar.Date, open calendar.Span, own string) phrase.Text {
	return phrase.T(key,
		"Name", name,
		"Day", m.previewer().shortDay(d),
		"Open", calendartext.FormatHours(open),
		"Own", cmp.Or(own, localize(m.lang, phrase.T("setup.none"))))
}

// daysToCompare returns the next two weeks, since one may have a holiday, and the later days with special hours.
func daysToCompare(p *plan.Plan, today calendar.Date) (days []calendar.Date) {
	const ahead = 14
	for n := range ahead {
		days = append(days, today.AddDays(n))
	}

	special := slices.Clone(p.Hours.Special)
	for _, s := range p.Sites {
		special = append(special, s.Hours.Special...)
	}
	for _, u := range p.Units {
		special = append(special, u.Hours.Special...)
	}
	for _, s := range p.Services {
		for _, e := range s.Exceptions { // of a range with other hours, the first two weeks are taken
			for n := 0; n < ahead && !e.IsClosure() && e.Has(e.From.AddDays(n)); n++ {
				special = append(special, calendar.Special{Date: e.From.AddDays(n)})
			}
		}
	}

	for _, s := range special {
		if days[ahead-1].Before(s.Date) { // beyond the two weeks that are listed already
			days = append(days, s.Date)
		}
	}
	return days
}

// daysOfNewEntries returns the first days of each calendar entry with hours that is new or changed
// in p, as after reading a file. It returns nil for an office's first plan.
func daysOfNewEntries(p, before *plan.Plan, today calendar.Date) (days []calendar.Date) {
	const ahead = 35 // enough for one that repeats monthly
	if before.Revision == 0 {
		return nil
	}
	for _, e := range p.Calendar {
		if old, _ := before.Entry(e.ID); e.HasHours() && !queue.SameEntry(old, e) {
			days = slices.AppendSeq(days, e.When.Dates(today, ahead))
		}
	}

	slices.SortFunc(days, calendar.Date.Compare)
	return slices.Compact(days)
}

// darkDisplays returns the displays that are switched off at the opening or closing time of a day
// whose hours p has extended. m.displays holds only the displays that have hours of their own for
// being switched on (Settings.Lit).
func (m *Model) darkDisplays(p, before *plan.Plan) (all []inconsistency) {
	days := append(daysToCompare(p, m.today()), daysOfNewEntries(p, before, m.today())...)
	for _, display := range m.displays {
		if !p.KeepsHours(display.Settings.Unit) {
			continue
		}
		for _, d := range days {
			open := display.Settings.OpeningHours(p, d)
			if exceeds(open, display.Settings.OpeningHours(before, d)) && display.IsDarkWhileOpen(p, d, m.cfg.Zone) {
				text := m.hoursMismatchText("facts.two_hours", display.Name, d, open, screenform.HoursOn(display.Settings.Lit, d.Weekday()))
				all = append(all, inconsistency{text, section.Open{NavItem: section.Screens, Item: "screen_settings:" + string(display.ID)}})
				break
			}
		}
	}
	return all
}
