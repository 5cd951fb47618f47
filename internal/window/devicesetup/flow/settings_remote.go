package flow

import (
	"slices"

	"okienko/office/machines"
	"okienko/office/plan"
)

// RemoteSetup brings a display's answers from Management. They count as if they had been given at its own screen.
type RemoteSetup struct{ Setup machines.Setup }

// settingsFromRemote returns the settings in effect, changed as Management has ordered.
func (m Model) settingsFromRemote(o RemoteSetup) Settings {
	a := m.applied
	a.Hall = plan.HallID(o.Setup.Hall)
	a.Layout = o.Setup.Layout
	a.Desk = o.Setup.Desk
	a.Unit = plan.UnitID(o.Setup.Unit)
	a.Inches = float64(o.Setup.Diagonal) / tenthsPerInch
	a.Distance = firstSet(m.cfg.FromFile.Distance, o.Setup.Distance)
	return a.withDefaults()
}

// AcceptsRemoteSetup reports whether settings from Management are valid, and agree with the plan
// and the machine file.
func (m Model) AcceptsRemoteSetup(o RemoteSetup) bool {
	a := m.settingsFromRemote(o)
	isDiagonalValid := a.Inches == 0 || minInches <= a.Inches && a.Inches <= maxInches // 0 means not given
	isInRange := isDiagonalValid && a.Distance >= 0

	file := m.cfg.FromFile
	fixed := Settings{Hall: file.Hall, Layout: file.Layout, Desk: file.Desk, Unit: file.Unit, Inches: file.Inches}
	agreesWithFile := fixed.or(a) == a

	return slices.Contains(Layouts, a.Layout) && isInRange && m.matchesPlan(a) && agreesWithFile
}

func (m Model) onRemoteSetup(o RemoteSetup) (Model, []Intent) {
	if !m.AcceptsRemoteSetup(o) {
		return m, nil
	}
	m.draft = m.settingsFromRemote(o)
	return m.finish()
}
