package member

import (
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

func TestDayDuty(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		warsaw, err := time.LoadLocation("Europe/Warsaw")
		if err != nil {
			t.Fatal(err)
		}
		week, err := calendar.ParseWeek(map[time.Weekday]string{time.Monday: "09:00-17:00"})
		if err != nil {
			t.Fatal(err)
		}
		at := func(text string) time.Time {
			when, err := time.ParseInLocation("2006-01-02 15:04", text, warsaw)
			if err != nil {
				t.Fatal(err)
			}
			return when
		}

		const monday = "2026-11-23"
		open := queue.Day{Date: monday, Open: true, Opens: queue.At(at(monday + " 09:00")), Closes: queue.At(at(monday + " 17:00"))}
		closed := open
		closed.Open = false
		over := closed
		over.Over = true
		sealed := over
		sealed.Sealed = true
		ahead := queue.Day{Date: "2026-11-30", Open: true, Opens: queue.At(at("2026-11-30 09:00")), Closes: queue.At(at("2026-11-30 17:00"))}
		busy := []queue.Ticket{{ID: "a", Phase: queue.Waiting}}
		kept := []queue.Ticket{{ID: "a", Phase: queue.Waiting, Service: "tax"}}

		for _, c := range []struct {
			name    string
			day     queue.Day
			tickets []queue.Ticket
			now     string
			want    string
		}{
			{"long before", queue.Day{}, nil, monday + " 08:39", ""},
			{"clerks sign in", queue.Day{}, nil, monday + " 08:40", "open_day"},
			{"a late start", queue.Day{}, nil, monday + " 16:59", "open_day"},
			{"too late", queue.Day{}, nil, monday + " 17:00", ""},
			{"a day off", queue.Day{}, nil, "2026-11-22 10:00", ""},
			{"people closed it", closed, nil, monday + " 10:00", ""},
			{"a clock that was ahead closed it", over, nil, monday + " 10:00", "open_day"},
			{"it was closed in the evening", over, nil, monday + " 17:00", ""},
			{"it is history", sealed, nil, monday + " 10:00", ""},
			{"a clock that was a week ahead opened another", ahead, nil, monday + " 10:00", "open_day"},
			{"the same, and today is over", ahead, nil, monday + " 18:00", ""},
			{"open", open, nil, monday + " 16:59", ""},
			{"within the grace", open, nil, monday + " 17:09", ""},
			{"over", open, nil, monday + " 17:10", "close_day"},
			{"over, and somebody is there", open, busy, monday + " 17:10", ""},
			{"over, and somebody waits until tomorrow", open, kept, monday + " 17:10", "close_day"},
			{"somebody is still there", open, busy, monday + " 19:09", ""},
			{"late", open, busy, monday + " 19:10", "close_day"},
			{"days later", open, busy, "2026-11-26 01:00", "close_day"},
		} {
			s := queue.State{Plan: officetest.Plan(), Day: c.day, Tickets: c.tickets}
			s.Plan.Hours.Week, s.Plan.Rules = week, s.Plan.Rules.Filled()
			s.Plan.Services[2].Overnight = true // taxes
			s.Index()
			got := ""
			if d := dayDuty(&s, at(c.now), warsaw); d != nil {
				got = d.Kind()
			}
			if got != c.want {
				t.Errorf("%s: %q, and %q is right", c.name, got, c.want)
			}

			for level, date := range map[int]string{feature.DatedClosing - 1: "", feature.DatedClosing: monday} {
				s.Level = level
				if d, closes := dayDuty(&s, at(c.now), warsaw).(queue.CloseDay); closes && d.Date != date {
					t.Errorf("%s, at level %d: it closes %q, and %q is right", c.name, level, d.Date, date)
				}
			}
		}
	})
}

// TestHoursDuty opens a day under one plan and then adopts another.
func TestHoursDuty(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		warsaw, err := time.LoadLocation("Europe/Warsaw")
		if err != nil {
			t.Fatal(err)
		}
		at := func(hour, minute int) time.Time {
			return time.Date(2026, time.November, 23, hour, minute, 0, 0, warsaw)
		}

		today := calendar.Date{Year: 2026, Month: time.November, Day: 23}
		for _, c := range []struct {
			name   string
			hour   int
			byHand bool
			change func(*plan.Plan)
			want   string // the resulting closing time
		}{
			{"nothing has changed", 12, false, func(*plan.Plan) {}, ""},
			{"it closes early", 12, false, closesAt(today, 14), "14:00"},
			{"it has closed early", 15, false, closesAt(today, 14), "14:00"},
			{"it is closed at once", 12, false, closedOn(today), "12:00"},
			{"and was over anyway", 18, false, closedOn(today), ""},
			{"before the doors open", 8, false, closedOn(today), "08:00"},
			{"people said otherwise", 12, true, closesAt(today, 14), ""},
			{"a service has other hours", 12, false, func(p *plan.Plan) { p.Services[0].Hours[time.Monday] = calendar.Span{From: 600, To: 700} }, "17:00"},
		} {
			s := queue.State{Plan: officetest.Plan()}
			s.Plan.Hours.Week[time.Monday] = calendar.Span{From: 9 * 60, To: 17 * 60}
			day, _ := queue.PlannedDay(&s.Plan, today, warsaw)
			day.ByPlan = !c.byHand
			s.Index()
			if _, _, r := s.Apply(day, queue.At(at(7, 0))); r != nil {
				t.Fatal(r)
			}
			c.change(&s.Plan)

			got := ""
			if change, some := s.FollowCalendar(queue.At(at(c.hour, 0)), warsaw).(queue.ChangeHours); some {
				got = change.Closes.Time().In(warsaw).Format("15:04")
				if _, _, r := s.Apply(change, queue.At(at(c.hour, 0))); r != nil {
					t.Fatalf("%s: got %v, want none", c.name, r)
				}
			}
			if got != c.want {
				t.Errorf("%s: it closes at %q, and %q is right", c.name, got, c.want)
			}

			if again := s.FollowCalendar(queue.At(at(c.hour, 1)), warsaw); again != nil {
				t.Errorf("%s: it changes again: got %+v, want none", c.name, again)
			}
		}
	})
}

