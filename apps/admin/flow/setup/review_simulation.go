package setup

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/simulation"
	"okienko/internal/ui/screen"
	"okienko/office/audittrail"
	"okienko/office/plan/edit"
)

// While a change is under review, package simulation replays the office's past days under the next
// plan, to estimate its effect on waiting times. This file starts and cancels that simulation, and
// shows its result.

// toSimulate returns the change that is under review. found is false if there is none, or it could
// not be applied.
func (m Model) toSimulate(env section.Env) (s simulation.Subject, found bool) {
	canApply := m.validation.differs && !m.hasProblems()
	isUnderReview := m.isUndo() || (m.nav.Contains(reviewPageID) && canApply)
	if m.base.Revision == 0 || !isUnderReview {
		return s, false
	}

	s = simulation.Subject{
		Present: m.base,
		Changed: edit.Clone(m.nextPlan()),
		Zone:    m.cfg.Zone,
		Who:     m.owner,
		History: m.history,
	}
	finalize(&s.Changed) // applying does the same, and must not restart the simulation
	s.Forbidden = env.Forbids != nil && env.Forbids(audittrail.ExportOf(audittrail.Figures, "")) != nil
	return s, true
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

// simulationNote adds the summary of the simulation to the review.
func (pb *pageBuilder) simulationNote() {
	pb.simulation.AddNote(pb.Builder, pb.env.Lang, pb.request, func() { pb.openPage(simulationPageID) })
}

// simulationPage builds the page with the simulation's details.
func (pb *pageBuilder) simulationPage() {
	pb.simulation.AddDetails(pb.Builder, &pb.Page, pb.env.Lang)
	pb.Page.Buttons = []screen.Item{pb.backButton(pb.goBack)}
	if !pb.isUndo() {
		pb.applyBar()
	}
}
