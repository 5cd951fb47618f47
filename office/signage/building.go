package signage

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// StoppingAt returns the alerts that stop the queue in a building, the most urgent first. Kiosks
// belong to no unit, so they follow the units that are under the same roof.
func (s *State) StoppingAt(p *plan.Plan, site plan.SiteID, now queue.Moment) []Alert {
	alerts := without(s.Alerts, func(a Alert) bool { return !a.StopsCalls() || a.isOver(now) || !s.covers(a.Audience, p, site) })
	slices.SortStableFunc(alerts, byUrgency)
	return alerts
}

// covers reports whether an audience has a screen in a building, or would have if one hung there.
func (s *State) covers(a Audience, p *plan.Plan, site plan.SiteID) bool {
	if a.Everywhere && len(a.Tags) == 0 {
		return true
	}
	screens := s.Reached(a)
	for _, unit := range a.Units {
		if some := (Screen{Settings: Settings{Unit: unit, Layout: ContentAlone}}); a.Includes(some) {
			screens = append(screens, some)
		}
	}
	return slices.ContainsFunc(screens, func(v Screen) bool {
		if unit, _ := p.Unit(v.Settings.Unit); unit.Site != "" {
			return unit.Site == site || site == ""
		}
		return v.Settings.Unit == "" || v.Settings.Layout != ContentAlone // it may hang in any building of the queue
	})
}
