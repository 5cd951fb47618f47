package flow

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Monitors reports how many monitors are connected.
type Monitors struct{ Count int }

// UseMonitor asks to move the window to a monitor, counted from 1.
type UseMonitor struct{ Number int }

const monitorID = "monitor"

// hasScreenButton reports whether the page is one of the questions that offer the choices
// about the screen itself.
func (m Model) hasScreenButton() bool {
	return slices.Contains([]step{stepChoosePrinter, stepDiagonal, stepHeight, stepChooseLayout, stepSetByFile}, m.step)
}

// withScreenButton adds a button after Back. Where Okienko owns the outputs, the button opens the
// page for picture and sound. Elsewhere, and on that page itself, it moves the window to the next
// monitor, if there is a choice.
func (m Model) withScreenButton(buttons []screen.Item) []screen.Item {
	canChooseMonitor := m.monitors > 1 && m.cfg.FromFile.Monitor == 0
	var b screen.Item
	switch {
	case m.hasScreenButton() && m.cfg.OwnsOutputs:
		b = page.Button(outputsID, phrase.T("settings.do_outputs"), "sliders")
	case (m.hasScreenButton() || m.step == stepOutputs) && canChooseMonitor:
		b = page.Button(monitorID, phrase.T("settings.do_monitor", "Number", strconv.Itoa(m.nextMonitor())), "screen")
	default:
		return buttons
	}

	at := 0
	if len(buttons) > 0 && buttons[0].ID == backID {
		at = 1
	}
	return slices.Insert(buttons, at, b)
}

// Monitor returns the chosen monitor, counted from 1, or 0.
func (m Model) Monitor() int { return firstSet(m.cfg.FromFile.Monitor, m.saved.Monitor) }

// nextMonitor returns the number after the chosen monitor, wrapping round to 1.
func (m Model) nextMonitor() int { return max(1, m.Monitor())%max(1, m.monitors) + 1 }

func (m Model) changeMonitor() (Model, []Intent) {
	m.saved.Monitor = m.nextMonitor()
	return m, nil
}
