package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/plan"
)

func setupTab() tab {
	return tab{entries: []section.Entry{section.Services}, update: Model.updateSetup, page: Model.setupPage}
}

func staffTab() tab {
	return tab{entries: []section.Entry{section.People}, update: Model.updateStaff, page: Model.staffPage}
}

// updateSetup passes a message to the set-up pages.
func (m Model) updateSetup(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.setup, intents = setup.Update(m.setup, msg, m.look.Lang)
	return m, intents
}

func (m Model) setupPage() (page.Page, bool) {
	p, first := m.setup.Page(m.auth.forbids), m.setup.Home()
	if first {
		p.Top = slices.Concat(m.onlyRead(), m.nextStep(), p.Top)
		if !m.setup.Changed() {
			p.Top = append(m.strandedNote(), p.Top...)
		}
	}
	return p, first
}

// nextStep returns a hint to add more machines once the first is set up.
func (m Model) nextStep() []page.Block {
	if m.empty || m.setup.Changed() || len(m.list()) != 1 || m.auth.forbids(machines.InviteMachine{}) != nil {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "next_step", Glyph: "arrow-right", Text: phrase.T("admin.next_step")}}
}

// updateStaff passes a message to the staff pages.
func (m Model) updateStaff(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.staff, intents = staff.Update(m.staff, msg, m.look.Lang)
	return m, intents
}

func (m Model) staffPage() (page.Page, bool) { return m.staff.Page(m.auth.forbids), m.staff.Home() }

// ownDraft switches the set-up to the signed-in person's draft, and shows it if it has changes.
func (m Model) ownDraft() Model {
	next := m.setup.For(m.auth.who)
	if next.Who() != m.setup.Who() && next.Changed() {
		m.tab = section.Services
	}
	m.setup = next
	return m
}

// onlyRead returns a read-only notice if the user may not edit any part of the plan.
func (m Model) onlyRead() []page.Block {
	if !m.auth.Guarded() || m.auth.MayAny(plan.EditServices, plan.EditHours, plan.EditPeople, plan.EditDisplays) {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "only_read", Weight: page.Warning, Glyph: "key", Text: phrase.T("signin.only_read")}}
}
