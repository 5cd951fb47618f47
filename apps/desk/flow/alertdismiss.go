package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// A desk that is cut off hears no all-clear, so its clerk may say that the alert is over. That holds
// at this desk only, and until contact is back.

func (m Model) mayDismissAlert() bool {
	return m.callsStopped() && m.signedIn() && !m.covered() && !m.contact.Current && m.now.Since(m.away) >= emergencyAfter
}

// dismissesAlert reports whether an action asks or answers that question, which it may in emergency calling too.
func (m Model) dismissesAlert(a Action) bool {
	return m.mayDismissAlert() && (a == Start || a == Accept && m.ask.about == alertOver)
}

func (m Model) dismissAlert() (Model, []Intent) {
	if m.ask.about != alertOver {
		return m.askAbout(alertOver, "")
	}
	a, _ := m.evacuation()
	m.dismissed = append(slices.Clip(m.dismissed), a.ID)
	m.ask, m.line, m.evacuated = ask{}, status{}, "" // it rings again if the office still has it
	return m, nil
}

func (m Model) inForce(a signage.Alert) bool {
	return m.now < a.Until && !slices.Contains(m.dismissed, a.ID)
}

func (m Model) dismissItem() screen.Item {
	it := m.item(Start)
	it.Label = phrase.T("dismiss.do")
	return it
}

func (m Model) alertOverShown() Line {
	return Line{Weight: Warning, Text: phrase.T("dismiss.ask"), Items: []screen.Item{m.dismissItem(), m.cancelItem()}}
}
