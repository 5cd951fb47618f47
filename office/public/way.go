package public

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// WayTo returns the building and rooms in which some desks serve a service on the business day, for somebody who is
// sent there from a department. If any is in that department's building, the others are left out, and the building is
// zero. Otherwise it is the first one's.
func WayTo(s *queue.State, desks []plan.Desk, id plan.ServiceID, from plan.DepartmentID) (other plan.Site, rooms []string) {
	siteOf := func(id plan.DepartmentID) plan.SiteID { in, _ := s.Plan.Department(id); return in.Site }
	site := siteOf(from)
	if len(desks) > 0 && !slices.ContainsFunc(desks, func(d plan.Desk) bool { return siteOf(d.Department) == site }) {
		site = siteOf(desks[0].Department)
		other, _ = s.Plan.Site(site)
	}
	for _, d := range desks {
		if room := s.Planned().LocationFor(d, id).Room; siteOf(d.Department) == site && room != "" && !slices.Contains(rooms, room) {
			rooms = append(rooms, room)
		}
	}
	return other, rooms
}

// ClosureOf returns the advice for a service that an absence or the calendar has closed for the business day, unless
// somebody serves it all the same. There is none for any other.
func ClosureOf(s *queue.State, id plan.ServiceID) Advice {
	if opens, closes := s.HoursOf(id); s.Day.Open && closes <= opens && s.OverToday(id) && !s.Planned().Rests(id) {
		return adviceOn(&s.Plan, id, s.Planned().Date, Absence)
	}
	return AbsenceOf(s, id)
}
