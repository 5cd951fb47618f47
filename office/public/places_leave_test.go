package public_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// coveredLeave returns an office whose clerk in room 2 has leave, in days from today. Room 31 upstairs may help.
func coveredLeave(from, to int) *queue.State {
	today := calendar.Date{Year: 2026, Month: time.November, Day: 23}
	s := &queue.State{Day: queue.Day{Date: today.String()}, Plan: plan.Plan{
		Sites: []plan.Site{{ID: "main", Address: "Rynek 1"}, {ID: "annex", Address: "Polna 5"}},
		Departments: []plan.Department{
			{ID: "tax", Site: "main", Room: "2", Floor: plan.Names{PL: "parter"}},
			{ID: "land", Site: "main", Room: "31", Floor: plan.Names{PL: "II piętro"}, Helps: []plan.Help{{Department: "tax"}}},
		},
		Services: []plan.Service{{ID: "tax", Department: "tax"}},
		Desks:    []plan.Desk{{ID: "own", Department: "tax", Services: []plan.ServiceID{"tax"}}, {ID: "cover", Department: "land"}},
		Absences: []plan.Absence{{Desk: "own", From: today.AddDays(from), To: today.AddDays(to)}},
	}}
	s.Index()
	return s
}

func roomsAndAddresses(places []public.Place) string {
	var all []string
	for _, p := range places {
		all = slices.Concat(all, p.Rooms, strings.Fields(p.Address))
	}
	return strings.Join(all, " ")
}

func TestRoomsAndStairsFollowLeave(t *testing.T) {
	inAnnex, uncovered := coveredLeave(0, 0), coveredLeave(0, 0)
	inAnnex.Plan.Departments[1].Site, inAnnex.Plan.Desks[1].Services = "annex", []plan.ServiceID{"tax"}
	uncovered.Plan.Departments[1].Helps = nil
	for name, c := range map[string]struct {
		state *queue.State
		rooms string
		stays bool
	}{
		"past":                {coveredLeave(-9, -1), "2", false},
		"present":             {coveredLeave(-1, 1), "31", true},
		"coming":              {coveredLeave(1, 9), "2", false},
		"in another building": {inAnnex, "31 Polna 5", false},
		"without cover":       {uncovered, "2", false},
	} {
		rooms := roomsAndAddresses(public.PlacesNow(c.state, c.state.Plan.Services[0]))
		stays := public.StaysNow(c.state, queue.Ticket{Service: "tax", Needs: []queue.Need{queue.GroundFloor}})
		if rooms != c.rooms || stays != c.stays {
			t.Errorf("%s: got %q and the clerk comes: %t, want %q and %t", name, rooms, stays, c.rooms, c.stays)
		}
	}
}

func TestACallSaysTheWayIfThePaperMayNameAnotherRoom(t *testing.T) {
	cutShort := coveredLeave(-9, -1)
	cutShort.Previous = coveredLeave(-9, 9).Plan
	for name, c := range map[string]struct {
		state  *queue.State
		desk   plan.DeskID
		nights int
		want   bool
	}{
		"after leave":                 {coveredLeave(-9, -1), "own", 0, false},
		"before leave":                {coveredLeave(1, 9), "own", 0, false},
		"she has gone home ill":       {coveredLeave(0, 9), "cover", 0, true},
		"she has come in spite of it": {coveredLeave(0, 9), "own", 0, true},
		"her leave was cut short":     {cutShort, "own", 0, true},
		"yesterday's paper":           {coveredLeave(-9, -1), "own", 1, true},
	} {
		if got := public.CallNow(c.state, queue.Ticket{Service: "tax", Nights: c.nights}, c.desk).Elsewhere; got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}

func TestNobodyIsSentToAskInALockedRoom(t *testing.T) {
	for want, s := range map[string]*queue.State{"2": coveredLeave(1, 9), "4": coveredLeave(0, 9)} {
		p := &s.Plan
		p.Desks = append(p.Desks, plan.Desk{ID: "next door", Department: "tax", Room: "4"})
		if got := roomsAndAddresses(public.PlacesOfDepartmentOn(p, s.Planned(), p.Departments[0])); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAStandInForAServiceWithoutADeskIsNamed(t *testing.T) {
	s := coveredLeave(1, 1)
	s.Plan.Desks[0].Services, s.Plan.Departments[1].Helps = nil, nil
	s.Desks, s.Overflows = []queue.Desk{{ID: s.Plan.Desks[1].ID, Clerk: "Anna"}}, []queue.Overflow{{Department: "land", Helps: "tax"}}
	s.Index()
	if got := public.PlacesNow(s, s.Plan.Services[0]); len(got) != 1 || !slices.Equal(got[0].Rooms, []string{"31"}) {
		t.Errorf("got %+v, want room 31", got)
	}
}
