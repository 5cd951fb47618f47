package setup

import (
	"okienko/apps/admin/flow/setup/draft"
	"okienko/internal/brand"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The draft holds the user's unapplied changes to the plan. This file keeps the pages in step with it
// when something other than a page changes it: a colleague adopts another plan, a stored draft is
// restored, or the draft is replaced.

// onUpdate takes the office's latest state, and carries the draft over to its plan.
func (m *Model) onUpdate(update feed.Update) {
	m.office = m.office.Updated(update)
	if update.State == nil {
		return
	}

	hadPlan := m.draft.HasBase()
	if rebase, hasChanged := m.draft.Follow(&update.State.Queue, m.office.Level); hasChanged {
		// The guide is of no use once the office has a plan, which may come from a file while it is open.
		if !hadPlan && m.draft.HasBase() && !m.nav.AtHome() {
			m.openPage(homePageID)
		}
		m.afterRebase(rebase)
	}
	m.restoreDraft()
}

// restoreDraft opens the user's stored draft, if one is waiting.
func (m *Model) restoreDraft() {
	if stored, found := m.store.TakeWaiting(m.draft.Base()); found {
		m.editor.ResetForm()
		m.afterRebase(m.draft.Restore(stored))
	}
}

// afterRebase adapts the pages to a rebased draft, and tells the user what became of her changes.
func (m *Model) afterRebase(rebase draft.Rebase) {
	m.confirming = ""

	// The list of residents whose appointments the next plan cancels may be wrong now, unless that plan
	// has been sent already.
	isListStale := m.nav.Current() == displacedPageID && !m.nav.Busy()
	if isListStale {
		m.openPage(homePageID)
	}
	m.onEditorResult(m.editor.Follow(rebase.Before, m.draft.Plan(), m.typingIn, m.nav.AtHome()))

	switch rebase.Outcome {
	case draft.NoChanges: // nothing to tell
	case draft.LostAbsences:
		m.nav.Warn(phrase.T("usual.absences_not_kept"))
	case draft.Conflicting:
		m.nav.Warn(phrase.T("setup.line_merged_both"))
	case draft.Restored:
		m.nav.Inform(phrase.T("setup.line_again"))
	case draft.DropsEntries:
		m.nav.Warn(phrase.T("usual.entry_goes"))
	case draft.MergedPlan:
		m.nav.Inform(phrase.T("setup.line_merged"))
	case draft.MergedCalendar:
		if isListStale { // otherwise the user has noticed nothing
			m.nav.Inform(phrase.T("setup.line_merged"))
		}
	}
}

// replaceDraft makes p the edited plan, and drops all earlier changes and typed texts.
func (m *Model) replaceDraft(p plan.Plan) {
	m.draft.Replace(p)
	m.editor.Restart(m.draft.Plan())
	m.leadsToCalendar = false
}

// WithLostChanges returns the model with a draft that repeats the changes to the calendar which were
// lost when the office was restored from a backup.
func (m Model) WithLostChanges(lost queue.CalendarChanges) Model {
	m.draft.RepeatLostChanges(m.office.Time(), lost)
	m.draft.CountChanges("")
	m.leadsToCalendar = true
	return m
}

// HasChanges reports whether there are unapplied changes.
func (m Model) HasChanges() bool { return m.draft.IsLoaded() && m.draft.HasChanges() }

// Draft returns the plan with the unapplied changes, or nil if there are none. The caller must not
// modify it.
func (m Model) Draft() *plan.Plan {
	if !m.HasChanges() {
		return nil
	}
	return m.draft.Plan()
}

// Brand returns the office's crest and colour from the plan in force.
func (m Model) Brand() brand.Identity { return brand.Of(m.draft.Base().BrandOf("")) }
