package setup

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
)

// The kiosk sends a resident without her code to the front office. Once the office has PINs, its
// clerks can find her appointment only if their grants have the tick "books everywhere". The forms
// set that tick for whoever joins the front office, and a question proposes it for those who work
// there already. The rules never imply it, so an office file means what it says.

// followFrontOffice ticks "books everywhere" in a grant that has just joined the front office, and
// unticks it in a grant that has just left. Any other change keeps the manager's choice.
func followFrontOffice(p *plan.Plan, g *plan.Grant, wasAtFrontOffice bool) {
	if isAtFrontOffice := p.IsAtFrontOffice(*g); isAtFrontOffice != wasAtFrontOffice {
		g.Books = isAtFrontOffice
	}
}

// frontOfficeWarning returns the question whether the front office's clerks may book everywhere, if
// any of them cannot. Only users who may grant that are asked, since acknowledging the question
// ends it for everybody.
func (m *Model) frontOfficeWarning(env section.Env) []section.Warning {
	hasPINs := len(m.staff.PINs) > 0 // without PINs, everybody finds every appointment
	if !hasPINs || len(m.base.Appointments) == 0 || m.level < feature.FrontOfficeQuestion {
		return nil
	}

	next, names := m.withFrontOfficeBooking()
	if names == nil {
		return nil
	}
	agree := section.Remedy{Label: phrase.T("setup.do_front_office"), Command: m.adoptCommand(next)}
	if env.Forbids(agree.Command) != nil {
		return nil
	}

	front, _ := m.base.FrontDepartment()
	question := phrase.T("setup.front_office_question", "Name", front.Brief().In(env.Lang))
	notice := machines.Notice{Kind: machines.FrontOfficeLimited}
	warning := section.NewNotice(notice, question, agree)
	warning.Severity = section.Risk // residents are sent to clerks who cannot help them
	warning.Detail = phrase.T("setup.front_office_hint", "Names", strings.Join(names, ", "))
	return []section.Warning{warning}
}

// withFrontOfficeBooking returns the plan in force with "books everywhere" for the front office's
// staff, and the names of the people who gain something by that.
func (m *Model) withFrontOfficeBooking() (next plan.Plan, names []string) {
	next = m.base
	next.People = slices.Clone(next.People)

	for i, person := range next.People {
		at := slices.IndexFunc(person.Grants, next.IsAtFrontOffice)
		isClosedToHer := func(d plan.Department) bool { return !next.MayBook(person.ID, d.ID) }
		if at < 0 || person.HasLeft(m.today()) || !slices.ContainsFunc(next.Departments, isClosedToHer) {
			continue
		}

		next.People[i].Grants = slices.Clone(person.Grants)
		next.People[i].Grants[at].Books = true
		names = append(names, person.Name)
	}
	return next, names
}
