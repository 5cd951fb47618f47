package forecast

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// twoDepartments has desk a for service a, and desk b for service b.
func twoDepartments() plan.Plan {
	return plan.Plan{
		Departments: []plan.Department{{ID: "a"}, {ID: "b"}},
		Services:    []plan.Service{{ID: "a", Department: "a", Minutes: 10}, {ID: "b", Department: "b", Minutes: 10}},
		Desks: []plan.Desk{
			{ID: "a", Department: "a", Services: []plan.ServiceID{"a"}}, {ID: "b", Department: "b", Services: []plan.ServiceID{"b"}},
		},
	}
}

// minute counts from the opening of a played day, which closes at minute 100.
func minute(n int) queue.Moment { return queue.Moment(1_800_000_000_000 + minutes(n)) }

func TestAPlayedDay(t *testing.T) {
	const never = -1
	for _, c := range []struct {
		name   string
		change func(*plan.Plan, *Script)
		called []int // minutes, of three who come at 0, 1 and 2 for ten minutes each
		last   Fate
	}{
		{"one after another", func(*plan.Plan, *Script) {}, []int{0, 10, 20}, Served},
		{"priority goes first", func(_ *plan.Plan, s *Script) { s.Visitors[2].Class = queue.Preferential }, []int{0, 20, 10}, Served},
		{"a transfer keeps its place", func(_ *plan.Plan, s *Script) { s.Visitors[2].Reference = minute(-5) }, []int{0, 20, 10}, Served},
		{"help begins after its wait", func(p *plan.Plan, _ *Script) {
			p.Departments[1].Helps = []plan.Help{{Department: "a", After: 3}}
		}, []int{0, 4, 10}, Served},
		{"a desk steps in", func(_ *plan.Plan, s *Script) { s.Shifts[1].Also = []plan.ServiceID{"a"} }, []int{0, 1, 10}, Served},
		{"a late pause keeps its length", func(_ *plan.Plan, s *Script) {
			s.Shifts[0].From = minute(20)
			s.Shifts = append(s.Shifts, Shift{Desk: "a", From: minute(0), To: minute(5)})
		}, []int{0, 25, 35}, Served},
		{"nobody is called in the break", func(_ *plan.Plan, s *Script) {
			s.Day.Break = queue.Interval{From: minute(5), To: minute(30)}
		}, []int{0, 30, 40}, Served},
		{"the desk closes", func(_ *plan.Plan, s *Script) { s.Shifts[0].To = minute(15) }, []int{0, 10, never}, Unserved},
		{"the desk stays", func(_ *plan.Plan, s *Script) { s.Shifts[0].To, s.Shifts[0].Stays = minute(15), true }, []int{0, 10, 20}, Served},
		{"an idle desk is slow", func(_ *plan.Plan, s *Script) {
			s.Shifts[0].From, s.Answers = minute(-9), []time.Duration{3 * time.Minute}
		}, []int{3, 13, 23}, Served},
		{"an absent one is called again", func(_ *plan.Plan, s *Script) { s.Visitors[0].Absent = 1 }, []int{0, 1, 21}, Served},
		{"somebody never comes", func(_ *plan.Plan, s *Script) { s.Visitors[2].Absent = 9 }, []int{0, 10, 20}, Missed},
		{"somebody gives up", func(_ *plan.Plan, s *Script) { s.Visitors[2].Patience = 15 * time.Minute }, []int{0, 10, never}, GaveUp},
		{"the quota is used", func(p *plan.Plan, _ *Script) { p.Services[0].Quota = 2 }, []int{0, 10, never}, Refused},
		{"the door is closed", func(_ *plan.Plan, s *Script) { s.Day.Closes = minute(2) }, []int{0, 10, never}, Refused},
		{"there is no time left", func(_ *plan.Plan, s *Script) { s.Day.Closes, s.Cutoff = minute(22), true }, []int{0, 10, never}, Refused},
		{"a promise holds", func(_ *plan.Plan, s *Script) { s.Day.Closes, s.Visitors[2].Promised = minute(2), true }, []int{0, 10, 20}, Served},
		{"the service is unknown", func(_ *plan.Plan, s *Script) { s.Visitors[2].Service = "gone" }, []int{0, 10, never}, Refused},
	} {
		p := twoDepartments()
		s := Script{
			Day: queue.OpenDay{Opens: minute(0), Closes: minute(100)}, Gaps: []time.Duration{0}, Absences: []time.Duration{time.Minute},
			Shifts: []Shift{{Desk: "a", From: minute(0), To: minute(100)}, {Desk: "b", From: minute(0), To: minute(100)}},
		}

		for i := range 3 {
			s.Visitors = append(s.Visitors, Visitor{Service: "a", Arrives: minute(i), Takes: 10 * time.Minute})
		}

		c.change(&p, &s)
		outcomes := NewStage(&p, nil).Play(&s)
		called := []int{never, never, never}
		for i, o := range outcomes {
			if o.Called != 0 {
				called[i] = int(o.Called.Since(minute(0)).Minutes())
			}
		}

		if !slices.Equal(called, c.called) || outcomes[2].Fate != c.last {
			t.Errorf("%s: called at %v and the last one's fate is %d, want %v and %d", c.name, called, outcomes[2].Fate, c.called, c.last)
		}
	}
}

func TestTheSeedAloneDecidesAPlayedDay(t *testing.T) {
	p := twoDepartments()
	stage := NewStage(&p, nil)
	s := Script{Day: queue.OpenDay{Opens: minute(0), Closes: minute(100)}, Shifts: []Shift{{Desk: "a", From: minute(0), To: minute(100), Stays: true}}}
	for i := range 20 {
		s.Visitors = append(s.Visitors, Visitor{Service: "a", Arrives: minute(4 * i)})
	}

	first := stage.Play(&s)
	if !reflect.DeepEqual(first, stage.Play(&s)) {
		t.Error("the same script gave another day")
	}
	s.Chance++
	if reflect.DeepEqual(first, stage.Play(&s)) {
		t.Error("another seed gave the same day")
	}
}
