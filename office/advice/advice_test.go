package advice_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	. "okienko/office/advice"
	"okienko/office/forecast"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

var (
	openTwo  = forecast.Move{Desk: "d2", Department: "civil"}
	cashHelp = forecast.Move{Department: "cash", Helps: "civil"}
)

// run returns the state after the lines of an officetest script.
func run(t interface{ Fatal(...any) }, lines ...string) *queue.State {
	s := officetest.NewScript()
	if _, err := s.Run(strings.Join(append(lines, "time passes"), "\n")); err != nil {
		t.Fatal(err)
	}
	return &s.State.Queue
}

// come returns the script lines in which n people take a ticket for a service.
func come(n int, service string) string { return strings.Repeat("kiosk issues "+service+"\n", n) }

// crowd is a morning on which twelve have come for identity cards, and desk 1 has called the first.
func crowd(t *testing.T, before string, after ...string) *queue.State {
	return run(t, append([]string{"the office opens", before, "at 9:00", come(12, "id-card"), "desk 1 calls next"}, after...)...)
}

// markAll marks the other departments as able to help with identity cards.
func markAll(s *queue.State) *queue.State {
	s.Plan.Departments[1].CanHelp = []plan.DepartmentID{"civil"}
	s.Plan.Departments[2].CanHelp = []plan.DepartmentID{"civil"}
	return s
}

func choose(s *queue.State) Advisor { return Advisor{}.Choose(Options(s, s.Now), s.Now) }

func TestASecondDeskHalvesTheWait(t *testing.T) {
	s := crowd(t, "desk 2 is left")
	trial := ReadTrial(s, s.Now)(openTwo)
	a := choose(s).WithTrial(trial).Advice
	if a.Move != openTwo || a.Waiting != 11 || a.Minutes < 20 || a.Minutes%5 != 0 {
		t.Fatalf("got %+v, want desk 2 for 11 people, and a round saving", a)
	}
	if e := a.Effects[0]; e.Department != "civil" || e.Coming == 0 || e.With > e.Without*6/10 || e.With < e.Without*3/10 {
		t.Errorf("got %+v, want about half the wait", e)
	}
	if again := ReadTrial(s, s.Now)(openTwo); !reflect.DeepEqual(again, trial) {
		t.Errorf("got %+v from the same state, want %+v", again, trial)
	}
}

