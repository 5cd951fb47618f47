package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// A window that has lost its office shows the joining pages over its own screen, and works on beneath
// them. Nothing changes until an office has admitted the machine.

// Leave asks to show the program's own screen again.
type Leave struct{}

// How long the pages cover a residents' screen without input, in MembershipChecked messages (one a second).
const (
	lostIdleTicks = 30
	lostBusyTicks = 300 // somebody has to compare the digits at the manager's computer
)

func (c Config) isPublic() bool { return c.Role == "kiosk" || c.Role == "hall" }

// updateLost is Update for a window that has lost its office.
func updateLost(m Model, msg Msg) (Model, []Intent) {
	switch msg.(type) {
	case Joined, Restored:
		return m, []Intent{m.start}
	case MembershipChecked:
		m.idleTicks++
		isAbandoned := m.idleTicks >= lostBusyTicks || m.idleTicks >= lostIdleTicks && !m.isBusy()
		if m.cfg.isPublic() && isAbandoned {
			return m, []Intent{Leave{}}
		}
		return m, nil
	}

	// These two pages are not offered here: the running program has its own pages to manage and rescue the office.
	next, intents := update(m, msg)
	if next.step == stepStart || next.step == stepEnterRecoveryKey {
		return m, []Intent{Leave{}}
	}
	return next, intents
}

// lostNotes says why the page is offered and what joining again does. A kiosk tells a resident the
// way back instead.
func (m Model) lostNotes() []page.Block {
	if m.cfg.Role == "kiosk" {
		return []page.Block{{Kind: page.Note, Severity: page.Warning, Text: phrase.T("rejoin.for_staff")}}
	}
	return []page.Block{
		{Kind: page.Body, Text: phrase.T("rejoin.why")},
		{Kind: page.Note, Severity: page.Warning, Text: phrase.T("rejoin.effect")},
	}
}
