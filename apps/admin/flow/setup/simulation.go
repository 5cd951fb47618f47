package setup

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/simulation"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/audittrail"
	"okienko/office/plan/edit"
)

// While a change is under review, package simulation replays the office's past days under the next plan,
// to estimate its effect on waiting times. This file starts and cancels that simulation, and shows its
// details. The next plan is the draft, or for an undo the previous plan.

// toSimulate returns the change that is under review. found is false if there is none, or it could
// not be applied.
func (m *Model) toSimulate(env section.Env) (s simulation.Subject, found bool) {
	canApply := m.draft.Differs() && !m.draft.HasProblems()
	isUnderReview := m.isUndo() || (m.nav.Contains(reviewPageID) && canApply)
	if !m.draft.HasBase() || !isUnderReview {
		return s, false
	}

	s = simulation.Subject{
		Present: *m.draft.Base(),
		Changed: edit.Clone(*m.review().Next),
		Zone:    m.office.Zone,
		Who:     m.store.Owner(),
		History: m.office.History,
	}
	draft.Finalize(&s.Changed) // applying does the same, and must not restart the simulation
	s.Forbidden = env.Forbids != nil && env.Forbids(audittrail.ExportOf(audittrail.Figures, "")) != nil
	return s, true
}

// isSimulated reports whether the simulation is about the change under review. It may lag behind, since
// the frame can change the draft between messages.
func (m *Model) isSimulated(env section.Env) bool {
	subject, found := m.toSimulate(env)
	return found && m.simulation.IsAbout(subject)
}

// simulate passes a message to the simulation. It then makes the simulation follow the change under
// review, or cancels it if there is none.
func (m *Model) simulate(msg Msg, env section.Env) {
	m.simulation = m.simulation.Update(msg)

	var intents []Intent
	s, found := m.toSimulate(env)
	if found {
		m.simulation, intents = m.simulation.Sync(s)
	} else {
		m.simulation, intents = m.simulation.Cancel()
	}
	m.request(intents...)

	if m.nav.Current() == simulationPageID && !(found && m.simulation.HasDetails()) {
		m.goBack()
	}
}

// simulationPage builds the page with the simulation's details.
func (m *Model) simulationPage(b *builder.Builder, p *page.Page, env section.Env) {
	m.simulation.AddDetails(b, p, env.Lang)
	p.Buttons = []screen.Item{controls.Back(b, m.goBack)}
	if !m.isUndo() {
		m.applyBar(b, p, env)
	}
}
