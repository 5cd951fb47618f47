package flow

import (
	"okienko/apps/admin/flow/section"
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

// closeState says how far an attempt to close the window has come.
type closeState struct {
	hasWarned bool // about unapplied work; any input clears it

	// While drafts are being saved, end is the intent that will end the window afterwards.
	unsaved int
	end     Intent

	// skipsContent is set once the content's drafts have failed to save. The next attempt leaves
	// them out, or the window could never be closed.
	skipsContent bool
}

// isWaiting reports whether the window will close as soon as its drafts are saved.
func (c closeState) isWaiting() bool { return c.unsaved > 0 }

// onCloseRequested handles a request to close the window. It first warns about unapplied changes or
// answers in the set-up guide, which the user might think are in effect. Drafts are saved before
// the window closes; a repeated request closes it without waiting.
func (m Model) onCloseRequested() (Model, []Intent) {
	canSeeWork := m.hasInput && !m.needsSignIn() && !m.awaitsUpgrade()
	if !canSeeWork || m.closing.hasWarned {
		return m.afterDrafts(CloseWindow{})
	}

	switch {
	case m.setup.HasChanges():
		m.tab = section.Services
		m.setup = m.setup.WarnUnapplied()
	case m.dates.HasUnsavedEntry():
		m.tab = section.Hours
		m.isBelowCalendar = false
		m.dates = m.dates.WarnUnsaved()
	case m.setup.HasGuideAnswers():
		m.tab = section.Services
		m.setup = m.setup.WarnGuideUnfinished()
	default:
		return m.afterDrafts(CloseWindow{})
	}
	m.closing.hasWarned = true
	return m, nil
}

// afterDrafts asks to save the drafts, and holds back the intent end until they are saved. It
// returns end at once if there is nothing to save, or if the window is already waiting to close.
func (m Model) afterDrafts(end Intent) (Model, []Intent) {
	m, saves := m.saveDrafts()
	if m.closing.isWaiting() || saves == nil {
		return m, append(saves, end)
	}

	m.closing.unsaved = len(saves)
	m.closing.end = end
	return m, saves
}

// onDraftSaved closes a waiting window once its last draft is saved. Drafts are also saved while
// the user works, and then only a failure matters.
func (m Model) onDraftSaved(msg DraftSaved) (Model, []Intent) {
	switch {
	case msg.Failed && msg.Content:
		return m.onContentSaveFailed(), nil
	case msg.Failed:
		return m.onSetupSaveFailed(), nil
	case !m.closing.isWaiting():
		return m, nil
	}

	m.closing.unsaved--
	if m.closing.isWaiting() {
		return m, nil
	}
	return m, []Intent{m.closing.end}
}

// onContentSaveFailed warns in the content's section. A waiting window stays open and shows that.
func (m Model) onContentSaveFailed() Model {
	m.content = m.content.WarnSaveFailed()
	if m.closing.isWaiting() {
		m.closing.unsaved = 0
		m.closing.skipsContent = true
		m.tab = section.Content
	}
	return m
}

// onSetupSaveFailed keeps a waiting window open, with a warning. Otherwise the next save tries again.
func (m Model) onSetupSaveFailed() Model {
	if !m.closing.isWaiting() {
		m.setup = m.setup.MarkDraftsUnsaved()
		return m
	}

	m.closing.unsaved = 0
	m.tab = section.Services
	m.setup = m.setup.WarnSaveFailed()
	return m
}

// saveDrafts asks to save the drafts of the set-up and of content.
func (m Model) saveDrafts() (Model, []Intent) {
	var setupSaves, contentSaves []Intent
	m.setup, setupSaves = m.setup.SaveDrafts()
	if !m.closing.skipsContent {
		m.content, contentSaves = m.content.SaveDrafts()
	}
	return m, append(setupSaves, contentSaves...)
}
