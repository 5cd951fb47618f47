package dailytasks

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// generatePlan returns the plan of an office that is open on weekdays from 8:00 to 16:00. Its first
// person is the manager, and the others are clerks.
func generatePlan(k kind, random *rand.Rand) plan.Plan {
	p := plan.Plan{
		Revision:      1,
		Name:          plan.Names{PL: "Urząd Gminy Próbna"},
		Zone:          warsaw.String(),
		StatusAddress: "https://queue.example.org/t/",
		Hours:         calendar.Calendar{Week: weekdays(8, 16)},
		Sites:         []plan.Site{{ID: "house", Name: plan.Names{PL: "Ratusz"}}},
		Halls:         []plan.Hall{{ID: "ground", Site: "house", Name: plan.Names{PL: "Parter"}}},
		Privacy:       plan.Privacy{Surnames: true},
	}
	for n := range 3 * int(k.size) {
		p.Units = append(p.Units, plan.Unit{ID: plan.UnitID(fmt.Sprint("unit-", n)), Name: numbered("Jednostka", n)})
	}

	// A team is two desks and three services.
	for left := usualStaff / 2 * int(k.size); left > 0; {
		teams := 2
		switch k.shape {
		case uneven:
			teams = min(left, 2+random.IntN(5))
		case pooled:
			teams = left
		case scattered:
			teams = 1
		}
		left -= teams
		addDepartment(&p, 2*teams, teams*2*usualServices/usualStaff, k.shape, random)
	}
	p.People[0].Grants = []plan.Grant{{Role: plan.Manager}}
	p.Menu = menuOf(p.Services)

	if k.shape == full {
		p.Appointments[0].Horizon = plan.MaxHorizon
	}
	for n := 0; k.shape == uneven && n < 10*int(k.size); n++ {
		first := today.AddDays(1 + random.IntN(60))
		p.Calendar = append(p.Calendar, plan.CalendarEntry{
			ID:   plan.EntryID(fmt.Sprint("leave-", n)),
			What: plan.Away,
			Who:  plan.Subjects{Desks: []plan.DeskID{pick(random, p.Desks).ID}},
			When: calendar.Between(first, first.AddDays(random.IntN(10))),
		})
	}
	return p
}

// addDepartment adds a department with its services, desks, clerks and offers. Every desk serves
// all of the department's services.
func addDepartment(p *plan.Plan, desks, services int, shape shape, random *rand.Rand) {
	n := len(p.Departments)
	id := plan.DepartmentID(fmt.Sprint("department-", n))
	series := string([]rune{rune('A' + n/26), rune('A' + n%26)})
	p.Departments = append(p.Departments, plan.Department{ID: id, Site: "house", Name: numbered("Wydział", n)})
	p.Series = append(p.Series, plan.Series{Letters: series, First: 1, Last: 999})

	var served []plan.ServiceID
	for range services {
		service := plan.Service{
			ID:         plan.ServiceID(fmt.Sprint("service-", len(p.Services))),
			Department: id,
			Name:       numbered("Sprawa", len(p.Services)),
			Series:     series,
			Minutes:    5 + 5*random.IntN(3),
		}
		p.Services = append(p.Services, service)
		served = append(served, service.ID)
	}

	for range desks {
		number := len(p.Desks)
		p.Desks = append(p.Desks, plan.Desk{
			ID:         plan.DeskID(fmt.Sprint("desk-", number)),
			Number:     number + 1,
			Department: id,
			Room:       fmt.Sprint(n + 1),
			Halls:      []plan.HallID{"ground"},
			Services:   served,
		})
		p.People = append(p.People, plan.Person{
			ID:     plan.PersonID(fmt.Sprint("person-", number)),
			Name:   numbered("Osoba", number).PL,
			Grants: []plan.Grant{{Role: plan.Clerk, Departments: []plan.DepartmentID{id}}},
		})
	}

	offer := plan.Offer{ID: plan.OfferID(id), Services: served, Hours: weekdays(8, 16), Minutes: 15, Places: min(desks/2, 50), Horizon: 30}
	if shape == uneven {
		afternoon := offer
		afternoon.ID += "-afternoon"
		afternoon.Hours = weekdays(13, 16)
		afternoon.Minutes = 10 + 10*random.IntN(3)
		p.Appointments = append(p.Appointments, afternoon)

		offer.Hours = weekdays(8, 12)
		offer.Places = desks / 2
		offer.Horizon = 14 + random.IntN(47)
	}
	p.Appointments = append(p.Appointments, offer)
}

// menuOf returns a kiosk's menu of services, in as many levels of groups as they need.
func menuOf(services []plan.Service) (menu []plan.MenuItem) {
	for _, service := range services {
		menu = append(menu, plan.MenuItem{Service: service.ID})
	}
	for len(menu) > plan.MaxTiles {
		var groups []plan.MenuItem
		for items := range slices.Chunk(menu, plan.MaxTiles) {
			groups = append(groups, plan.MenuItem{Name: numbered("Grupa", len(groups)), Items: items})
		}
		menu = groups
	}
	return menu
}

func numbered(name string, n int) plan.Names { return plan.Names{PL: fmt.Sprint(name, " ", n+1)} }

// weekdays returns the hours from Monday to Friday.
func weekdays(from, to calendar.TimeOfDay) calendar.Week {
	day := calendar.Span{From: from * 60, To: to * 60}
	return calendar.Week{{}, day, day, day, day, day}
}