func closesAt(d calendar.Date, hour calendar.TimeOfDay) func(*plan.Plan) {
	return func(p *plan.Plan) {
		p.Hours.Special = []calendar.Special{{Date: d, Hours: calendar.Span{From: 9 * 60, To: hour * 60}}}
	}
}

func closedOn(d calendar.Date) func(*plan.Plan) {
	return func(p *plan.Plan) { p.Hours.Closures = []calendar.Closure{{Date: d}} }
}

func TestTheDayTakesANewBreakAndStaysOpenThroughIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		p := officetest.Plan()
		p.Hours.Week[time.Monday], _ = calendar.ParseSpan("8:00-10:00, 15:00-16:00")
		at := func(hour int) time.Time { return time.Date(2026, 11, 23, hour, 0, 0, 0, time.UTC) }
		s := &queue.State{Plan: p, Day: queue.Day{Date: "2026-11-23", Open: true, ByPlan: true, Opens: queue.At(at(8)), Closes: queue.At(at(16))}}
		change, _ := dayDuty(s, at(9), time.UTC).(queue.ChangeHours)
		s.Day.Break = change.Break
		if !change.ByPlan || change.Break != (queue.Interval{From: queue.At(at(10)), To: queue.At(at(15))}) {
			t.Fatalf("the new hours: %+v", change)
		}
		for _, want := range []queue.Moment{change.Opens, change.Break.From, change.Break.To, 0} {
			s.Now, _ = s.NextTimer()
			if s.Now != want {
				t.Errorf("the windows are woken at %v, want %v", s.Now, want)
			}
		}
		if c := dayDuty(s, at(14), time.UTC); c != nil {
			t.Errorf("late in the break: got %+v, want none", c)
		}
	})
}

func TestAnUnconfirmedClockOnlyBeginsAMorning(t *testing.T) {
	atHour := func(hour time.Duration) queue.Moment { // since Monday began
		return queue.At(time.Date(2026, 11, 23, 0, 0, 0, 0, time.UTC).Add(hour * time.Hour))
	}
	for what, c := range map[string]struct {
		off, on     time.Duration
		waits, acts bool
	}{
		"the next morning":         {12, 24 + 9, false, true},
		"a ticket was left over":   {16, 24 + 9, true, true},
		"a power cut, people wait": {12, 24 + 9, true, false},
		"the same evening":         {12, 20, false, false},
		"the night":                {16, 24 + 3, false, false},
	} {
		s := queue.State{Plan: officetest.Plan(), Now: atHour(c.off), Day: queue.Day{Date: "2026-11-23", Open: true, Opens: atHour(8), Closes: atHour(16)}}
		s.Plan.Hours.Week[time.Tuesday] = calendar.Span{From: 8 * 60, To: 16 * 60}
		if c.waits {
			s.Tickets = []queue.Ticket{{ID: "a", Phase: queue.Waiting}}
		}
		s.Index()
		for _, when := range []string{"before", "after"} {
			if got := morningDuty(&s, atHour(c.on).Time(), time.UTC); (got != nil) != c.acts {
				t.Errorf("%s, %s the first command: got %v, want a duty: %t", what, when, got, c.acts)
			}
			s.NoteClockJump(atHour(c.on))
			s.Now = atHour(c.on)
		}
	}
}

func TestTheDayIsOpenForEarlyTicketsAndAnEveningDuty(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		at := func(hour, minute int) time.Time { return time.Date(2026, 11, 23, hour, minute, 0, 0, time.UTC) }
		today := calendar.DateOf(at(0, 0), time.UTC)
		for _, hasClosed := range []bool{false, true} {
			var s queue.State
			wantOpen := func(now time.Time, want bool) {
				t.Helper()
				if c := dayDuty(&s, now, time.UTC); c != nil {
					s.Apply(c, queue.At(now))
				}
				if s.Day.Open != want {
					t.Fatalf("open at %v: %v, want %v", now, s.Day.Open, want)
				}
			}
			s.Apply(queue.AdoptPlan{Plan: officetest.Plan(func(p *plan.Plan) {
				p.Rules.TicketsBefore, p.Hours.Week[time.Monday] = 30, calendar.Span{From: 8 * 60, To: 16 * 60}
			})}, queue.At(at(0, 0)))
			wantOpen(at(7, 9), false)
			wantOpen(at(7, 10), true)
			if hasClosed {
				wantOpen(at(17, 0), false)
			}
			s.Apply(queue.SaveEntry{Entry: plan.CalendarEntry{
				ID: "duty", What: plan.OnDuty, When: calendar.Between(today, today),
				Who: plan.Subjects{Services: []plan.ServiceID{"tax"}}, Hours: calendar.Span{From: 18 * 60, To: 20 * 60},
			}}, queue.At(at(17, 0)))
			wantOpen(at(17, 0), true)
			wantOpen(at(19, 0), true)
			wantOpen(at(21, 0), false)
			wantOpen(at(21, 1), false)
		}
	})
}
