package queue

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// An absence in the calendar can name desks that stand in for the absent desk. During the absence,
// such a desk offers the absent desk's services as well as its own. Each such arrangement is a
// [cover], and s.resolved().covers lists today's covers by the desk that stands in.

// DeskNow returns a desk of the plan, with the services for which it currently stands in added to
// its own. It returns false if the plan lacks the desk.
func (s *State) DeskNow(id plan.DeskID) (plan.Desk, bool) {
	desk := s.deskWith(id, func(c cover) bool { return s.Day.isWithin(c.hours, s.Now) })
	return desk, desk.ID != ""
}

// deskWith returns a copy of a desk of the plan, with the services of the absent desks that it
// covers. Only the covers for which applies is true count.
func (s *State) deskWith(id plan.DeskID, applies func(cover) bool) plan.Desk {
	desk := *s.plannedDesk(id)
	desk.Services = slices.Clip(desk.Services)
	for _, c := range s.resolved().covers[id] {
		for _, service := range s.plannedDesk(c.absent).Services {
			if applies(c) && !desk.Offers(service) {
				desk.Services = append(desk.Services, service)
			}
		}
	}
	return desk
}

// servicesAllDay returns a desk's own services, and those for which it stands in throughout the
// business day.
func (s *State) servicesAllDay(id plan.DeskID) []plan.ServiceID {
	return s.deskWith(id, func(c cover) bool { return c.hours == calendar.AllDay() }).Services
}

// StandsIn reports whether a desk currently stands in for an absent desk that has a service. Its
// clerk then serves that service, whatever her own list of services says.
func (s *State) StandsIn(id plan.DeskID, service plan.ServiceID) bool {
	for _, c := range s.resolved().covers[id] {
		if slices.Contains(s.plannedDesk(c.absent).Services, service) && s.Day.isWithin(c.hours, s.Now) {
			return true
		}
	}
	return false
}

// hasStandIn reports whether [State.StandsIn] is true of any desk.
func (s *State) hasStandIn(service plan.ServiceID) bool {
	for id := range s.resolved().covers { // the order does not affect the result
		if s.StandsIn(id, service) {
			return true
		}
	}
	return false
}

// Offers reports whether a desk currently has a service, as its own or as a stand-in.
func (s *State) Offers(id plan.DeskID, service plan.ServiceID) bool {
	return slices.Contains(s.plannedDesk(id).Services, service) || s.StandsIn(id, service)
}

// MayServe reports whether a person may serve a service: by her own list, or because her desk
// stands in for it.
func (s *State) MayServe(p plan.Person, service plan.ServiceID) bool {
	standsIn := func(d Desk) bool { return d.Who() == string(p.ID) && s.StandsIn(d.ID, service) }
	return p.MayServe(service) || slices.ContainsFunc(s.Desks, standsIn)
}

// CallsInto reports whether a hall shows a desk's calls for a service. The calls of a stand-in also
// go to the halls of the absent desk. That applies all day, so that a call made just before the
// absence ends can be repeated.
func (s *State) CallsInto(id plan.DeskID, service plan.ServiceID, hall plan.HallID) bool {
	return s.plannedDesk(id).CallsInto(hall) || slices.ContainsFunc(s.resolved().covers[id], func(c cover) bool {
		absent := s.plannedDesk(c.absent)
		return absent.Offers(service) && absent.CallsInto(hall)
	})
}
