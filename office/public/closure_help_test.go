package public

import (
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

func TestAClosureBeginsWhenTheLastHelperIsAbsent(t *testing.T) {
	monday := calendar.Date{Year: 2026, Month: time.November, Day: 23}
	tuesday, friday := monday.AddDays(1), monday.AddDays(4)
	q := &queue.State{Day: queue.Day{Date: monday.String()}, Plan: plan.Plan{
		Departments: []plan.Department{{ID: "land"}, {ID: "front", Helps: []plan.Help{{Department: "land", After: 5}}}},
		Services:    []plan.Service{{ID: "maps", Department: "land"}},
		Desks:       []plan.Desk{{ID: "d1", Department: "land", Services: []plan.ServiceID{"maps"}}, {ID: "d2", Department: "front"}},
		Absences:    []plan.Absence{{Desk: "d1", From: monday, To: friday}, {Desk: "d2", From: tuesday, To: friday}},
	}}
	service := Service{Closures: storedClosures(&q.Plan, "maps", q.Planned().Date)}
	for day, want := range map[calendar.Date]bool{monday: false, tuesday: true} {
		if got := service.AdviceOn(day).Given(); got != want {
			t.Errorf("closed on %s: %t, want %t", day, got, want)
		}
	}
}

func TestAnExceptionClosesAServiceAroundADayThatItOpens(t *testing.T) {
	monday, hours := calendar.Date{Year: 2026, Month: time.November, Day: 23}, calendar.Span{From: 480, To: 960}
	tuesday, friday := monday.AddDays(1), monday.AddDays(4)
	q := &queue.State{Day: queue.Day{Date: monday.String()}, Plan: plan.Plan{
		Hours: calendar.Calendar{Week: calendar.Week{1: hours, hours, hours, hours, hours}},
		Desks: []plan.Desk{{ID: "d1", Services: []plan.ServiceID{"maps"}}},
		Services: []plan.Service{{ID: "maps", Exceptions: []plan.Exception{
			{From: monday.AddDays(-7), To: monday.AddDays(3)}, {From: tuesday, To: tuesday, Hours: hours},
		}}},
	}}
	service := Service{Closures: storedClosures(&q.Plan, "maps", q.Planned().Date)}
	for n, want := range []calendar.Date{tuesday, {}, friday, friday, {}} {
		if got := service.AdviceOn(monday.AddDays(n)).Returns; got != want {
			t.Errorf("on %s: got a return on %s, want %s", monday.AddDays(n), got, want)
		}
	}
}
