package view_test

import (
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/setup"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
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

func dayScenes() map[string]flow.Model {
	return map[string]flow.Model{"setup-result": manyResults(), "setup-calendar-today": stoppedToday()}
}

// manyResults is the review of an office file that changes more than the review has lines for.
func manyResults() flow.Model {
	p, today := example(), calendar.DateOf(morning.Time(), warsaw)
	p.Hours.Holidays.Own, p.Hours.Week[time.Monday] = true, calendar.Span{From: 8 * 60, To: 19 * 60}
	p.Hours.Week[time.Friday].To, p.Hours.Week[time.Tuesday].To = 13*60, 15*60
	p.Absences = []plan.Absence{{Desk: "desk-8", From: today, To: today.AddDays(11)}}
	for i := range 6 {
		p.Services[i].Exceptions = []plan.Exception{{From: today.AddDays(70), To: today.AddDays(88)}}
	}
	p.Services[8].Exceptions = []plan.Exception{{From: today.AddDays(6), To: today.AddDays(6), Hours: calendar.Span{From: 9 * 60, To: 12 * 60}}}
	edit.LocateDepartment(&p, &p.Departments[3], plan.Location{Room: "214", Floor: p.Desks[0].Floor})
	return open("services", page.FileChosen{ID: "import", Path: "urzad.yaml"}, setup.FileRead{Path: "urzad.yaml", Plan: p})
}

// stoppedToday is the calendar after two services were stopped, with a draft that shortens today.
func stoppedToday() flow.Model {
	s := office.New()
	s.Machines = machines.State{Level: office.Level, Machines: []machines.Machine{machine("m-1", "Sekretariat", machines.Admin, true)}}
	p := example()
	day, _ := queue.PlannedDay(&p, calendar.DateOf(morning.Time(), warsaw), warsaw)
	for _, c := range []queue.Command{queue.AdoptPlan{Plan: p}, day, queue.StopService{Service: p.Services[3].ID}, queue.StopService{Service: p.Services[4].ID}} {
		if _, _, refusal := s.Queue.Apply(c, morning); refusal != nil {
			panic(refusal)
		}
	}
	return open("calendar", feed.News{State: s, Now: morning}, write("days", "23.11"), choose("kind", 1), write("day_hours", "9.30-15"), press("add calendar"))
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
