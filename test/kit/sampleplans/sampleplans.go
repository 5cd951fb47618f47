// Package sampleplans provides plans for rendering every screen: those that the set-up guide creates,
// and the smallest and wordiest that the rules accept.
package sampleplans

import (
	"strconv"
	"strings"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// All returns the plans by name.
func All() map[string]plan.Plan {
	all := map[string]plan.Plan{"least": Minimal(), "no desks": withoutDesks(Minimal()), "long names": withLongNames(Minimal())}
	for kind := range kinds() {
		p := guided(kind)
		all["guide "+strconv.Itoa(kind)] = p
		all["guide "+strconv.Itoa(kind)+" with rooms"] = withRooms(p)
	}
	return all
}

// Minimal returns a minimal plan: one of each required item, with one-letter names in Polish only.
func Minimal() plan.Plan {
	one := plan.Names{PL: "Ż"}
	p := plan.Plan{
		Revision: 1, Name: one, Zone: "Europe/Warsaw", StatusAddress: plan.PageToCome,
		Sites:       []plan.Site{{ID: "s", Name: one}},
		Departments: []plan.Department{{ID: "d", Site: "s", Name: one}},
		Series:      []plan.Series{{Letters: "A", First: 1, Last: 1}},
		Services:    []plan.Service{{ID: "m", Department: "d", Name: one, Series: "A", Minutes: 1}},
		Halls:       []plan.Hall{{ID: "h", Site: "s", Name: one}},
		Desks:       []plan.Desk{{ID: "p", Number: 1, Department: "d", Halls: []plan.HallID{"h"}, Services: []plan.ServiceID{"m"}}},
		Menu:        []plan.MenuItem{{Service: "m"}},
	}
	p.Hours.Week[time.Monday] = calendar.Span{From: 8 * 60, To: 16 * 60}
	return p
}

func withoutDesks(p plan.Plan) plan.Plan {
	p.Desks = nil
	return p
}

// withLongNames gives everything a name of forty words.
func withLongNames(p plan.Plan) plan.Plan {
	long := plan.Names{PL: strings.TrimSpace(strings.Repeat("Gospodarowanie ", 40))}
	p.Name, p.Sites[0].Name, p.Departments[0].Name, p.Services[0].Name, p.Halls[0].Name = long, long, long, long, long
	p.Services[0].Bring = []plan.Names{long}
	p.Desks[0].Room, p.Desks[0].Floor = long.PL, long
	p.Kiosks = []plan.Kiosk{{ID: "k", Site: "s", Name: long}}
	return p
}

func withRooms(p plan.Plan) plan.Plan {
	p = edit.Clone(p)
	for i := range p.Desks {
		p.Desks[i].Room = strconv.Itoa(i + 1)
	}
	return p
}

var polishWindow = section.Env{Lang: "pl"}

// newGuide returns the guide on its first page, in an empty office.
func newGuide() setup.Model {
	m := setup.New(setup.Config{Office: "Urząd Gminy"})
	m, _ = setup.Update(m, feed.Update{State: office.New()}, polishWindow)
	return m
}

// kinds counts the kinds of office that the guide offers.
func kinds() int {
	b, _ := newGuide().Page(polishWindow).Block("kind")
	return len(b.Options)
}

// guided returns the plan that the set-up guide creates for a kind of office, by its index, if every default is
// accepted. An office from scratch gets one department.
func guided(kind int) plan.Plan {
	m := newGuide()
	m, _ = setup.Update(m, page.Chose{ID: "kind", Option: kind}, polishWindow)

	const maxPages = 10
	for range maxPages {
		if _, asks := m.Page(polishWindow).Block("first_service.pl"); asks {
			m, _ = setup.Update(m, page.Typed{ID: "name.pl", Text: "Obsługa"}, polishWindow)
			m, _ = setup.Update(m, page.Typed{ID: "first_service.pl", Text: "Sprawa"}, polishWindow)
		}

		next, intents := setup.Update(m, page.Pressed{ID: "next"}, polishWindow)
		for _, i := range intents {
			if send, ok := i.(feed.Send); ok {
				return send.Command.(queue.AdoptPlan).Plan
			}
		}
		m = next
	}
	panic("the guide has no end")
}
