package rehearsal

import (
	"strings"
	"testing"
	"time"

	"okienko/office/figures"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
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
		past.addLeg(&ticket, figures.Courses(&ticket)[0], -1)
	}
	var h habits
	h.learn([]*pastDay{past})
	for i, wait := range []time.Duration{0, 0, 6 * time.Minute} {
		v := &past.visits[i]
		if takes := h.unhurriedLength(v, 0, 0); takes != 7*time.Minute || v.actual.Wait != wait {
			t.Errorf("visit %d: got %v after %v, want seven minutes after %v", i, takes, v.actual.Wait, wait)
		}
	}
}
