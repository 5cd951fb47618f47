package player_test

import (
	"bytes"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestAScreenKeepsItsUnitsClosureAndNoAbsence(t *testing.T) {
	r, today := newRig(t, signage.ContentAlone), calendar.DateOf(monday.Time(), time.UTC)
	p, when := &r.state.Queue.Plan, calendar.Between(today, today)
	p.Units, p.Absences = []plan.Unit{{ID: "gok", Name: plan.Names{PL: "GOK"}}}, []plan.Absence{{Desk: "secret", From: today, To: today}}
	p.Calendar = []plan.CalendarEntry{
		{ID: "closed", What: plan.Closed, Who: plan.Subjects{Units: []plan.UnitID{"gok"}}, When: when},
		{ID: "leave", What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"secret"}}, When: when},
	}
	r.news()
	r.shows("nothing")
	r.set(func(s *signage.Settings) { s.Unit = "gok" })
	r.shows("Nieczynne: GOK")
	r.connect(false)
	r.start()
	r.shows("Nieczynne: GOK")
	if bytes.Contains(r.stock, []byte("secret")) {
		t.Errorf("its disk has an absence: %s", r.stock)
	}
	p.Calendar = nil
	r.connect(true)
	r.shows("nothing")
}
