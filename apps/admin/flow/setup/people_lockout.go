package setup

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// lockOutReason returns why the signed-in person may not put the edited plan in force, or an empty text if she may. She
// must not remove herself or her right to edit people, since she could not take that back.
func (m Model) lockOutReason() phrase.Text {
	next := m.nextPlan()

	// Only somebody who has signed in with a PIN can be locked out. In a guarded office, a plan without
	// people ends the use of PINs.
	endsPINs := len(next.People) == 0 && m.staff.Guarded(&m.base)
	if !m.staff.Protected(&m.base) || m.owner == "" || endsPINs {
		return phrase.Text{}
	}
	if owner, isListed := next.Person(m.owner); !isListed || owner.HasLeft(m.today()) {
		return phrase.T("setup.line_removes_you")
	}

	// Either she had the right in all departments and no longer has, or she had it in some and now has it in none. To
	// May, "" means any department.
	isNarrowed := m.base.MayEverywhere(m.owner, plan.EditPeople) && !next.MayEverywhere(m.owner, plan.EditPeople)
	isLostAltogether := m.base.May(m.owner, plan.EditPeople, "") && !next.May(m.owner, plan.EditPeople, "")
	if isNarrowed || isLostAltogether {
		return phrase.T("setup.line_demotes_you")
	}
	return phrase.Text{}
}
