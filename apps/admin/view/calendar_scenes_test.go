package view_test

import (
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/setup"
	"okienko/internal/status/feed"
	"okienko/internal/text/calendartext"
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

// dayScenes returns the pages on which calendar entries are listed and edited.
func dayScenes() map[string]flow.Model {
	booked := bookedMorning()
	booked.Machines.Level = office.Level
	closeCards := []flow.Msg{press("tab_hours"), write("days", "jutro"), choose("kind", 0), pickIn("who", "service identity-card"), press("changes")}
	noEnd := []flow.Msg{press("tab_hours"), write("days", "od jutra do odwołania"), choose("kind", 0), write("withdraw_until", "4.12")}
	return map[string]flow.Model{
		"setup-result": manyResults(), "setup-calendar-today": stoppedToday(),

		"calendar-entries": withEntries(),
		"calendar-closed": withEntries(write("days", "10-12.12"), choose("kind", 0), pickIn("except", "service marriage"), write("day_hours", "9-12"),
			write("day_reason", "Prosimy korzystać z bocznego wejścia."), press("changes")),
		"calendar-duty": withEntries(pickIn("scope", "service identity-card"), pickIn("entered", "saturdays")),
		"calendar-room": withEntries(pickIn("entered", "room"), write("address", "ul. Świdnicka 7")),
		"calendar-week": withEntries(write("days", "od 7.12"), choose("kind", 1), press("by_weekday"), write("day_hours 2", "8-18")),
		"calendar-access": withEntries(write("days", "wtorki do 23 marca"), choose("kind", 4), pickIn("who", "service identity-card"),
			pickIn("access", "=both"), write("ticket_hours", "8-11.30"), write("booking_hours", "12-16")),
		"calendar-no-end":    watching(booked, noEnd...),
		"calendar-displaced": watching(booked, append(noEnd, press("changes"))...),
		"calendar-keep-form": watching(booked, closeCards[:len(closeCards)-1]...),
		"calendar-keep-asks": watching(booked, closeCards...),
		"calendar-keep":      watching(booked, append(closeCards, choose("keep", 0))...),
		"calendar-restored":  movedClosure(),
		"calendar-suggested": watching(booked, noEnd[:3]...),
	}
}

// movedClosure is the review of a closure that has withdrawn appointments, and now moves to today.
func movedClosure() flow.Model {
	s, today := bookedMorning(), calendar.DateOf(morning.Time(), warsaw)
	s.Machines.Level = office.Level
	s.Queue.Plan.Calendar = []plan.CalendarEntry{{ID: "off", What: plan.Closed, Who: plan.Subjects{Office: true}, When: calendar.Between(today.AddDays(1), today.AddDays(9))}}
	for i := range s.Bookings.Bookings {
		b := &s.Bookings.Bookings[i]
		b.Withdrawn = s.Queue.Plan.Calendar[0].When.Has(s.Bookings.Zone.Date(b.At))
	}
	return watching(s, press("tab_hours"), pickIn("entered", "off"), write("days", "23.11"), press("changes"))
}

// dayOffID returns the ID of the first of the example plan's old-style calendar entries.
func dayOffID() string {
	p := example()
	return string(p.OldEntries()[0].ID)
}

// withEntries is the calendar of a busy December.
func withEntries(more ...flow.Msg) flow.Model {
	p := example()
	days := func(text string) calendar.Period {
		when, _ := calendartext.ParseWhen(text, calendar.DateOf(morning.Time(), warsaw))
		return when.Period
	}
	all, early := plan.Subjects{Office: true}, calendar.Span{From: 9 * 60, To: 12 * 60}
	p.Calendar = []plan.CalendarEntry{
		{ID: "off", What: plan.Closed, When: days("27.11"), Who: all, Except: plan.Subjects{Services: []plan.ServiceID{"marriage"}}, Hours: early},
		{ID: "room", What: plan.OtherRoom, When: days("30.11-4.12"), Who: plan.Subjects{Departments: []plan.DepartmentID{p.Departments[3].ID}}, Room: "214"},
		{ID: "meeting", What: plan.Closed, When: days("8.12"), Who: all, During: calendar.Span{From: 10*60 + 30, To: 11*60 + 45}},
		{
			ID: "saturdays", What: plan.OnDuty, When: days("w drugą sobotę miesiąca"), Who: plan.Subjects{Services: []plan.ServiceID{"identity-card"}},
			Hours: early, Access: plan.AppointmentsOnly,
		},
		{ID: "leave", What: plan.Away, When: days("14-18.12"), Who: plan.Subjects{Desks: []plan.DeskID{"desk-8"}}, StandIns: []plan.DeskID{"desk-3"}},
	}
	return openIn(p, "calendar", more...)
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
	return open("calendar", feed.Update{State: s, Now: morning}, write("days", "23.11"), choose("kind", 1), write("day_hours", "9.30-15"))
}

// shorterHours is the calendar with a range of other hours that is not applied yet.
func shorterHours(more ...flow.Msg) flow.Model {
	p := withAnnex()
	p.Hours.Closures = nil
	return openIn(p, "calendar", append([]flow.Msg{
		pickIn("month", "2026-12-09/2026-12-15"), choose("kind", 1), write("day_hours", "7-13"), write("day_reason", "Remont"), choose("own_week", 1),
	}, more...)...)
}

// serviceHours is the calendar of one service, with other hours that begin before its building's.
func serviceHours() flow.Model {
	p := withAnnex()
	return openIn(p, "calendar", pickIn("scope", "service "+string(p.Services[0].ID)),
		pickIn("month", "2026-12-09/2026-12-15"), choose("kind", 1), write("day_hours", "6-13"))
}
