// Package newdepartment is the page that adds a department to an office's configuration, its plan. A
// department is of no use without a service, desks and ticket letters, so the page asks for all of
// them. It is opened from the list of departments, and from the guide for a new office.
//
// A [Form] holds what the user has typed, and yields a [Department], which can be added to any plan.
package newdepartment

import (
	"slices"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// MaxDesks is the most desks that a new department can begin with.
const MaxDesks = 20

// Department is everything that a new department needs.
type Department struct {
	Name plan.Names
	Site plan.SiteID // its building
	Room string

	FirstService plan.Names
	Minutes      int    // the length of that service
	Letters      string // of its tickets
	Desks        int
}

// AddTo adds the department to p, with its first service, its series of tickets and its desks.
func (d Department) AddTo(p *plan.Plan) {
	newID := edit.NewIDs(p)
	department, service := d.items(newID(), newID())

	// The letters were free when the form was filled in. But the guide adds its departments anew
	// each time it builds a plan, and the user may since have chosen a kind of office that uses
	// these letters.
	if forms.ServicesWith(p, service.Series) > 0 {
		service.Series = freeLetters(p)
	}
	if _, exists := p.SeriesOf(service.Series); !exists {
		p.Series = append(p.Series, forms.FullSeries(service.Series))
	}

	p.Departments = append(p.Departments, department)
	p.Services = append(p.Services, service)

	hasHall := slices.ContainsFunc(p.Halls, func(h plan.Hall) bool { return h.Site == department.Site })
	for range d.Desks {
		desk := forms.NewDesk(p, newID(), plan.Desk{Department: department.ID})
		if hasHall { // NewDesk gave it every hall; it keeps those of its own building
			desk.Halls = slices.DeleteFunc(desk.Halls, func(id plan.HallID) bool {
				h, _ := p.Hall(id)
				return h.Site != department.Site
			})
		}
		p.Desks = append(p.Desks, desk)
	}

	edit.PlaceService(p, service.ID)
}

// items returns the department and its first service, with the given IDs.
func (d Department) items(id, serviceID string) (plan.Department, plan.Service) {
	department := plan.Department{ID: plan.DepartmentID(id), Site: d.Site, Name: d.Name, Room: d.Room}
	service := plan.Service{
		ID:         plan.ServiceID(serviceID),
		Department: department.ID,
		Name:       d.FirstService,
		Series:     d.Letters,
		Minutes:    d.Minutes,
	}
	return department, service
}

// alone returns a plan in a language that has only the department, its service and its series. It lets
// the plan's own checks and previews be used.
func (d Department) alone(lang string) *plan.Plan {
	department, service := d.items("department", "service")
	return &plan.Plan{
		Language:    lang,
		Departments: []plan.Department{department},
		Services:    []plan.Service{service},
		Series:      []plan.Series{forms.FullSeries(d.Letters)},
	}
}

// freeLetters returns the first letter that no series of tickets has. Once the single letters are
// used up, it returns two letters.
func freeLetters(p *plan.Plan) string {
	const alphabet = 26
	letters := edit.NextLetter(p)
	for n := 0; letters == "" || forms.ServicesWith(p, letters) > 0; n++ {
		letters = string([]rune{'A' + rune(n/alphabet), 'A' + rune(n%alphabet)}) // AA, AB, … AZ, BA
	}
	return letters
}
