package setup

import (
	"reflect"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/guide"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Unapplied changes survive when the window closes or another person signs in. Package draft decides what
// is stored. This file asks the program to write it, and has the warnings shown when the window closes.

// Drafts holds each person's stored draft.
type Drafts = draft.ByPerson

// SaveDrafts is an intent to store the drafts on this computer. They return in [Config] at the next
// start.
type SaveDrafts struct{ Drafts Drafts }

// SaveDrafts asks to store the drafts if they have changed since the last request.
func (m Model) SaveDrafts() (Model, []Intent) {
	m.saveDrafts()
	return m.takeIntents()
}

func (m *Model) saveDrafts() {
	if !m.draft.IsLoaded() {
		return
	}
	if all, hasChanged := m.store.Save(m.openDraft(), m.office.Now); hasChanged {
		m.request(SaveDrafts{Drafts: all})
	}
}

// openDraft returns the user's unapplied work in its stored form.
func (m *Model) openDraft() draft.Stored {
	if !m.draft.HasBase() {
		return draft.Stored{Guide: m.guide}
	}
	return m.draft.ToStore()
}

// MarkDraftsUnsaved is called after a failed write. It makes the next save store the drafts even if
// they are unchanged.
func (m Model) MarkDraftsUnsaved() Model {
	m.store.MarkUnsaved()
	return m
}

// ForPerson returns the model with the draft of the person who has signed in. Changes made before
// anyone had a PIN go to the first person who signs in.
func (m Model) ForPerson(who plan.PersonID) Model {
	if who == m.store.Owner() || who == "" || !m.draft.IsLoaded() {
		return m
	}

	// Nobody was signed in, so the changes or a new office's guide stay open, and only get an owner.
	if m.store.Owner() == "" && (m.draft.HasChanges() || !m.draft.HasBase()) {
		m.store.Claim(who, m.openDraft())
		return m
	}

	// The previous person's changes are put away, and the pages start again from the plan in force.
	m.store.SwitchTo(who, m.openDraft())
	m.hasDepartment = false
	m.files = fileState{}
	m.nav.Reset()
	m.replaceDraft(*m.draft.Base())
	m.openPage(homePageID)

	m.restoreDraft()
	m.draft.CountChanges("")
	return m
}

// DraftOwner returns the owner of the current draft.
func (m Model) DraftOwner() plan.PersonID { return m.store.Owner() }

// WarnSaveFailed warns that closing the window will lose the changes, and says what to do.
func (m Model) WarnSaveFailed() Model { return m.withReviewWarning("setup.line_not_kept") }

// WarnUnapplied shows the unapplied changes before the window closes.
func (m Model) WarnUnapplied() Model { return m.withReviewWarning("setup.line_not_applied") }

// withReviewWarning returns the model with the review open, and the text of key as a warning.
func (m Model) withReviewWarning(key string) Model {
	m.showNavItem(section.Services)
	m.openReview()
	m.nav.Warn(phrase.T(key))
	return m
}

// HasGuideAnswers reports whether the guide has answers that have not been applied.
func (m Model) HasGuideAnswers() bool {
	return m.draft.IsLoaded() && !m.draft.HasBase() && !reflect.DeepEqual(m.guide, guide.Answers{Name: m.cfg.Office})
}

// WarnGuideUnfinished shows the guide with a warning that the office is not set up yet.
func (m Model) WarnGuideUnfinished() Model {
	m.openPage(guidePageID)
	m.nav.Warn(phrase.T("setup.line_not_opened"))
	return m
}
