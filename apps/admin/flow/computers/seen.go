package computers

import (
	"math"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
)

// isAbsent reports whether nothing runs on a machine, as far as the members that answer can tell.
func (m Model) isAbsent(one machines.Machine) bool {
	if c, known := m.condition(one.ID); one.Keeps {
		return known && !c.Reachable
	}
	heard := m.contact.Current && len(m.programs.running) > 0 && m.office.level >= office.RollOutLevel // older programs do not report
	return heard && m.programs.running[one.ID] == nil
}

func (m Model) isOnline(one machines.Machine) bool {
	c, _ := m.condition(one.ID)
	return m.contact.Current && (c.Reachable || m.programs.running[one.ID] != nil && !m.isAbsent(one))
}

// seenCell says when a machine's programs last reported: the time if that was today, or else the date.
// It is empty if no member has heard them since it started.
func (m Model) seenCell(one machines.Machine) page.Cell {
	if m.isOnline(one) {
		return page.Cell{Text: phrase.T("computers.seen_now"), Tone: page.Dim, Order: math.MaxInt64}
	}
	at := m.programs.seen.Last(one.ID)
	if ago, heard := m.programs.gone[one.ID]; heard {
		at = max(at, m.programs.at.Add(-ago.Round(time.Second)))
	}
	switch {
	case at == 0:
		return page.Cell{}
	case m.date(at) == m.date(m.now):
		return page.Cell{Text: phrase.Words(m.clock(at)), Order: int64(at)}
	}
	return page.Cell{Text: phrase.Words(m.date(at)), Order: int64(at)}
}
