package flow

import (
	"fmt"
	"strings"
	"testing"

	"okienko/apps/admin/flow/appointments"
	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// seenWith signs Anna in with one right in one department. Both appointments are in "civil", and need an interpreter.
func seenWith(t *testing.T, right plan.Right, in plan.DepartmentID) *guarded {
	g := withAppointments(t)
	g.s.Machines.Level = office.Level
	for i := range g.s.Bookings.Bookings {
		b := &g.s.Bookings.Bookings[i]
		b.Needs, b.Trouble = []queue.Need{queue.SignLanguage}, booking.MailRefused
	}
	p := &g.s.Queue.Plan
	p.Roles = []plan.Role{{ID: "own", Name: plan.Names{PL: "Własna"}, Rights: []plan.Right{right}}}
	p.People[0].Grants = []plan.Grant{{Role: "own", Departments: []plan.DepartmentID{in}}}
	g.m = New(g.m.cfg)
	g.tell(feed.Tick{Now: noon}, feed.Contact{Current: true}, ClientNamed{Client: "w"})
	g.s.People.SignedIn = nil
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.signInAs("anna", pins["anna"])
	return g
}

func (g *guarded) appointmentRows() []page.Row {
	table, _ := g.m.Page().Block(diary.GridID)
	return table.Rows
}

func (g *guarded) pageHas(text string) bool { return strings.Contains(fmt.Sprint(g.m.Page()), text) }

func TestEveryListShowsAsMuchAsThePersonSees(t *testing.T) {
	for name, c := range map[string]struct {
		right          plan.Right
		in             plan.DepartmentID
		listed, inFull bool
	}{
		"its clerk": {plan.Issue, "civil", true, true}, "who sets its hours": {plan.EditHours, "civil", true, false},
		"another department's clerk": {plan.Issue, "tax", false, false},
	} {
		g := seenWith(t, c.right, c.in)
		want := func(what string, got, want bool) {
			t.Helper()
			if got != want {
				t.Errorf("%s sees %s: got %t, want %t", name, what, got, want)
			}
		}
		all := g.s.Bookings.Bookings
		code := phrase.GroupDigits(all[0].Code)
		summary := fmt.Sprint(g.m.overview.Calendar().Summary(all, "anna", "pl"))
		want("the service before a stop", strings.Contains(summary, "Dowód"), c.listed)
		want("the code before a stop", strings.Contains(summary, code), c.inFull)
		var preview page.Page
		people := displaced.List{Calendar: g.m.overview.Calendar(), People: all, Lang: "pl"}
		new(displaced.Model).AddPreview(builder.New(&preview), &preview, people, "anna", g.m.env().Forbids, nil)
		want("the service before a new plan", strings.Contains(fmt.Sprint(preview), "Dowód"), c.listed)
		g.press(string(section.Appointments))
		want("the day", len(g.appointmentRows()) > 0, c.listed)
		want("the code", g.pageHas(phrase.Code(all[0].Code)), c.inFull)
		want("the code to copy", g.pageHas(code), c.inFull)
		want("the need", g.pageHas("ign language") || g.pageHas("Interpreter needed"), c.inFull)
		g.press(diary.CallsID)
		want("the unreached", len(g.appointmentRows()) > 0, c.listed)
		g.withdrawToday()
		want("the stranded", len(g.appointmentRows()) > 0, c.listed)
		want("a badge", g.m.appointments.Badge(g.m.env()) > 0, c.listed)
		want("a concern", len(g.m.bookingWarnings()) > 0, c.listed)
	}
}

func TestOnlyTheWholeCodeFindsAnotherDepartmentsAppointment(t *testing.T) {
	g := seenWith(t, plan.Issue, "tax")
	b := g.s.Bookings.Bookings[1]
	if _, found := g.m.appointments.CodeHit(b.Code[:5], g.m.env()); found {
		t.Error("five digits find the appointment")
	}
	g.press(findID)
	g.tell(page.Typed{ID: page.SearchID, Text: b.Code}, page.Picked{ID: page.SearchID})
	if rows := g.appointmentRows(); len(rows) != 1 || rows[0].ID != string(b.ID) || g.pageHas("ign language") {
		t.Errorf("got the rows %+v, want only that appointment, without its needs", rows)
	}
	g.press("move")
	g.shows("You may not manage these appointments.")
}

func TestAFloodIsNotEndedOverSuspectsThatThePersonDoesNotSee(t *testing.T) {
	for in, may := range map[plan.DepartmentID]bool{"civil": true, "tax": false} {
		g := seenWith(t, plan.Issue, in)
		b := &g.s.Bookings.Bookings[0]
		g.s.Bookings.Flood, b.Suspect, b.Made = g.now, true, g.now
		g.tell(feed.Update{State: g.s, Now: g.now})
		g.press(string(section.Appointments))
		g.press(appointments.FloodItem)
		if listed, refused := g.pageHas(string(b.ID)), g.pageHas("agenda.forbidden"); listed != may || refused == may {
			t.Errorf("in %s: the suspect is listed: %t, reopening is refused: %t; want %t and %t", in, listed, refused, may, !may)
		}
	}
}