func TestNoDeskIsAdvisedWhileAPauseKeepsTheOpenOnesFromCalling(t *testing.T) {
	const pause = "desk 1 pauses id-card until 10:00"
	for name, c := range map[string]struct {
		story []string
		want  forecast.Move
	}{
		"nobody has been called since": {[]string{pause, "at 9:10"}, forecast.Move{}},
		"the clerk goes on calling":    {[]string{pause, "at 9:10", "desk 1 starts", "desk 1 finishes", "desk 1 calls next"}, openTwo},
		"the pause is over":            {[]string{pause, "at 10:01", "desk 1 starts"}, openTwo},
		"the clerk has left":           {[]string{pause, "desk 1 starts", "desk 1 finishes", "desk 1 takes a break"}, openTwo},
		"a supervisor ends tickets":    {[]string{"stop id-card until 10:00"}, openTwo},
	} {
		s := crowd(t, "desk 2 is left", c.story...)
		if got := choose(s).Advice.Move; got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func TestHowManyMustWait(t *testing.T) {
	taxHelp := forecast.Move{Department: "tax", Helps: "civil"}
	for _, c := range []struct {
		deskTwo string
		waiting int
		want    forecast.Move
	}{
		{"is left", 1, forecast.Move{}}, {"is left", 2, openTwo}, {"takes a break", 1, forecast.Move{}}, {"takes a break", 2, taxHelp},
	} {
		s := markAll(run(t, "the office opens", "at 9:00", "desk 2 "+c.deskTwo, come(1+c.waiting, "id-card"), "desk 1 calls next"))
		if got := choose(s).Advice.Move; got != c.want {
			t.Errorf("desk 2 %s and %d wait: got %+v, want %+v", c.deskTwo, c.waiting, got, c.want)
		}
	}
}

func TestWhichDesksAreAsked(t *testing.T) {
	for name, c := range map[string]struct {
		before string
		after  []string
		asked  bool
	}{
		"at other work":       {"desk 2 works without residents", nil, true},
		"on a break":          {"desk 2 takes a break", nil, false},
		"about to call":       {"", []string{"at 9:04"}, false},
		"idle":                {"", []string{"at 9:06"}, true},
		"serving":             {"", []string{"desk 2 calls next", "at 9:06"}, false},
		"for other services":  {"desk 2 is left\nadopt plan 2 where desk 2 serves only passport", nil, false},
		"asked":               {"desk 2 is left", []string{"desk 2 is asked to open"}, false},
		"has declined":        {"desk 2 is left", []string{"desk 2 is asked to open", "desk 2 declines the request", "at 9:29"}, false},
		"declined long since": {"desk 2 is left", []string{"desk 2 is asked to open", "desk 2 declines the request", "at 9:30"}, true},
	} {
		if a := choose(crowd(t, c.before, c.after...)).Advice; (a.Move == openTwo) != c.asked {
			t.Errorf("a desk that is %s: got %+v, want it asked: %v", name, a, c.asked)
		}
	}
}

// Whatever the queues and the desks, help comes only from a marked department, and never while a desk of one's own is empty.
func TestHelpIsMarkedAndComesAfterOwnDesks(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		lines := []string{"the office opens", "at 9:00"}
		for _, service := range []string{"id-card", "tax", "pay"} {
			lines = append(lines, come(rapid.IntRange(0, 3).Draw(t, service), service))
		}
		for desk := range 4 {
			if does := rapid.SampledFrom([]string{"", "", "is left", "takes a break"}).Draw(t, "desk"); does != "" {
				lines = append(lines, fmt.Sprint("desk ", desk+1, " ", does))
			}
		}
		s, marked := run(t, lines...), map[forecast.Move]bool{}
		for i, helper := range s.Plan.Departments {
			for _, helped := range s.Plan.Departments {
				if helper.ID != helped.ID && rapid.Bool().Draw(t, "marked") {
					s.Plan.Departments[i].CanHelp = append(s.Plan.Departments[i].CanHelp, helped.ID)
					marked[forecast.Move{Department: helper.ID, Helps: helped.ID}] = true
				}
			}
		}
		a := choose(s).Advice
		if a.Helps != "" && !marked[a.Move] {
			t.Fatalf("got %+v, want one of %v", a.Move, marked)
		}
		for i, d := range s.Desks {
			if !d.Taken() && s.Plan.Desks[i].Department == a.Helps {
				t.Fatalf("got %+v, want the empty desk %s first", a.Move, d.ID)
			}
		}
	})
}

// A desk that is not advised, because the queue is too short for it or its advice has just gone, still comes first.
func TestHelpNeverPassesADeskThatCouldBeAsked(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		var a Advisor
		for minute := range 30 {
			var options []Option
			if waiting := rapid.IntRange(0, 8).Draw(t, "waiting"); waiting >= 3 {
				options = []Option{{Move: openTwo, Waiting: waiting, Open: 3}, {Move: cashHelp, Waiting: waiting, Open: 3}}
			}
			a = a.Choose(options, queue.Moment(0).Add(time.Duration(60+minute)*time.Minute))
			if a.Advice.Move == cashHelp {
				t.Fatalf("got %+v, want desk 2 or nothing", a.Advice)
			}
		}
	})
}

func TestWhoCannotHelpIsNotAsked(t *testing.T) {
	for name, c := range map[string]struct {
		before string
		after  []string
		asked  bool
	}{
		"is free":              {"", nil, true},
		"has a crowd":          {"", []string{come(2, "pay")}, false},
		"has nobody at a desk": {"desk 4 is left", nil, false},
		"will help by itself":  {"adopt plan 2 where cash helps civil after 20 min", nil, true},
		"helps by itself":      {"adopt plan 2 where cash helps civil after 20 min", []string{"at 9:21", "desk 4 calls next"}, false},
	} {
		s := markAll(crowd(t, "desk 2 takes a break\ndesk 3 is left\n"+c.before, c.after...))
		if a := choose(s).Advice; (a.Move == cashHelp) != c.asked {
			t.Errorf("a department that %s: got %+v, want it asked: %v", name, a, c.asked)
		}
	}
}

func TestAClerkWhoMayNotServeTheQueueIsNoHelp(t *testing.T) {
	s := markAll(crowd(t, "desk 2 takes a break\ndesk 3 is left"))
	d, _ := s.Desk("d4")
	s.Plan.People = []plan.Person{{ID: plan.PersonID(d.Who()), Serves: []plan.ServiceID{"pay"}}}
	if a := choose(s).Advice; a.Given() {
		t.Errorf("got %+v, want no advice", a)
	}
}

