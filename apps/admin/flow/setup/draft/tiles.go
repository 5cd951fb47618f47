package draft

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The kiosk's first page has room for only a few tiles, so a service that is put there may push another
// into a group. If the newcomer has a season, which is the days on which it is offered, the other tile
// should be back outside that season. The plan records that in [plan.Service.Displaces]. The user may give
// the season and the place in either order, so this file looks at the result of every edit.

// noteDisplacedTiles sets Displaces in each service of edited that has just become a seasonal service on
// the first page, and clears it in each that has just ceased to be one. base is the plan in force, and
// before is the draft before the edit.
func noteDisplacedTiles(base, before, edited *plan.Plan) {
	was, is := seasonalOnFirstPage(before), seasonalOnFirstPage(edited)
	if slices.Equal(was, is) {
		return
	}

	for i := range edited.Services {
		s := &edited.Services[i]
		wasThere, isThere := slices.Contains(was, s.ID), slices.Contains(is, s.ID)
		if wasThere && !isThere {
			s.Displaces = ""
		}

		// A new service gets its final ID when the draft is sent, and does not arrive anew by that.
		_, hasSameID := before.Service(s.ID)
		if isThere && !wasThere && hasSameID && !edit.OnFirstPage(base.Menu, s.ID) {
			s.Displaces = unclaimedTile(base, edited)
		}
	}
}

// seasonalOnFirstPage returns the services on the first page for which the calendar has a season.
func seasonalOnFirstPage(p *plan.Plan) (all []plan.ServiceID) {
	for i := range p.Calendar {
		if p.Calendar[i].What != plan.OfferedOnly {
			continue
		}
		for _, id := range p.Calendar[i].Who.Services {
			if edit.OnFirstPage(p.Menu, id) {
				all = append(all, id)
			}
		}
	}
	return all
}

// unclaimedTile returns the last service that the draft has moved from the first page into a group, and
// that no service is said to displace yet. It returns "" if there is none.
func unclaimedTile(base, edited *plan.Plan) plan.ServiceID {
	for _, tile := range slices.Backward(base.Menu) {
		id := tile.Service
		isInGroup := id != "" && edit.OnMenu(edited.Menu, id) && !edit.OnFirstPage(edited.Menu, id)
		if isInGroup && !slices.ContainsFunc(edited.Services, func(s plan.Service) bool { return s.Displaces == id }) {
			return id
		}
	}
	return ""
}
