package view_test

import (
	"time"

	"okienko/apps/admin/flow"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// withAnnex is the example with a building that has a week of its own, and which the office's day off misses.
func withAnnex() plan.Plan {
	p, annex := example(), plan.Site{ID: "annex", Name: plan.Names{PL: "Filia w Mysiadle", EN: "Mysiadło branch"}}
	for _, day := range []time.Weekday{time.Tuesday, time.Thursday} {
		annex.Hours.Week[day] = calendar.Span{From: 10 * 60, To: 15 * 60}
	}
	p.Sites = append(p.Sites, annex)
	return p
}

// shorterHours is the calendar with a range of other hours that is not applied yet.
func shorterHours(more ...flow.Msg) flow.Model {
	p := withAnnex()
	p.Hours.Closures = nil
	return openIn(p, "calendar", append([]flow.Msg{
		pickIn("month", "2026-12-09/2026-12-15"), choose("kind", 1), write("day_hours", "7-13"), write("day_reason", "Remont"),
	}, more...)...)
}

// serviceHours is the calendar of one service, with other hours that begin before its building's.
func serviceHours() flow.Model {
	p := withAnnex()
	return openIn(p, "calendar", pickIn("scope", "service "+string(p.Services[0].ID)),
		pickIn("month", "2026-12-09/2026-12-15"), choose("kind", 1), write("day_hours", "6-13"))
}
