package calendareditor

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
)

type subjectKind string

const (
	officeKind     subjectKind = ""
	siteKind       subjectKind = "site"
	unitKind       subjectKind = "unit"
	departmentKind subjectKind = "department"
	serviceKind    subjectKind = "service"
	deskKind       subjectKind = "desk"
)

// subject is something to which a calendar entry can apply: the whole office (the zero value), a
// building, a unit, a department, a service or a desk. It is one element of a [plan.Subjects].
//
// Subjects form a tree. The office contains buildings, a building contains departments, and a
// department contains services and desks. A unit, such as a library, is part of the tree only if it
// has no weekly hours of its own.
type subject struct {
	kind subjectKind
	id   string
}

func (s subject) is(kinds ...subjectKind) bool { return slices.Contains(kinds, s.kind) }

func ofKind(kinds ...subjectKind) func(subject) bool {
	return func(s subject) bool { return s.is(kinds...) }
}

func subjectsOf[ID ~string](kind subjectKind, ids []ID) []subject {
	return builder.Map(ids, func(id ID) subject { return subject{kind, string(id)} })
}

// split converts the plan's lists, one for each kind, into a single list.
func split(s plan.Subjects) (all []subject) {
	if s.Office {
		all = []subject{{kind: officeKind}}
	}
	return slices.Concat(
		all,
		subjectsOf(siteKind, s.Sites),
		subjectsOf(unitKind, s.Units),
		subjectsOf(departmentKind, s.Departments),
		subjectsOf(serviceKind, s.Services),
		subjectsOf(deskKind, s.Desks),
	)
}

// joined is the inverse of [split].
func joined(list ...subject) (all plan.Subjects) {
	for _, s := range list {
		switch s.kind {
		case officeKind:
			all.Office = true
		case siteKind:
			all.Sites = append(all.Sites, plan.SiteID(s.id))
		case unitKind:
			all.Units = append(all.Units, plan.UnitID(s.id))
		case departmentKind:
			all.Departments = append(all.Departments, plan.DepartmentID(s.id))
		case serviceKind:
			all.Services = append(all.Services, plan.ServiceID(s.id))
		case deskKind:
			all.Desks = append(all.Desks, plan.DeskID(s.id))
		}
	}
	return all
}

// allSubjects returns all the subjects of a plan, the widest first.
func allSubjects(p *plan.Plan) []subject {
	return split(plan.Subjects{
		Office:      true,
		Sites:       builder.Map(p.Sites, func(s plan.Site) plan.SiteID { return s.ID }),
		Units:       builder.Map(p.Units, func(u plan.Unit) plan.UnitID { return u.ID }),
		Departments: builder.Map(p.Departments, func(d plan.Department) plan.DepartmentID { return d.ID }),
		Services:    builder.Map(p.Services, func(s plan.Service) plan.ServiceID { return s.ID }),
		Desks:       builder.Map(p.Desks, func(d plan.Desk) plan.DeskID { return d.ID }),
	})
}

// parent returns the subject that contains s. It returns false for the office, and for a unit that
// has its own weekly hours.
func (s subject) parent(p *plan.Plan) (subject, bool) {
	switch s.kind {
	case unitKind:
		u, _ := p.Unit(plan.UnitID(s.id))
		if u.Site == "" {
			return subject{}, !u.HasHours()
		}
		return subject{siteKind, string(u.Site)}, !u.HasHours()
	case departmentKind:
		d, _ := p.Department(plan.DepartmentID(s.id))
		return subject{siteKind, string(d.Site)}, true
	case serviceKind:
		service, _ := p.Service(plan.ServiceID(s.id))
		return subject{departmentKind, string(service.Department)}, true
	case deskKind:
		desk, _ := p.Desk(plan.DeskID(s.id))
		return subject{departmentKind, string(desk.Department)}, true
	}
	return subject{}, s.is(siteKind) // A building's parent is the office.
}

// isWithin reports whether s is one of the others, or is contained in one of them.
func (s subject) isWithin(p *plan.Plan, others ...subject) bool {
	if !s.is(unitKind) && slices.Contains(others, subject{}) { // only a unit can be apart from the office
		return true
	}
	for exists := true; exists; s, exists = s.parent(p) {
		if slices.Contains(others, s) {
			return true
		}
	}
	return false
}

// site returns the building of s, or the plan's first building if s is not within one.
func (s subject) site(p *plan.Plan) plan.SiteID {
	for exists := true; exists; s, exists = s.parent(p) {
		if s.is(siteKind) {
			return plan.SiteID(s.id)
		}
	}
	if len(p.Sites) == 0 {
		return ""
	}
	return p.Sites[0].ID
}

func (s subject) services(p *plan.Plan) []plan.ServiceID {
	if s.is(serviceKind) {
		return []plan.ServiceID{plan.ServiceID(s.id)}
	}
	return p.ServicesOf(plan.CalendarEntry{Who: joined(s)})
}

// subjectOptions returns the options of a drop-down of subjects. If the office has only one
// building, that building is left out unless it is chosen.
func (m *Model) subjectOptions(list, chosen []subject, choose func(subject)) (all []builder.Option) {
	for _, s := range list {
		option := builder.Option{
			ID:     string(s.kind) + " " + s.id,
			Label:  phrase.Literal(m.wording().nameOf(s)),
			On:     slices.Contains(chosen, s),
			Choose: func() { choose(s) },
		}
		switch {
		case s.is(siteKind) && len(m.plan.Sites) == 1 && !option.On:
			continue
		case s.is(officeKind):
			option.ID = "office"
		case s.is(deskKind):
			option.Detail = phrase.Literal(m.deskDetail(s))
		default:
			option.Detail = phrase.T("dates.subject." + string(s.kind))
		}
		all = append(all, option)
	}
	return all
}
