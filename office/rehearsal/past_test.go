package rehearsal

import (
	"strings"
	"testing"
	"time"

	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/stats"
)

func TestForgettingAndTimeAtHomeTeachNothing(t *testing.T) {
	s := officetest.NewScript()
	lines := "the office opens;at 9:00;kiosk issues tax;desk 3 calls next;at 9:40;time passes;at 10:20;desk 3 finishes;" + // a visit left open
		"kiosk issues tax;desk 3 calls next;at 10:50;desk 3 starts;at 10:51;desk 3 finishes;" + // a call left open
		"kiosk issues tax;at 10:54;B003 gives up at phone;at 13:00;desk 3 lets B003 wait again last;" +
		"at 13:03;desk 3 calls next;at 13:10;desk 3 finishes;close the day"
	if _, err := s.Run(strings.ReplaceAll(lines, ";", "\n")); err != nil {
		t.Fatal(err)
	}
	past := &pastDay{holds: map[plan.DeskID][]hold{}}
	for _, ticket := range history.Of(s.State.Queue.Today()).Tickets {
		past.addLeg(&ticket, stats.Courses(&ticket)[0], -1)
	}
	var h clerkHabits
	h.learn([]*pastDay{past})
	for i, wait := range []time.Duration{0, 0, 6 * time.Minute} {
		v := &past.visits[i]
		if takes := h.unhurriedLength(v, 0, 0); takes != 7*time.Minute || v.actual.Wait != wait {
			t.Errorf("visit %d: got %v after %v, want seven minutes after %v", i, takes, v.actual.Wait, wait)
		}
	}
}

func TestAFamilyThatCameEarly(t *testing.T) {
	s := officetest.NewScript()
	lines := "the office opens;identity cards can be booked;ola books 12:00 today for 4;at 9:00;ola checks in;" +
		"at 10:00;desk 1 calls next;desk 1 reports absent;at 12:05;desk 1 calls next;at 12:45;desk 1 finishes;close the day"
	if _, err := s.Run(strings.ReplaceAll(lines, ";", "\n")); err != nil {
		t.Fatal(err)
	}

	day := history.Of(s.State.Queue.Today())
	past := &pastDay{holds: map[plan.DeskID][]hold{}}
	past.addLeg(&day.Tickets[0], stats.Courses(&day.Tickets[0])[0], -1)

	var su setup
	su.Present = &s.State.Queue.Plan
	su.habits.seen = map[plan.DeskID]*observedDelays{}
	past.findShifts(&day, &su)
	if len(past.shifts["d2"]) != 1 {
		t.Errorf("got the shifts %+v, want a clerk who was never away", past.shifts["d2"])
	}

	su.habits.learn([]*pastDay{past})
	v := &past.visits[0]
	if each := su.habits.lengths["id-card"][0]; each != 10*time.Minute || v.Takes != 4*each || v.Absent != 0 || v.actual.Wait != 5*time.Minute {
		t.Errorf("got %v each and %+v, want four times ten minutes after a wait of five", each, v)
	}
}
