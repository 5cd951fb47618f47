package flow

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
)

// Closing the window must not lose work. The window first warns about changes that are not in
// effect yet, then saves the drafts of the set-up and of the content, and closes only when all of
// them have been saved. Restarting and switching the computer off wait for the drafts too.

// CloseRequested reports that the user wants to close the window.
type CloseRequested struct{}

// CloseWindow asks to close the window.
type CloseWindow struct{}

// DraftSaved is the result of setup.SaveDrafts, or of content.SaveDrafts if Content is set.
type DraftSaved struct{ Failed, Content bool }

// onCloseRequested handles a request to close the window. It first warns about unapplied changes or
// answers in the set-up guide, which the user might think are in effect. Drafts are saved before
// the window closes; a repeated request closes it without waiting.
func (m Model) onCloseRequested() (Model, []Intent) {
	if m.hasInput && !m.hasWarned && !m.needsSignIn() && !m.awaitsUpgrade() {
		switch {
		case m.setup.HasChanges():
			return m.warnInSetup(m.setup.WarnUnapplied()), nil
		case m.dates.HasUnsavedEntry():
			m.hasWarned = true
			m.tab = section.Hours
			m.isBelowCalendar = false
			m.dates = m.dates.WarnUnsaved()
			return m, nil
		case m.setup.HasGuideAnswers():
			return m.warnInSetup(m.setup.WarnGuideUnfinished()), nil
		}
	}

	return m.afterDrafts(CloseWindow{})
}

// pendingClose is an intent that ends the window, held back until the drafts are saved. The zero
// value means that the window is not closing.
type pendingClose struct {
	intent  Intent
	unsaved int // how many drafts are still being saved
}

// afterDrafts asks to save the drafts, and holds back the intent end until they are saved. It
// returns end at once if there is nothing to save, or if the window is already waiting to close.
func (m Model) afterDrafts(end Intent) (Model, []Intent) {
	m, saves := m.saveDrafts()
	isRepeatedRequest := m.closing.unsaved > 0
	if isRepeatedRequest || saves == nil {
		return m, append(saves, end)
	}

	m.closing = pendingClose{intent: end, unsaved: len(saves)}
	return m, saves
}

// warnInSetup switches to the set-up tab to show a warning before closing.
func (m Model) warnInSetup(withWarning setup.Model) Model {
	m.hasWarned = true
	m.tab, m.setup = section.Services, withWarning
	return m
}

// onDraftSaved closes a window that was waiting for its draft to be saved. If saving failed, the
// window stays open and shows a warning.
func (m Model) onDraftSaved(msg DraftSaved) (Model, []Intent) {
	isClosing := m.closing.unsaved > 0
	if msg.Failed && msg.Content {
		m.content = m.content.WarnSaveFailed()
		if isClosing {
			m.tab = section.Content
			m.closing = pendingClose{}
			m.hasCloseFailed = true
		}
		return m, nil
	}

	// From here on, a failure is that of the set-up's draft.
	if !isClosing {
		if msg.Failed {
			m.setup = m.setup.MarkDraftsUnsaved() // the next save tries again
		}
		return m, nil
	}

	if msg.Failed {
		m.closing = pendingClose{}
		m.tab, m.setup = section.Services, m.setup.WarnSaveFailed()
		return m, nil
	}

	m.closing.unsaved--
	if m.closing.unsaved > 0 {
		return m, nil
	}
	return m, []Intent{m.closing.intent}
}

// saveDrafts asks to save the drafts of the set-up and of content. Content that has failed to save at an earlier
// attempt to close is left out, or the window could never be closed.
func (m Model) saveDrafts() (Model, []Intent) {
	var setupSaves, contentSaves []Intent
	m.setup, setupSaves = m.setup.SaveDrafts()
	if !m.hasCloseFailed {
		m.content, contentSaves = m.content.SaveDrafts()
	}
	return m, append(setupSaves, contentSaves...)
}
