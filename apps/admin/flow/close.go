package flow

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
)

// CloseAsked reports that the user wants to close the window.
type CloseAsked struct{}

// CloseWindow asks to close the window.
type CloseWindow struct{}

// DraftKept is the result of setup.KeepDrafts, or of content.Keep if Content is set.
type DraftKept struct{ Failed, Content bool }

// closeAsked handles a request to close the window. It first warns about unapplied changes or
// answers in the set-up guide, which the user might think are in effect. Drafts are saved before
// the window closes; a repeated request closes it without waiting.
func (m Model) closeAsked() (Model, []Intent) {
	if m.acted && !m.warned && !m.needsSignIn() {
		switch {
		case m.setup.Changed():
			return m.warn(m.setup.NotApplied()), nil
		case m.setup.Answered():
			return m.warn(m.setup.NotOpened()), nil
		}
	}
	return m.afterDrafts(CloseWindow{})
}

// ending is an intent that ends the window, held back until the drafts are saved.
type ending struct {
	intent  Intent
	unsaved int
}

// afterDrafts saves the drafts, and then asks for end. A repeated request does not wait.
func (m Model) afterDrafts(end Intent) (Model, []Intent) {
	m, keep := m.keepDraft()
	if m.closes.unsaved > 0 || keep == nil {
		return m, append(keep, end)
	}
	m.closes = ending{end, len(keep)}
	return m, keep
}

// warn switches to the set-up tab to show a warning before closing.
func (m Model) warn(of setup.Model) Model {
	m.warned, m.tab, m.setup = true, section.Services, of
	return m
}

// draftKept closes a window that was waiting for its draft to be saved. If saving failed, the
// window stays open and shows a warning.
func (m Model) draftKept(msg DraftKept) (Model, []Intent) {
	if msg.Failed && msg.Content {
		if m.content = m.content.NotKept(); m.closes.unsaved > 0 {
			m.tab, m.closes, m.closeFailed = section.Content, ending{}, true
		}
		return m, nil
	}
	if m.closes.unsaved == 0 {
		if msg.Failed {
			m.setup = m.setup.KeepAgain()
		}
		return m, nil
	}
	if msg.Failed {
		m.tab, m.closes, m.setup = section.Services, ending{}, m.setup.NotKept()
		return m, nil
	}
	if m.closes.unsaved--; m.closes.unsaved > 0 {
		return m, nil
	}
	return m, []Intent{m.closes.intent}
}

func (m Model) keepDraft() (Model, []Intent) {
	var keep, more []Intent
	m.setup, keep = m.setup.Keep()
	if !m.closeFailed {
		m.content, more = m.content.Keep()
	}
	return m, append(keep, more...)
}
