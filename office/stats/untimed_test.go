package stats_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/office/erasure"
	"okienko/office/history"
	"okienko/office/stats"
)

// closedDay plays lines, which are separated by semicolons, from nine o'clock, and closes the day.
func closedDay(t *testing.T, lines string) history.Day {
	t.Helper()
	return history.Of(runScenario(t, strings.Split("at 9:00;"+lines+";close the day", ";")...).State.Queue.Today())
}

func reportOf(d history.Day, by stats.By) stats.Report {
	return folded(stats.Query{From: d.Date, To: d.Date, By: by}, []stats.Summary{stats.Summarize(d, time.UTC, 0)})
}

// No pause lasts an hour, which the rules would flag as a jump of the clock.
const (
	called   = "kiosk issues tax;at 9:10;desk 3 calls next;"
	leftOpen = called + "at 10:00;kiosk issues tax;at 10:30;desk 3 finishes;desk 3 calls next;at 10:35;desk 3 finishes"
)

func TestWhatIsTimed(t *testing.T) {
	// Means and sums in minutes; -1 is no measurement.
	type times struct{ untimed, wait, way, serving, stay, busy, idle int }
	mean := func(s stats.Spread) int {
		if s.Count == 0 {
			return -1
		}
		return s.Mean / 60
	}
	for name, c := range map[string]struct {
		lines string
		want  times
	}{
		"a visit left open": {leftOpen, times{1, 20, -1, 5, 35, 5, 10}},
		"open at the close": {called + "desk 3 starts;at 9:15", times{1, 10, -1, -1, -1, 0, 10}},
		"a late start":      {called + "at 10:00;desk 3 starts;desk 3 finishes", times{1, 10, -1, -1, -1, 0, 10}},
		"a late absence":    {called + "at 10:00;desk 3 reports absent", times{1, 10, -1, -1, -1, 0, 10}},
		"a cleared number":  {called + "desk 3 starts;desk 3 finishes", times{1, 10, -1, -1, -1, 0, 10}},
		"a long true visit": {called + "at 9:40;time passes;at 10:10;desk 3 finishes", times{0, 10, -1, 60, 70, 60, 10}},
		"a slow walk":       {called + "at 9:18;desk 3 starts;at 9:20;desk 3 finishes", times{0, 10, 8, 2, 20, 10, 10}},
		"at the desk":       {"kiosk issues tax;at 9:10;desk 3 serves B001 now;at 9:15;desk 3 finishes", times{0, 10, -1, 5, 15, 5, 10}},
		"without a ticket":  {"desk 3 serves tax without a ticket;at 9:05;desk 3 finishes", times{0, -1, -1, 5, 5, 5, 0}},
		"back from home": {
			"kiosk issues tax;at 9:05;B001 gives up at phone;at 13:00;desk 3 lets B001 wait again last;at 13:02;desk 3 calls next;at 13:10;desk 3 finishes",
			times{0, 7, -1, 8, 15, 8, 7},
		},
		"kept overnight": {overnight, times{0, 5, -1, 10, 15, 10, 5}},
	} {
		day := closedDay(t, c.lines)
		for _, d := range []history.Day{day, erasure.Erase(day, history.Names, time.UTC)} {
			f := row(t, reportOf(d, stats.ByDepartment), "tax")
			got := times{f.Flagged, mean(f.Wait), mean(f.Way), mean(f.Serving), mean(f.Stay), f.Desks.Busy / 60, f.Desks.Idle / 60}
			if got != c.want {
				t.Errorf("%s, erased %d: got %+v, want %+v", name, d.Erased, got, c.want)
			}
		}
	}
}

const overnight = "adopt plan 2 with overnight tax;at 15:00;kiosk issues tax;at 16:00;close the day;at 8:00 on day 2;day 2 opens;" +
	"desk 3 taken by Ewa;at 8:05 on day 2;desk 3 calls next;at 8:15 on day 2;desk 3 finishes"

func TestACallWithoutAConnectionHasNoWait(t *testing.T) {
	day := closedDay(t, "m1 leases numbers;at 9:30;m1 gave A950 for id-card at 9:10 held by m2;m2 called A950 at 9:15 to desk 2, who came")
	if all := reportOf(day, stats.ByNothing).All; all.Flagged != 1 || all.Wait.Count != 0 {
		t.Errorf("got %+v, want one visit without any times", all)
	}
}

func TestNobodyQueuesAtNight(t *testing.T) {
	if got := reportOf(closedDay(t, overnight), stats.ByNothing).Queue; len(got) != 1 || got[0].Minute != 8*60 {
		t.Errorf("got the queue %+v, want one only from 8:00", got)
	}
}

func TestAnUnmarkedVisitInProgressIsNoForgottenCall(t *testing.T) {
	s := runScenario(t, "at 9:00", "kiosk issues tax", "desk 3 calls next", "at 9:25", "time passes")
	if all := asked(s, stats.ByNothing, "").All; all.Flagged != 0 || all.Desks.Busy != 25*60 {
		t.Errorf("got %+v, want a desk that has been busy for 25 minutes", all)
	}
}

func TestForgettingIsNotHeldAgainstTheClerk(t *testing.T) {
	r := reportOf(closedDay(t, leftOpen), stats.ByClerk)
	if her, other := row(t, r, "Ewa"), row(t, r, "Anna"); her.Flagged != 0 || her.Served != 2 || her.Desks.Present != other.Desks.Present || r.All.Flagged != 1 {
		t.Errorf("got %+v and %d untimed in all, want her full hours, two visits, and the untimed one under no name", her, r.All.Flagged)
	}
}

// Members of every release must store the same sums in an erased day.
func TestStoredDeskHoursStillCountAVisitLeftOpen(t *testing.T) {
	var got string
	for _, h := range stats.DeskHours(closedDay(t, leftOpen), time.UTC) {
		if h.Desk == "d3" {
			got += fmt.Sprint(h)
		}
	}
	if want := "{d3 8 0 0 0 3600}{d3 9 0 3000 600 0}{d3 10 0 2100 0 0}"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
