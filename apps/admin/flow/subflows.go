package flow

import (
	"slices"

	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/now"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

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

// updateWatch passes a message to the live overview.
func (m Model) updateWatch(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.watch, intents = now.Update(m.watch, msg, m.look.Lang)
	return m, intents
}

func (m Model) watchPage() (page.Page, bool) {
	p, first := m.watch.Page(), m.watch.Home()
	if first {
		p.Top = slices.Concat(m.webAlarm(), m.noDisplayAlarm(), m.mailAlarm(), m.bookingNotes(), p.Top)
	}
	return p, first
}

// updateContent passes a message to the editor of the screens' content.
func (m Model) updateContent(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.content, intents = content.Update(m.content, msg, m.writer())
	return m, intents
}

func (m Model) contentPage() (page.Page, bool) { return m.content.Page(m.writer()), m.content.Home() }

func (m Model) writer() content.User {
	u := content.User{Lang: m.look.Lang, Forbids: m.auth.forbids}
	if m.auth.Guarded() {
		u.Who = m.auth.who
	}
	return u
}

// dropped turns to the content for files dropped on the window, unless another tab is in the middle of a task.
func (m Model) dropped(files content.Dropped) (Model, []Intent) {
	if _, first := m.shown(); !m.editsContent() || !first && m.tab != contentTab {
		return m, nil
	}
	m.tab = contentTab
	return m.updateContent(files)
}

// updateStaff passes a message to the staff pages.
func (m Model) updateStaff(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.staff, intents = staff.Update(m.staff, msg, m.look.Lang)
	return m, intents
}

func (m Model) staffPage() (page.Page, bool) { return m.staff.Page(m.auth.forbids), m.staff.Home() }

// updateTrace passes a message to the audit trail pages.
func (m Model) updateTrace(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.audit, intents = audit.Update(m.audit, msg, m.look.Lang)
	return m, intents
}

func (m Model) tracePage() (page.Page, bool) { return m.audit.Page(m.auth.forbids), m.audit.Home() }

// guardTrace clears the audit search results when the user changes or loses the right to them.
func (m Model) guardTrace() Model {
	m.audit = m.audit.ForReader(m.auth.Present(), m.auth.forbids)
	return m
}
