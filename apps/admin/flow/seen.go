package flow

import (
	"slices"
	"time"

	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/machines"
)

// isAbsent reports whether nothing runs on a machine, as far as the members that answer can tell.
func (m Model) isAbsent(one machines.Machine) bool {
	if c, known := m.condition(one.ID); one.Keeps {
		return known && !c.Reachable
	}
	heard := m.contact.Current && len(m.programs.running) > 0 && m.office.level >= office.RollOutLevel // older programs do not report
	return heard && !slices.ContainsFunc(m.programs.running, func(s remote.Status) bool { return s.Machine == one.ID })
}

// lastSeen returns when a machine's programs last reported: the time if that was today, or else the date.
// It is empty if no member has heard them since it started.
func (m Model) lastSeen(one machines.Machine) string {
	at := m.programs.seen.Last(one.ID)
	if ago, heard := m.programs.gone[one.ID]; heard {
		at = max(at, m.programs.at.Add(-ago.Round(time.Second)))
	}
	switch {
	case at == 0:
		return ""
	case m.date(at) == m.date(m.now):
		return m.clock(at)
	}
	return m.date(at)
}

// absence returns the state of a machine that may be off.
func (m Model) absence(one machines.Machine) phrase.Text {
	if when := m.lastSeen(one); when != "" {
		return phrase.T("computers.state_absent_since", "When", when)
	}
	return phrase.T("computers.state_absent")
}
