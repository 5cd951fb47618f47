package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// The bar is the compact, always-on-top form of the window. It shows the current and next tickets,
// the applicable keys and the status line. A question that needs more space opens the full window
// until it is answered.

// switchForm toggles between the full window and the bar.
func (m Model) switchForm() (Model, []Intent) {
	m.thin = !m.thin
	return m, m.rememberLook()
}

// barItem returns the Bar button, labelled for the current form.
func (m Model) barItem() screen.Item {
	it := m.item(Bar)
	if m.thin {
		it.Label = phrase.T("desk.do.bar_whole")
	}
	return it
}

// fitsBar reports whether the screen can be shown in the bar.
func (m Model) fitsBar(s *Screen) bool {
	switch m.ask.about {
	case rowMenu, issued, bookingMenu, callingOff, arranged:
		return false
	case nothing:
		return true
	}
	alarmed := len(s.Notices) > 0 && s.Notices[0].Weight == Alarm
	return !m.ask.writes() && !alarmed
}
