package calendareditor

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// The calendar grid has a cell for each day. It shows the days of the scope, which is the subject (the
// office, a building, a service and so on) that the user has chosen above it. While the form holds a
// valid entry, called the draft, the cells show the days as they will be once that is applied.
//
// This file gathers what the grid shows. grid_day.go makes the cell of one day.

// grid is all that the cells of the calendar are made from.
type grid struct {
	wording
	scope   subject
	days    plan.Days             // with the draft, and with what staff have changed today
	picked  calendar.Period       // the form's days
	entries []*plan.CalendarEntry // the stored entries in sight, without the one that the draft replaces

	draft        *plan.CalendarEntry // nil if there is none
	isDraftShown bool                // the draft concerns the scope
	isUnsaved    bool                // the user has edited the draft

	helpers map[plan.ServiceID][]plan.DeskID // other departments' desks that call each service's tickets now

	compared map[*plan.CalendarEntry][]subject // cache of comparedSubjects
}

// newGrid returns a grid for the dates from first to last.
func (m *Model) newGrid(first, last calendar.Date) grid {
	g := grid{wording: m.wording(), scope: m.scope, days: m.actualDays(), picked: m.form.period(), helpers: m.helpers}
	if m.draft.hasPreview() {
		g.days = m.draft.days
		g.draft = &m.draft.entry
		g.isDraftShown = m.isInScope(g.draft)
		g.isUnsaved = m.HasUnsavedEntry()
	}
	g.days = g.days.Indexed()
	g.compared = make(map[*plan.CalendarEntry][]subject)

	for i := range m.entries {
		e := &m.entries[i].CalendarEntry
		isInSight := !e.When.EndsBefore(first) && !last.Before(e.When.Bounds().From)
		isReplaced := g.draft != nil && e.ID == m.form.old.ID
		if isInSight && !isReplaced && m.isInScope(e) {
			g.entries = append(g.entries, e)
		}
	}
	slices.SortStableFunc(g.entries, func(a, b *plan.CalendarEntry) int {
		return slices.Index(effectOrder, a.What) - slices.Index(effectOrder, b.What)
	})
	return g
}

// effectOrder is the order of the entries in a cell, which may have room only for the first few.
var effectOrder = []plan.Effect{
	plan.Closed,
	plan.OnDuty,
	plan.OtherHours,
	plan.OfferedOnly,
	plan.Away,
	plan.OtherAccess,
	plan.NoNewBookings,
	plan.OtherRoom,
	plan.OnlySentence,
}

// hoursOf returns a subject's hours on a day, and its regular hours on that weekday. A department
// or a desk is open while any of its services is.
func hoursOf(p *plan.Plan, day plan.Day, s subject) (open, usual calendar.Span) {
	switch s.kind {
	case officeKind, siteKind:
		o := day.Site(s.site(p))
		return o.Hours, o.Usual
	case unitKind:
		o := day.Unit(plan.UnitID(s.id))
		return o.Hours, o.Usual
	}

	for _, id := range s.services(p) {
		if own := day.Service(id); own.IsOffered() {
			// A service counts as open while it gives tickets, and in the hours for which the plan allows none. So a stop by
			// staff shortens the day, but hours for appointments alone do not.
			open = open.Union(own.Tickets).Union(own.Hours.Outside(own.TicketHours()))
			usual = usual.Union(own.Usual)
		}
	}

	if s.is(deskKind) {
		open = open.Outside(day.Away(plan.DeskID(s.id)))
	}
	return open, usual
}
