package setup

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/inconsistency"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The window has a list of things that need attention. This file gives it those about p, the plan in force:
// settings that contradict each other, and questions that the manager has not answered yet. Each answer is
// a button that adopts a plan with that answer, which ends the question.

// Warnings returns the inconsistencies and the open questions of the plan in force.
func (m Model) Warnings(env section.Env) []section.Warning {
	p := m.draft.Base()
	find := inconsistency.Finder{Plan: p, Before: new(plan.Plan), Office: m.office, Lang: env.Lang}
	return slices.Concat(
		inconsistencyWarning(machines.RoomsDiffer, "facts.rooms_differ", find.Rooms(), env.Lang),
		inconsistencyWarning(machines.TimesDiffer, "facts.times_differ", find.OutdatedOffers(), env.Lang),
		inconsistencyWarning(machines.DarkWhileOpen, "facts.dark_while_open", find.DarkDisplays(), env.Lang),
		surnamesWarning(p, env),
		frontOfficeWarning(p, m.office, env),
		groupSizeWarnings(p, env.Lang),
	)
}

// inconsistencyWarning returns one warning that lists what was found and leads to the first, or nil if
// nothing was found. title is a key in the catalogue of texts.
func inconsistencyWarning(kind machines.NoticeKind, title string, found []inconsistency.Inconsistency, lang string) []section.Warning {
	if len(found) == 0 {
		return nil
	}

	texts := builder.Map(found, func(one inconsistency.Inconsistency) phrase.Text { return one.Text })
	fix := section.Remedy{Label: phrase.T("facts.do_mend"), Open: found[0].Open}
	warning := section.NewNotice(machines.Notice{Kind: kind}, phrase.T(title), fix)
	warning.Detail = phrase.Literal(i18n.LocalizeAll(lang, texts))
	return []section.Warning{warning}
}

// surnamesWarning returns the question whether surnames may be stored, for an office that takes
// appointments and has not allowed that. Only users who may allow it are asked, since acknowledging
// the question ends it for everybody.
func surnamesWarning(p *plan.Plan, env section.Env) []section.Warning {
	if p.Privacy.Surnames || len(p.Appointments) == 0 {
		return nil
	}

	next := *p
	next.Privacy.Surnames = true
	agree := section.Remedy{Label: phrase.T("setup.do_surnames"), Command: draft.AdoptCommand(p, next)}
	if env.Forbids(agree.Command) != nil {
		return nil
	}

	warning := section.NewNotice(machines.Notice{Kind: machines.NoSurnames}, phrase.T("setup.surnames_question"), agree)
	warning.Detail = phrase.T("setup.surnames_hint")
	warning.IsLongTerm = true
	return []section.Warning{warning}
}

// frontOfficeWarning returns the question whether the front office's clerks may book everywhere, if
// any of them cannot. Only users who may grant that are asked, since acknowledging the question
// ends it for everybody.
//
// The kiosk sends a resident without her code to the front office. Once the office has PINs, its clerks
// can find her appointment only if their grants have the tick "books everywhere".
func frontOfficeWarning(p *plan.Plan, office live.Office, env section.Env) []section.Warning {
	hasPINs := len(office.Staff.PINs) > 0 // without PINs, everybody finds every appointment
	if !hasPINs || len(p.Appointments) == 0 || office.Level < feature.FrontOfficeQuestion {
		return nil
	}

	next, names := withFrontOfficeBooking(p, office.Today())
	if names == nil {
		return nil
	}
	agree := section.Remedy{Label: phrase.T("setup.do_front_office"), Command: draft.AdoptCommand(p, next)}
	if env.Forbids(agree.Command) != nil {
		return nil
	}

	front, _ := p.FrontDepartment()
	question := phrase.T("setup.front_office_question", "Name", front.Brief().In(env.Lang))
	notice := machines.Notice{Kind: machines.FrontOfficeLimited}
	warning := section.NewNotice(notice, question, agree)
	warning.Severity = section.Risk // residents are sent to clerks who cannot help them
	warning.Detail = phrase.T("setup.front_office_hint", "Names", strings.Join(names, ", "))
	return []section.Warning{warning}
}

// withFrontOfficeBooking returns the plan in force with "books everywhere" for the front office's
// staff, and the names of the people who gain something by that.
func withFrontOfficeBooking(p *plan.Plan, today calendar.Date) (next plan.Plan, names []string) {
	next = *p
	next.People = slices.Clone(next.People)

	for i, person := range next.People {
		at := slices.IndexFunc(person.Grants, next.IsAtFrontOffice)
		isClosedToHer := func(d plan.Department) bool { return !next.MayBook(person.ID, d.ID) }
		if at < 0 || person.HasLeft(today) || !slices.ContainsFunc(next.Departments, isClosedToHer) {
			continue
		}

		next.People[i].Grants = slices.Clone(person.Grants)
		next.People[i].Grants[at].Books = true
		names = append(names, person.Name)
	}
	return next, names
}

// groupSizeWarnings returns a question for each offer that does not say how many people one appointment
// may be for. Such an offer takes families, and only the manager knows whether that is intended.
func groupSizeWarnings(p *plan.Plan, lang string) (all []section.Warning) {
	for i, offer := range p.Appointments {
		if offer.People != 0 {
			continue
		}

		names := builder.Map(offer.Services, func(id plan.ServiceID) string { return forms.ServiceName(p, id, lang) })
		question := phrase.T("facts.family_question", "Names", strings.Join(names, "; "))
		warning := section.NewWarning("family/"+string(offer.ID), section.Notice, question,
			section.Remedy{Label: phrase.T("facts.do_one_person"), Command: setGroupSize(p, i, 1)},
			section.Remedy{Label: phrase.T("facts.do_family"), Command: setGroupSize(p, i, plan.MaxPeople)})
		warning.Detail = phrase.T("facts.family_why")
		warning.IsLongTerm = true
		all = append(all, warning)
	}
	return all
}

// setGroupSize returns the command that lets one appointment of offer i be for so many people.
func setGroupSize(p *plan.Plan, i, people int) queue.AdoptPlan {
	next := *p
	next.Appointments = slices.Clone(next.Appointments)
	next.Appointments[i].People = people
	return draft.AdoptCommand(p, next)
}