func TestHelpCountsWhatTheHelpersOwnPeopleLose(t *testing.T) {
	s := crowd(t, "desk 3 is left\ndesk 2 takes a break", come(3, "pay"), "desk 4 calls next")
	trial := ReadTrial(s, s.Now)(cashHelp)
	if i := slices.IndexFunc(trial.Effects, Loses); i < 0 || trial.Effects[i].Department != "cash" || trial.Effects[i].Coming == 0 {
		t.Fatalf("got %+v, want a loss for those who come to pay", trial)
	}
}

// However the queues waver, new advice comes at most once in Steady, and what has gone stays away.
func TestAdviceDoesNotFlicker(t *testing.T) {
	moves := []forecast.Move{openTwo, cashHelp, {Desk: "d3", Department: "tax"}}
	property.Check(t, func(t *rapid.T) {
		var a Advisor
		at := queue.Moment(0).Add(time.Hour)
		changed := queue.Moment(0)
		gone := map[forecast.Move]queue.Moment{}
		for range 60 {
			at = at.Add(time.Duration(rapid.IntRange(1, 90).Draw(t, "seconds")) * time.Second)
			var options []Option
			for _, m := range moves {
				if waiting := rapid.IntRange(0, 9).Draw(t, "waiting"); waiting > 0 {
					options = append(options, Option{Move: m, Waiting: waiting, Open: 1, Longest: time.Duration(waiting) * time.Minute})
				}
			}
			before := a.Advice
			a = a.Choose(options, at)
			if a.Advice.Move == before.Move {
				continue
			}
			if a.Advice.Given() && at.Since(changed) < Steady {
				t.Fatalf("got %+v after %v, want at least %v", a.Advice, at.Since(changed), Steady)
			}
			if left, was := gone[a.Advice.Move]; was && a.Advice.Given() && at.Since(left) < Rests {
				t.Fatalf("got %+v back after %v, want at least %v", a.Advice, at.Since(left), Rests)
			}
			changed = at
			gone[before.Move] = at
		}
	})
}

// A queue that wavers about the threshold or about a rival, and a saving that wavers a little, are said once.
func TestSmallWaveringChangesNothing(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		var a Advisor
		about := time.Duration(rapid.IntRange(5, 60).Draw(t, "about")) * time.Minute
		for step := range 60 {
			var options []Option
			for _, m := range []forecast.Move{openTwo, {Desk: "d3", Department: "tax"}} {
				waiting := rapid.IntRange(3, 5).Draw(t, "waiting")
				options = append(options, Option{Move: m, Waiting: waiting, Open: 2, Longest: time.Duration(waiting) * time.Minute})
			}
			before := a.Advice
			a = a.Choose(options, queue.Moment(0).Add(time.Duration(60+step)*time.Minute))
			saves := about + time.Duration(rapid.IntRange(-20, 20).Draw(t, "noise"))*time.Second
			a = a.WithTrial(forecast.Trial{Move: a.Advice.Move, Effects: []forecast.Effect{{Department: a.Advice.Department, Without: saves}}})
			if before.Given() && (a.Advice.Move != before.Move || a.Advice.Minutes != before.Minutes) {
				t.Fatalf("got %+v, want %+v still", a.Advice, before)
			}
		}
	})
}

func TestImpossibleAdviceGoesAtOnce(t *testing.T) {
	s := markAll(crowd(t, "desk 2 is left"))
	a := choose(s)
	s.Apply(queue.AskDesk{Desk: "d2"}, s.Now)
	if after := a.Choose(Options(s, s.Now), s.Now); !a.Advice.Given() || after.Advice.Given() {
		t.Errorf("got %+v and then %+v, want advice and then none", a.Advice, after.Advice)
	}
}

func TestDecliningADeskBringsHelpAndDecliningThatBringsSilence(t *testing.T) {
	s := markAll(crowd(t, "desk 2 is left"))
	a, at := choose(s), s.Now
	for _, want := range []forecast.Move{{Department: "tax", Helps: "civil"}, {}} {
		a = a.Decline(at)
		at = at.Add(Steady)
		a = a.Choose(Options(s, s.Now), at)
		if a.Advice.Move != want {
			t.Errorf("got %+v, want %+v", a.Advice.Move, want)
		}
	}
}
