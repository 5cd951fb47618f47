package plan

import "okienko/office/calendar"

// ServiceHours returns the hours of a service's building on d, and its own, which are the building's if
// it has none. It is open while both are.
func (p *Plan) ServiceHours(s Service, d calendar.Date) (building, own calendar.Span) {
	department, _ := p.Department(s.Department)
	hours := p.HoursOf(department.Site)
	building = hours.Hours(d).Hours
	own = building
	if s.Hours != (calendar.Week{}) {
		own = ownSpan(hours.Week, s.Hours, d)
	}
	return building, withExceptions(own, s.Exceptions, d)
}

// ownSpan returns the hours that a service's own week gives for d. On an exceptional opening
// day, such as a working Saturday, a service that opens on all the building's usual days opens
// too, from its earliest to its latest time.
func ownSpan(building, own calendar.Week, d calendar.Date) calendar.Span {
	if own[d.Weekday()].Valid() || building[d.Weekday()].Valid() {
		return own[d.Weekday()]
	}
	for weekday, usual := range building {
		if usual.Valid() && !own[weekday].Valid() {
			return calendar.Span{}
		}
	}
	return calendar.Cover(own[:]...)
}
