package forms

import (
	"strings"

	"okienko/internal/text/plaintext"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// locator reads and changes the room and floor of a department or desk. A department and its desks
// show the same location, whichever of them stores it.
type locator struct {
	get func(*plan.Plan) plan.Location
	set func(*plan.Plan, plan.Location)
}

func departmentLocator(i int) locator {
	return locator{
		get: func(p *plan.Plan) plan.Location { return p.DepartmentLocation(p.Departments[i]) },
		set: func(p *plan.Plan, to plan.Location) { edit.LocateDepartment(p, &p.Departments[i], to) },
	}
}

func deskLocator(i int) locator {
	return locator{
		get: func(p *plan.Plan) plan.Location { return p.DeskLocation(p.Desks[i]) },
		set: func(p *plan.Plan, to plan.Location) { edit.LocateDesk(p, &p.Desks[i], to) },
	}
}

// field returns a text field for one part of the location: the room, or the floor in one language.
func (l locator) field(part func(*plan.Location) *string) Field {
	return Field{
		ChangesOthers: true,
		Get: func(p *plan.Plan) string {
			at := l.get(p)
			return *part(&at)
		},
		Set: func(p *plan.Plan, text string, _ Context) bool {
			at := l.get(p)
			before := at.Floor.Only(p.Lang())
			*part(&at) = plan.Tidy(plaintext.Decode(text))

			// before and after are the floor's name in the office's language. If it has changed in
			// more than its case, the old translations would send people to the old floor, so they
			// are replaced.
			if after := at.Floor.Only(p.Lang()); before != "" && !strings.EqualFold(before, after) {
				at.Floor = floorNamed(p, after)
			}
			at.Floor = at.Floor.Marked(p.Language) // records which language is the main one
			l.set(p, at)
			return true
		},
	}
}

// floorNamed returns a floor with the translations that the office already has for it, if any.
func floorNamed(p *plan.Plan, name string) plan.Names {
	bare := p.Named(name)
	for _, d := range p.Desks {
		if floor := p.DeskLocation(d).Floor; floor.Main() == name && !floor.Same(bare) {
			return floor
		}
	}
	return bare
}

// room adds the field for the room.
func (f *form) room(l locator) *Field {
	return f.add("room", l.field(func(at *plan.Location) *string { return &at.Room }))
}

// floor adds the fields for the floor in three languages.
func (f *form) floor(l locator) {
	for _, lang := range Languages {
		added := f.add("floor."+lang, l.field(func(at *plan.Location) *string { return at.Floor.At(lang) }))
		added.path = f.path + ".floor"
		added.Label = "floor"
		added.Role = Floor
		added.Lang = lang
	}
}
