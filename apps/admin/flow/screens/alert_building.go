package screens

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An evacuation usually concerns one building. This file works out in which building each screen
// is, and addresses an alert to the screens of one building.
//
// A site is one of the office's own buildings, with kiosks and desks. A unit is an institution with
// its own screens, such as a library, and the unit "" is the office itself. An alert's Audience names
// the units and screens that show it, and its Sites name the buildings whose kiosks and desks it
// concerns too.

// building is something that can be evacuated alone: a site of the plan, or else a unit that is not
// at any site. At most one field is set.
type building struct {
	site plan.SiteID
	unit plan.UnitID
}

// buildings returns the plan's sites, followed by the units that have screens in buildings of their
// own.
func (m *Model) buildings() []building {
	all := builder.Map(m.plan.Sites, func(v plan.Site) building { return building{site: v.ID} })
	if len(all) == 0 {
		all = []building{{}} // a plan without sites still has the office's own building
	}
	for _, v := range m.sortedByUnit(m.state.Screens) {
		if b, known := m.buildingOf(v); known && !slices.Contains(all, b) {
			all = append(all, b)
		}
	}
	return all
}

// buildingOf returns the building of a screen, judging by its settings, then by its hall or desk,
// and then by its unit. known is false if none of them says.
func (m *Model) buildingOf(s signage.Screen) (_ building, known bool) {
	unit, _ := m.plan.Unit(s.Settings.Unit)
	for _, site := range []plan.SiteID{s.Settings.Site, m.siteOfQueue(s.ID), unit.Site} {
		if _, known := m.plan.Site(site); known && site != "" {
			return building{site: site}, true
		}
	}

	// A unit's screen that does not show the queue is assumed to be in that unit's own building,
	// such as a school.
	return building{unit: unit.ID}, unit.ID != "" && s.Settings.Layout == signage.ContentAlone
}

// siteOfQueue returns the building whose calls a screen was set up to show, if any.
func (m *Model) siteOfQueue(id signage.ScreenID) plan.SiteID {
	setup, _ := (&machines.State{Setups: m.setups}).Setup(machines.ID(id))
	if setup.Layout == "information" { // it shows no calls
		return ""
	}

	for _, desk := range m.plan.Desks {
		if setup.Layout == "desk" && desk.Number == setup.Desk {
			department, _ := m.plan.Department(desk.Department)
			return department.Site
		}
	}

	hall, _ := m.plan.Hall(plan.HallID(setup.Hall))
	return hall.Site
}

// isInBuilding reports whether a screen is in b. It errs on the side of warning people: a screen
// whose building is unknown counts as being in each of the office's buildings.
func (m *Model) isInBuilding(b building, s signage.Screen) bool {
	own, known := m.buildingOf(s)
	if !known {
		return b.unit == ""
	}
	return own == b
}

func (m *Model) buildingName(b building) string {
	site, _ := m.plan.Site(b.site)
	return cmp.Or(site.Name.In(m.env.Lang), m.unitName(b.unit).Literal)
}

// alertIn returns an alert that is addressed to as much of a building as the user may warn. ok is
// false if that is nothing.
func (m *Model) alertIn(b building) (c signage.RaiseAlert, ok bool) {
	// A unit whose screens are all here is addressed as a whole, and any other unit screen by
	// screen. The unit "" is the office.
	for _, u := range m.units() {
		whole := signage.Audience{Units: []plan.UnitID{u}}
		if m.env.Forbids(signage.RaiseAlert{Audience: whole}) != nil {
			continue
		}

		all := m.state.Reached(whole)

		// The office's own building has kiosks and desks, so it is warned even if it has no screen.
		hasQueue := u == "" && b.unit == ""
		here := slices.DeleteFunc(slices.Clone(all), func(v signage.Screen) bool { return !m.isInBuilding(b, v) })
		if hasQueue && b.site != "" && m.level >= feature.BuildingAlerts {
			c.Sites = []plan.SiteID{b.site}
		}

		areAllHere := len(here) == len(all)
		if areAllHere && (len(all) > 0 || hasQueue) {
			c.Audience.Units = append(c.Audience.Units, u)
		} else {
			ids := builder.Map(here, func(v signage.Screen) signage.ScreenID { return v.ID })
			c.Audience.Screens = append(c.Audience.Screens, ids...)
		}
	}
	return c, len(c.Sites)+len(c.Audience.Units)+len(c.Audience.Screens) > 0
}

// ownBuildings returns the buildings in which the user may raise an alert.
func (m *Model) ownBuildings() []building {
	return slices.DeleteFunc(m.buildings(), func(b building) bool {
		_, ok := m.alertIn(b)
		return !ok
	})
}

// buildingsText names the buildings that an alert concerns.
func (m *Model) buildingsText(a signage.Alert) phrase.Text {
	all := slices.DeleteFunc(m.buildings(), func(b building) bool {
		isThere := func(v signage.Screen) bool {
			own, known := m.buildingOf(v)
			return known && own == b
		}
		reachesScreen := slices.ContainsFunc(m.state.Reached(a.Audience), isThere)
		concernsQueue := b.unit == "" && m.state.Concerns(a, m.plan, b.site)
		return !reachesScreen && !concernsQueue
	})
	return phrase.Literal(strings.Join(builder.Map(all, m.buildingName), ", "))
}
