package booking

import (
	"reflect"
	"slices"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// planChange says for which teams and dates a new plan may have other free times than the previous
// one. Most changes, such as a day of leave, leave nearly all of the calendar as it was, and the
// waiting list need not search it.
//
// It may name too much, but never too little. If free times come to depend on another part of the
// plan, changeOf must compare that part too.
type planChange struct {
	isEverywhere bool
	teams        map[*team]bool // on all dates
	days         map[teamDate]bool
	today        calendar.Date
	businessDay  calendar.Date // differs from today only if that day has not been opened, or the clock was set back

	officeEntries []*plan.CalendarEntry           // the changed entries for the office or a building
	teamEntries   map[*team][]*plan.CalendarEntry // the other changed entries
}

// changeOf returns the change from previous to q.Plan. The teams must be separate under both plans.
func (s *State) changeOf(q *queue.State, previous *plan.Plan, t teams) planChange {
	c := planChange{
		teams:       make(map[*team]bool),
		days:        make(map[teamDate]bool),
		today:       s.Zone.Date(q.Now),
		teamEntries: make(map[*team][]*plan.CalendarEntry),
	}
	c.businessDay, _ = calendar.ParseDate(q.Day.Date) // zero before the first day

	// In older logs, the places of the previous plan were counted in another way, so even equal plans differ.
	shared := func(p *plan.Plan) []any { return []any{p.Hours, p.Sites, p.Absences} }
	c.isEverywhere = !q.AtLevel(feature.DepartmentPlaces) || !reflect.DeepEqual(shared(previous), shared(&q.Plan))

	oldSettings, newSettings := t.settingsOf(previous), t.settingsOf(&q.Plan)
	for team, settings := range newSettings {
		c.teams[team] = !reflect.DeepEqual(oldSettings[team], settings)
	}

	for _, e := range changedEntries(previous.Calendar, q.Plan.Calendar) {
		if e.Who.Office || len(e.Who.Sites) > 0 {
			c.officeEntries = append(c.officeEntries, &e)
		}
		for _, team := range t.namedIn(e.Who) {
			c.teamEntries[team] = append(c.teamEntries[team], &e)
		}
	}

	// An extra appointment keeps its desk only while the building is open, which another team's
	// duty can decide.
	noteExtra := func(b *Booking) {
		if b.Extra {
			c.days[teamDate{t.of(b.Service), s.Zone.Date(b.At)}] = true
		}
	}
	for i := range s.Bookings {
		noteExtra(&s.Bookings[i])
	}
	for i := range s.Vacancies {
		noteExtra(&s.Vacancies[i].Place)
	}
	return c
}

// affects reports whether a team's free times on a date may have changed. Today's always may, since
// alerts and the business day give them further rules.
func (c *planChange) affects(t *team, date calendar.Date) bool {
	if c.isEverywhere || c.teams[t] || c.days[teamDate{t, date}] || date == c.today || date == c.businessDay {
		return true
	}

	// A season also closes its services on all other dates.
	applies := func(e *plan.CalendarEntry) bool { return e.What == plan.OfferedOnly || e.When.Has(date) }
	return slices.ContainsFunc(c.officeEntries, applies) || slices.ContainsFunc(c.teamEntries[t], applies)
}

// changedEntries returns the entries of two calendars from their first difference to their last.
// It does not match them by ID, since the order of entries matters too.
func changedEntries(a, b []plan.CalendarEntry) []plan.CalendarEntry {
	for len(a) > 0 && len(b) > 0 && reflect.DeepEqual(&a[0], &b[0]) {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && reflect.DeepEqual(&a[len(a)-1], &b[len(b)-1]) {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return slices.Concat(a, b)
}
