package flow

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/calendartext"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// editingPerson returns Zofia's window with the form of a person.
func editingPerson(t *testing.T, id plan.PersonID) *guarded {
	g := guard(t)
	g.s.Queue.Plan.Revision++
	g.s.Queue.Plan.Hours.Week[time.Monday] = calendar.Span{From: 8 * 60, To: 16 * 60} // the forms insist on hours
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.signInAs("zofia", pins["zofia"])
	g.press(string(section.People))
	g.tell(page.Picked{ID: g.m.Page().Left[0].ID, Row: string(id)})
	g.press("more")
	return g
}

const (
	annasLastDayID  = "people[0].last_day"
	zofiasLastDayID = "people[3].last_day"
)

func TestALastDayIsTypedReviewedAndApplied(t *testing.T) {
	for typed, want := range map[string]string{"31 marca": "31.03.2027", "31.12": "31.12.2026", "31.12.2027": "31.12.2027"} {
		g := editingPerson(t, "anna")
		g.write(annasLastDayID, typed)
		g.shows("Clerk, until " + want)

		g.does("changes")
		g.shows("Last working day")
		g.shows(want)
		g.does("apply")
		if got := calendartext.FormatDate(g.s.Queue.Plan.People[0].LastDay); got != want {
			t.Errorf("%s: her last day is %s, want %s:\n%s", typed, got, want, g.all())
		}
	}
}

func TestAManagersLastDayLocksNobodyOut(t *testing.T) {
	for name, c := range map[string]struct {
		hasDeputy, hasDeputyPIN bool
		typed, want             string
	}{
		"the only manager":       {false, false, "31.03.2027", "First make somebody who stays a manager"},
		"a deputy without a PIN": {true, false, "31.03.2027", "First give a PIN to another manager who stays"},
		"her own day is over":    {true, true, "31.12.2026", "Only another manager can do that"},
	} {
		t.Run(name, func(t *testing.T) {
			g := editingPerson(t, "zofia")
			if c.hasDeputyPIN {
				g.give(officetest.SetPIN("ewa", g.s.People.Pepper.ID, pins["ewa"]))
			}
			if c.hasDeputy {
				p := edit.Clone(g.s.Queue.Plan)
				p.Revision++
				p.People[2].Grants = []plan.Grant{{Role: plan.Manager}}
				g.apply(office.Envelope{Origin: "a", Client: "w", Command: queue.AdoptPlan{Plan: p}})
				g.tell(feed.Update{State: g.s, Now: g.now})
			}

			g.write(zofiasLastDayID, c.typed)
			g.does("changes")
			if c.hasDeputyPIN {
				g.does("apply")
			}
			g.shows(c.want)
			if day := g.s.Queue.Plan.People[3].LastDay; !day.IsZero() {
				t.Errorf("her last day is %v, want none", day)
			}
		})
	}
}
