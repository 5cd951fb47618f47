package review

import (
	"slices"

	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/omission"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Even a valid plan may be refused, or need a second press of the button. Each function here returns
// the sentence that says why, or empty text if nothing is in the way. r.Base is the plan in force, and
// r.Next is the plan that would follow it.

// Blocker returns why a draft cannot be applied now. The reasons are an incomplete privacy notice, an
// office that never opens, and the removal of something in use.
func (r Review) Blocker() phrase.Text {
	if r.Next.StartsUntold(r.Base) { // online booking would start without a complete privacy notice
		return phrase.T("setup.line_untold")
	}
	if r.Next.Hours.Week == (calendar.Week{}) && len(r.Next.Hours.Special) == 0 {
		return phrase.T("setup.line_never_open")
	}

	for _, c := range r.changes() {
		if c.Kind == changes.RemovedInUse {
			return c.Detail
		}
	}
	return phrase.Text{}
}

// Question returns what the user must confirm before a draft is applied: that residents cannot get a
// service, that names are erased sooner, or that the office opens on Poland's holidays. days is the
// result of [Review.Days].
func (r Review) Question(days *Days) phrase.Text {
	if slices.ContainsFunc(omission.Introduced(r.Base, r.Next), func(o omission.Omission) bool { return o.TurnsAway }) {
		return phrase.T("setup.line_apply_again")
	}
	if erasesMore(r.Base, r.Next) {
		return phrase.T("names.apply_again")
	}
	if r.Next.Hours.Holidays.Own && !r.Next.Abroad() && days.result.OpensHolidays() {
		return phrase.T("review.holidays_again")
	}
	return phrase.Text{}
}

// LockOut returns why the signed-in person may not put the next plan in force. She must
// not remove herself or her right to edit people, since she could not take that back.
func (r Review) LockOut(user plan.PersonID) phrase.Text {
	base, next := r.Base, r.Next

	// Only somebody who has signed in with a PIN can be locked out. In a guarded office, a plan without
	// people ends the use of PINs.
	endsPINs := len(next.People) == 0 && r.Office.Staff.Guarded(base)
	if !r.Office.Staff.Protected(base) || user == "" || endsPINs {
		return phrase.Text{}
	}
	if person, isListed := next.Person(user); !isListed || person.HasLeft(r.Office.Today()) {
		return phrase.T("setup.line_removes_you")
	}

	// Either she had the right in all departments and no longer has, or she had it in some and now has it in none. To
	// May, "" means any department.
	isNarrowed := base.MayEverywhere(user, plan.EditPeople) && !next.MayEverywhere(user, plan.EditPeople)
	isLostAltogether := base.May(user, plan.EditPeople, "") && !next.May(user, plan.EditPeople, "")
	if isNarrowed || isLostAltogether {
		return phrase.T("setup.line_demotes_you")
	}
	return phrase.Text{}
}
