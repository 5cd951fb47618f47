package plan

import (
	"slices"

	"okienko/office/calendar"
)

// Access control works by roles. A [Role] is a set of rights, and a [Person] has grants, each of
// which gives one role in some departments or units. [Plan.May] checks a right.

// Right is one thing that a person may do.
type Right string

// The rights, as named in the "people" section of the office file.
const (
	Serve         Right = "serve"          // take a desk, call the next ticket, serve
	CherryPick    Right = "cherry_pick"    // call somebody out of turn
	RecallMissed  Right = "recall_missed"  // call a missed ticket, or let it wait at its old place
	Transfer      Right = "transfer"       // send somebody to another service, desk or person
	SeeNotes      Right = "see_notes"      // read and write notes
	Issue         Right = "issue"          // issue a ticket at the desk
	SeeStatistics Right = "see_statistics" // figures of the department
	SeePersons    Right = "see_persons"    // figures of the department's individual clerks
	EditServices  Right = "edit_services"  // departments, services, desks, the kiosk's menu, rules
	EditHours     Right = "edit_hours"     // hours, closures
	EditPeople    Right = "edit_people"    // people, roles, PINs
	EditDisplays  Right = "edit_displays"  // halls, displays, kiosks
	EditMachines  Right = "edit_machines"  // join, rename, remove, recover
	StopIssuing   Right = "stop_issuing"   // stop a service, open overflow, cancel and move tickets
	Messages      Right = "messages"       // show a message in a hall
	Emergency     Right = "emergency"      // call tickets while offline
	Audit         Right = "audit"          // read the audit trail

	WriteContent   Right = "write_content"   // write for the screens of a unit, and submit it
	PublishContent Right = "publish_content" // publish, approve, return and withdraw it
	RaiseAlerts    Right = "raise_alerts"    // raise and end an emergency alert
)

// Rights returns all rights in display order.
func Rights() []Right {
	return []Right{
		Serve, CherryPick, RecallMissed, Transfer, SeeNotes, Issue, SeeStatistics, SeePersons, EditServices, EditHours,
		EditPeople, EditDisplays, EditMachines, StopIssuing, Messages, Emergency, Audit, WriteContent, PublishContent, RaiseAlerts,
	}
}

// Role is a set of rights with a name.
type Role struct {
	ID     RoleID  `json:"id"`
	Name   Names   `json:"name"`
	Rights []Right `json:"rights"`
}

// The built-in roles. A role of the plan with the same identifier overrides one.
const (
	Clerk      RoleID = "clerk"
	Supervisor RoleID = "supervisor"
	Manager    RoleID = "manager"
	Author     RoleID = "author"
	Editor     RoleID = "editor"
	Approver   RoleID = "approver"
	Crisis     RoleID = "crisis"
	Technician RoleID = "technician"
)

// builtInRoles defines the built-in roles. Their names are in the catalogue.
var builtInRoles = []Role{
	{ID: Clerk, Rights: []Right{Serve, CherryPick, RecallMissed, Transfer, SeeNotes, Issue}},
	{ID: Supervisor, Rights: []Right{
		Serve, CherryPick, RecallMissed, Transfer, SeeNotes, Issue, SeeStatistics, StopIssuing, Messages, Emergency,
	}},
	{ID: Manager, Rights: Rights()},
	{ID: Author, Rights: []Right{WriteContent}},
	{ID: Editor, Rights: []Right{WriteContent, PublishContent}},
	{ID: Approver, Rights: []Right{PublishContent}},
	{ID: Crisis, Rights: []Right{RaiseAlerts}},
	{ID: Technician, Rights: []Right{EditDisplays}},
}

// UsualRoles returns the built-in roles.
func UsualRoles() []Role { return append([]Role(nil), builtInRoles...) }

// Person is a member of staff. PINs are not part of the plan.
type Person struct {
	ID      PersonID    `json:"id"`
	Name    string      `json:"name"` // shown to colleagues, never to residents
	Grants  []Grant     `json:"grants"`
	Serves  []ServiceID `json:"serves,omitempty"` // if empty, whatever the desk serves
	Weights []Weight    `json:"weights,omitempty"`

	LastDay calendar.Date `json:"last_day,omitzero" level:"20"` // zero if there is none; see HasLeft
}

// Grant gives a role in some departments, or in all.
type Grant struct {
	Role        RoleID         `json:"role"`
	Departments []DepartmentID `json:"departments,omitempty"` // if empty, all departments
	Units       []UnitID       `json:"units,omitempty"`       // for rights over screens; see MayInUnit

	Outages bool `json:"outages_everywhere,omitempty" level:"15"` // see AnnouncesOutages
	Books   bool `json:"books_everywhere,omitempty" level:"17"`   // see MayBook
}

// Role returns the plan's role with the given ID, or else the built-in one. It returns false if
// there is neither.
func (p *Plan) Role(id RoleID) (Role, bool) {
	same := func(r *Role) bool { return r.ID == id }
	if r, ok := find(p.Roles, same); ok {
		return r, true
	}
	return find(builtInRoles, same)
}

// Person returns a person of the plan.
func (p *Plan) Person(id PersonID) (Person, bool) {
	return find(p.People, func(v *Person) bool { return v.ID == id })
}

// May reports whether a person has a right in department d, or in any department if d is "". If
// the plan lists no people, everyone has every right.
func (p *Plan) May(id PersonID, r Right, d DepartmentID) bool {
	if len(p.People) == 0 {
		return true
	}

	person, ok := p.Person(id)
	if !ok {
		return false
	}
	for _, g := range person.Grants {
		role, _ := p.Role(g.Role)
		if contains(role.Rights, r) && g.appliesIn(r, d) {
			return true
		}
	}
	return false
}

// appliesIn reports whether a right of the grant's role applies in department d, or anywhere if d
// is "". A grant that names only units applies in no department.
func (g Grant) appliesIn(r Right, d DepartmentID) bool {
	if len(g.Units) > 0 && len(g.Departments) == 0 {
		return d == "" && r.ByUnit()
	}
	return d == "" || len(g.Departments) == 0 || contains(g.Departments, d)
}

// MayEverywhere reports whether a person has a right in every department.
func (p *Plan) MayEverywhere(id PersonID, r Right) bool {
	for _, d := range p.Departments {
		if !p.May(id, r, d.ID) {
			return false
		}
	}
	return p.May(id, r, "") // decides if the plan has no departments
}

func contains[T comparable](list []T, v T) bool { return slices.Contains(list, v) }

// MayServe reports whether the person serves a service. An empty Serves allows every service.
func (p Person) MayServe(id ServiceID) bool { return len(p.Serves) == 0 || contains(p.Serves, id) }
