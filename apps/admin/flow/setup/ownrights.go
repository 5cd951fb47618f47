package setup

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// lockOutReason returns why the signed-in person may not put the next plan in force: they could not take it
// back. A plan without people ends PINs, and so locks nobody out.
func (m Model) lockOutReason() phrase.Text {
	next := m.nextPlan()
	if !m.needsPINs || m.who == "" || len(next.People) == 0 {
		return phrase.Text{}
	}
	if _, stays := next.Person(m.who); !stays {
		return phrase.T("setup.line_removes_you")
	}
	losesEverywhere := m.base.MayEverywhere(m.who, plan.EditPeople) && !next.MayEverywhere(m.who, plan.EditPeople)
	losesRight := m.base.May(m.who, plan.EditPeople, "") && !next.May(m.who, plan.EditPeople, "")
	if losesEverywhere || losesRight {
		return phrase.T("setup.line_demotes_you")
	}
	return phrase.Text{}
}
