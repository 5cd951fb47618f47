package draft

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The kiosk's first page has room for only a few tiles, so a service that is put there may push another
// into a group. If the newcomer has a season, which is the days on which it is offered, the other tile
// should be back outside that season. The season may be given months later, in the calendar. So the plan
// always records in [plan.Service.Displaces] which tile had to leave, and only a season gives that an effect.

// noteDisplacedTiles sets Displaces in each service of edited that has just come to the first page. base
// is the plan in force, and before is the draft before the edit.
func noteDisplacedTiles(base, before, edited *plan.Plan) {
	var left []int // the services that have just left the first page, by index
	for i := range edited.Services {
		s := &edited.Services[i]
		wasThere, isThere := edit.OnFirstPage(before.Menu, s.ID), edit.OnFirstPage(edited.Menu, s.ID)
		if wasThere && !isThere {
			left = append(left, i)
		}
		if wasThere || !isThere {
			continue
		}

		// A new service gets its final ID when the draft is sent, and does not arrive anew by that.
		_, hasSameID := before.Service(s.ID)
		if edit.OnFirstPage(base.Menu, s.ID) {
			old, _ := base.Service(s.ID)
			s.Displaces = old.Displaces // the user has taken her change back
		} else if hasSameID {
			s.Displaces = unclaimedTile(base, edited)
		}
	}

	// A service that was pushed out can return, and may then have to give way itself. Any other forgets its place.
	for _, i := range left {
		if s := &edited.Services[i]; !isClaimed(edited, s.ID) {
			s.Displaces = ""
		}
	}
}

// isClaimed reports whether a service on the first page is said to displace the service id.
func isClaimed(p *plan.Plan, id plan.ServiceID) bool {
	return slices.ContainsFunc(p.Services, func(s plan.Service) bool { return s.Displaces == id && edit.OnFirstPage(p.Menu, s.ID) })
}

// unclaimedTile returns the last service that the draft has moved from the first page into a group, and
// that no service is said to displace yet. It returns "" if there is none.
func unclaimedTile(base, edited *plan.Plan) plan.ServiceID {
	for _, tile := range slices.Backward(base.Menu) {
		id := tile.Service
		isInGroup := id != "" && edit.OnMenu(edited.Menu, id) && !edit.OnFirstPage(edited.Menu, id)
		if isInGroup && !isClaimed(edited, id) {
			return id
		}
	}
	return ""
}
