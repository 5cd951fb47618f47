package player

import (
	"okienko/internal/text/closures"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

// closureNotices are those that the calendar gives the screen's unit.
type closureNotices struct {
	basis closureBasis
	items []signage.Item
}

type closureBasis struct {
	plan *plan.Plan
	unit plan.UnitID
	date calendar.Date
}

func (m Model) withClosures() Model {
	basis := closureBasis{m.stock.Plan, m.screen().Settings.Unit, calendar.DateOf(m.clock.now.Time(), m.config.Zone)}
	if basis != m.closures.basis && basis.plan != nil {
		m.closures = closureNotices{basis, closures.Of(basis.plan, basis.unit, basis.date, m.config.Zone)}
	}
	return m
}
