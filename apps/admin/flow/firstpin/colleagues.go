package firstpin

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// The first PIN closes the diary and Management to everybody who has none. This file finds the
// people whom that would stop. Many offices without PINs list nobody in their plan, so the names
// under which desks are taken count too, and the manager can type further names.

// The controls with which a colleague is added.
const (
	otherNameID = "colleague_name"
	otherWorkID = "colleague_work"
	addID       = "colleague_add"
)

// colleague is somebody who may need a PIN. The ID is empty if the plan does not list the person.
type colleague struct{ plan.Person }

// key identifies a colleague on the page.
func (c colleague) key() string { return "colleague:" + cmp.Or(string(c.ID), "+"+c.Name) }

// clerksAtDesks returns the people who work at a desk although the plan does not list them. Each is
// proposed as a clerk of that desk's department.
func clerksAtDesks(q *queue.State) (all []colleague) {
	for _, d := range q.Desks {
		desk, known := q.Plan.Desk(d.ID)
		if _, isListed := people.PersonAt(&q.Plan, d); known && d.Taken() && !isListed {
			grants := []plan.Grant{clerkIn(&q.Plan, desk.Department)}
			all = append(all, colleague{plan.Person{Name: plan.Tidy(d.Clerk), Grants: grants}})
		}
	}
	return all
}

// clerkIn returns the grant of a department's clerk. A clerk of the front office books everywhere,
// since residents without a code are sent to her.
func clerkIn(p *plan.Plan, d plan.DepartmentID) plan.Grant {
	g := plan.Grant{Role: plan.Clerk, Departments: []plan.DepartmentID{d}}
	g.Books = p.IsAtFrontOffice(g)
	return g
}

// personNamed returns the plan's person with a name, or else a person who has only that name.
func personNamed(p *plan.Plan, name string) plan.Person {
	for _, person := range p.People {
		if machines.SameName(person.Name, name) {
			return person
		}
	}
	return plan.Person{Name: name}
}

// unusedID returns an ID for a new person of the plan.
func unusedID(p *plan.Plan, name string) plan.PersonID {
	base := cmp.Or(edit.Slug(name), "person")
	id := plan.PersonID(base)
	for n := 2; slices.ContainsFunc(p.People, func(other plan.Person) bool { return other.ID == id }); n++ {
		id = plan.PersonID(base + "-" + strconv.Itoa(n))
	}
	return id
}

// colleagues returns everybody but the manager who has no PIN yet.
func (m *Model) colleagues() (all []colleague) {
	manager := m.managerInForm()
	for _, person := range m.office.plan.People {
		if _, hasPIN := m.office.staff.PIN(person.ID); !hasPIN && person.ID != manager.ID {
			all = append(all, colleague{person})
		}
	}

	for _, c := range slices.Concat(m.form.added, m.office.atDesks) {
		if !m.isNameTaken(c.Name, all) {
			all = append(all, c)
		}
	}
	return all
}

// isNameTaken reports whether the manager, a person of the plan or one of others has a name.
func (m *Model) isNameTaken(name string, others []colleague) bool {
	isNamesake := func(c colleague) bool { return machines.SameName(c.Name, name) }
	isListed := personNamed(&m.office.plan, name).ID != ""
	return isListed || machines.SameName(m.managerInForm().Name, name) || slices.ContainsFunc(others, isNamesake)
}

// isTicked reports whether a colleague is to get a PIN. That is proposed for everybody, except for
// the mere clerks of an office without appointments, since the queue needs no PIN.
func (m *Model) isTicked(c colleague) bool {
	isMoreThanClerk := slices.ContainsFunc(c.Grants, func(g plan.Grant) bool { return g.Role != plan.Clerk })
	wasAdded := slices.ContainsFunc(m.form.added, func(other colleague) bool { return other.key() == c.key() })
	isProposed := len(m.office.plan.Appointments) > 0 || isMoreThanClerk || wasAdded
	return isProposed != slices.Contains(m.form.toggled, c.key())
}

func (f *form) toggle(key string) {
	if i := slices.Index(f.toggled, key); i >= 0 {
		f.toggled = slices.Delete(slices.Clone(f.toggled), i, i+1)
	} else {
		f.toggled = append(slices.Clip(f.toggled), key)
	}
}

func (m *Model) tickedColleagues() (all []handout) {
	for _, c := range m.colleagues() {
		if m.isTicked(c) {
			all = append(all, handout{person: c.Person})
		}
	}
	return all
}

