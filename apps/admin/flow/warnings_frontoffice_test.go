package flow

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
)

// withFrontOffice returns the manager's window in an office whose front office is Anna's department.
func withFrontOffice(t *testing.T) *guarded {
	g := withAppointments(t)
	g.replan(func(p *plan.Plan) { p.FrontOffice = "civil" })
	return g
}

func (g *guarded) frontOfficeQuestions() []section.Warning {
	g.tell(feed.Update{State: g.s, Now: g.now})
	return slices.DeleteFunc(g.m.warnings(), func(w section.Warning) bool { return w.Notice.Kind != machines.FrontOfficeLimited })
}

func TestTheManagerIsAskedOnceWhetherTheFrontOfficeBooksEverywhere(t *testing.T) {
	for _, agrees := range []bool{true, false} {
		g := withFrontOffice(t)
		asked := g.frontOfficeQuestions()
		if len(asked) != 1 || !strings.Contains(i18n.Localize("en", asked[0].Detail), ": Anna.") {
			t.Fatalf("got %+v, want one question about Anna", asked)
		}

		g.press(string(section.Attention))
		if agrees {
			g.does(asked[0].Cause + ":0")
		} else {
			g.does(asked[0].Cause + ":acknowledge")
		}

		p := &g.s.Queue.Plan
		if len(g.frontOfficeQuestions()) > 0 || p.MayBook("anna", "tax") != agrees || p.MayBook("jan", "civil") {
			t.Errorf("agrees %t: got %+v, want her answer applied to Anna alone, and no further question", agrees, p.People)
		}
	}
}

func TestNobodyIsAskedAboutTheFrontOfficeNeedlessly(t *testing.T) {
	for name, change := range map[string]func(*guarded){
		"no appointments":  func(g *guarded) { g.s.Queue.Plan.Appointments = nil },
		"no PINs":          func(g *guarded) { g.s.People.PINs = nil },
		"no front office":  func(g *guarded) { g.s.Queue.Plan.FrontOffice = "" },
		"during the trial": func(g *guarded) { g.s.Machines.Level = feature.FrontOfficeQuestion - 1 },
		"she has left":     func(g *guarded) { g.s.Queue.Plan.People[0].LastDay = g.s.Bookings.Zone.Date(noon).AddDays(-1) },
		"she supervises everything": func(g *guarded) {
			anna := &g.s.Queue.Plan.People[0]
			anna.Grants = append(slices.Clone(anna.Grants), plan.Grant{Role: plan.Supervisor})
		},
	} {
		g := withFrontOffice(t)
		g.s.Queue.Plan.People = slices.Clone(g.s.Queue.Plan.People)
		g.s.Queue.Plan.Revision++
		change(g)
		if asked := g.frontOfficeQuestions(); len(asked) > 0 {
			t.Errorf("%s: got %+v, want no question", name, asked)
		}
	}
}

func TestTheFirstPINsLetTheFrontOfficeBookEverywhere(t *testing.T) {
	g := withoutPINs(t, func(g *guarded) { g.s.Queue.Plan.FrontOffice = "tax" })
	g.shows("Basia – Clerk: Podatki + appointments in all departments")
	g.press("colleague:+Basia")
	g.typesFirstPIN()
	g.does(nextID)

	if p := &g.s.Queue.Plan; !p.MayBook("basia", "civil") {
		t.Errorf("got %+v, want Basia to book in another department", p.People)
	}
}
