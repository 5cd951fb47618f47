package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

func plain(text string) string { return strings.Join(strings.Fields(text), " ") }

func (s *town) wantLine(want string) {
	s.Helper()
	if got := plain(s.m.Board().CalendarNotice); got != want {
		s.Errorf("got the line %q, want %q", got, want)
	}
}

func TestNoticesTakeTurnsTodayFirst(t *testing.T) {
	s, p := newTown(t), townPlan()
	s.news()
	s.wantLine("")
	friday := s.m.today().AddDays(4)
	p.Revision++
	for _, i := range []int{1, 2} { // the second is another hall's
		p.Services[i].Exceptions = []plan.Exception{{From: friday, To: friday}}
	}
	s.do(queue.AdoptPlan{Plan: p}, queue.ChangeHours{Date: "2026-11-23", Opens: morning, Closes: morning.Add(150 * time.Minute)})
	s.wantLine("Dziś: czynne 9:30–12:00")
	s.pass(rotationPeriod)
	s.wantLine("Piątek, 27 listopada: Dowód – nieczynne")
	if got, want := plain(s.m.Board().TodaysNotice), "Dziś: czynne 9:30–12:00"; got != want {
		t.Errorf("got %q as today's line, want %q", got, want)
	}
	s.pass(rotationPeriod)
	s.wantLine("Dziś: czynne 9:30–12:00")
	s.tell(LanguageChosen{Lang: "en"})
	s.wantLine("Today: open 9:30–12:00")
}

func TestAClosureOfSeveralDaysIsANoticeAboutToday(t *testing.T) {
	s := newTown(t)
	s.enter(plan.CalendarEntry{What: plan.Closed, Who: oneService, When: calendar.Between(firstDay.AddDays(-4), firstDay.AddDays(3))})
	if b := s.m.Board(); b.TodaysNotice == "" || b.TodaysNotice != b.CalendarNotice {
		t.Errorf("got %q as today's line, want %q", b.TodaysNotice, b.CalendarNotice)
	}
}

func TestTheEndOfTicketsIsNoClosingTimeToThoseWhoWait(t *testing.T) {
	for _, after := range []time.Duration{0, time.Hour} {
		s := newTown(t)
		s.now = s.now.Add(after)
		s.issue("a1")
		s.do(queue.StopService{Service: "a1"}, queue.StopService{Service: "a2"})
		s.wantLine("")
	}
}

func TestTheLineRepeatsNoRow(t *testing.T) {
	for layout, want := range map[Layout]string{WholeHall: "", NextTen: "Dziś: Meldunki – nieczynne"} {
		s, today := newTown(t), calendar.DateOf(morning.Time(), warsaw)
		s.m.config.Layout = layout
		p := &s.state.Queue.Plan
		for _, d := range p.Desks {
			p.Absences = append(p.Absences, plan.Absence{Desk: d.ID, From: today, To: today})
			s.do(queue.LeaveDesk{Desk: d.ID})
		}
		s.wantLine(want)
	}
}