// colleaguesColumn lists the colleagues with a tick box each, and lets the user add more.
func (pb *pageBuilder) colleaguesColumn() {
	pb.Heading(phrase.T("firstpin.others_lead"))
	pb.Body(phrase.T("firstpin.others_why"))
	if len(pb.office.plan.Appointments) > 0 && !pb.willHaveColleagueWho(plan.Issue) {
		pb.Warning(phrase.T("firstpin.no_clerk"))
	}
	if len(pb.office.editors) > 0 && !pb.willHaveColleagueWho(plan.WriteContent) {
		pb.Warning(phrase.T("firstpin.no_editor", "Names", strings.Join(pb.office.editors, ", ")))
	}

	for _, c := range pb.colleagues() {
		label := phrase.Literal(c.Name)
		if c.ID == "" { // the page gives this person rights, so it says which
			label = phrase.Literal(c.Name + " – " + pb.workName(c.Grants[0]))
		}
		pb.Add(page.Block{Kind: page.Check, ID: c.key(), Text: label, On: pb.isTicked(c)})
		pb.OnPress(c.key(), func() { pb.form.toggle(c.key()) })
	}

	pb.field(otherNameID, "firstpin.field_other", &pb.form.otherName).HalfWidth = true
	options := builder.Map(pb.works(), func(w work) builder.Option {
		label := phrase.Literal(pb.workName(w.grant))
		return builder.Option{ID: w.id, Label: label, On: w.id == pb.form.otherWork, Choose: func() {
			pb.form.otherWork = w.id
			pb.form.wrongField = ""
		}}
	})
	choice := pb.Select(otherWorkID, "firstpin.field_work", options)
	choice.HalfWidth, choice.Error = true, pb.form.errorOf(otherWorkID)
	pb.Actions("add", pb.Bind(page.Button(addID, phrase.T("setup.do_add"), "plus"), pb.addColleague))
}

// willHaveColleagueWho reports whether somebody other than a manager will have both a PIN and a right.
func (m *Model) willHaveColleagueWho(right plan.Right) bool {
	signingIn := builder.Map(m.tickedColleagues(), func(h handout) plan.Person { return h.person })
	for _, pin := range m.office.staff.PINs {
		person, _ := m.office.plan.Person(pin.Person)
		signingIn = append(signingIn, person)
	}

	givesRight := func(g plan.Grant) bool {
		role, _ := m.office.plan.Role(g.Role)
		return g.Role != plan.Manager && slices.Contains(role.Rights, right)
	}
	return slices.ContainsFunc(signingIn, func(p plan.Person) bool { return slices.ContainsFunc(p.Grants, givesRight) })
}

// work is a choice of what a new colleague does. Other roles are given later, under People.
type work struct {
	id    string
	grant plan.Grant
}

// works returns the choices: a clerk in each department, an editor in each unit, and an editor of
// all screens.
func (m *Model) works() (all []work) {
	for _, d := range m.office.plan.Departments {
		all = append(all, work{"clerk:" + string(d.ID), clerkIn(&m.office.plan, d.ID)})
	}
	for _, u := range m.office.plan.Units {
		all = append(all, work{"editor:" + string(u.ID), plan.Grant{Role: plan.Editor, Units: []plan.UnitID{u.ID}}})
	}
	return append(all, work{"editor", plan.Grant{Role: plan.Editor}})
}

// workName describes the grant of a [work], as in "Editor: Library".
func (pb *pageBuilder) workName(g plan.Grant) string {
	lang := pb.w.Lang
	place := i18n.Localize(lang, phrase.T("firstpin.all_screens"))
	switch {
	case len(g.Departments) > 0:
		department, _ := pb.office.plan.Department(g.Departments[0])
		place = department.Brief().In(lang)
	case len(g.Units) > 0:
		unit, _ := pb.office.plan.Unit(g.Units[0])
		place = unit.Name.In(lang)
	}

	name := i18n.Localize(lang, phrase.T("usualrole."+string(g.Role))) + ": " + place
	if g.Books {
		return i18n.Localize(lang, phrase.T("setup.with_books", "Role", name))
	}
	return name
}

// addColleague adds the typed name to the list. The chosen work stays, since colleagues are usually
// typed department by department.
func (m *Model) addColleague() {
	f := &m.form
	name := plan.Tidy(f.otherName)
	works := m.works()
	chosen := slices.IndexFunc(works, func(w work) bool { return w.id == f.otherWork })

	switch {
	case !nameError(name).Empty():
		f.reject(otherNameID, nameError(name))
	case m.isNameTaken(name, m.colleagues()):
		f.reject(otherNameID, phrase.T("firstpin.name_taken"))
	case chosen < 0:
		f.reject(otherWorkID, phrase.T("firstpin.no_choice"))
	default:
		f.added = append(slices.Clip(f.added), colleague{plan.Person{Name: name, Grants: []plan.Grant{works[chosen].grant}}})
		f.otherName = ""
	}
}
