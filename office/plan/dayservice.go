package plan

import (
	"slices"

	"okienko/office/calendar"
)

// Why says what has decided a service's day.
type Why int

// The reasons. Where several hold, the last is given.
const (
	AsUsual     Why = iota // its week
	ByBuilding             // a holiday, a day off or other hours of its building
	ByException            // an exception of its own
	ByHand                 // staff have changed today's hours
	ByAbsence              // all its desks are absent, and nobody stands in
	NoDesk                 // no desk serves it, so it needs no ticket
	NotOffered             // it rests, or is unknown
)

// ServiceDay says whether and when a service is served on one date.
type ServiceDay struct {
	Hours   calendar.Span  // zero if it is closed
	Tickets calendar.Span  // when the public gets tickets, but for Pause
	Pause   calendar.Break // a stop that ends before closing
	Why     Why
	Reason  Names // that staff gave for a stop

	Usual    calendar.Span // on that weekday
	Planned  calendar.Span // if somebody served it, and staff changed nothing today
	Building calendar.Span // likewise, of its building
}

// IsOffered reports whether the service has a queue on the days on which it is open.
func (s ServiceDay) IsOffered() bool { return s.Why < NoDesk }

// Service returns a service's day.
func (d Day) Service(id ServiceID) ServiceDay {
	service, known := d.plan.Service(id)
	if !known {
		return ServiceDay{Why: NotOffered}
	}
	day := d.planned(service)
	today, isToday := d.today.service(id)
	if isToday && (d.today.ByHand || day.Planned.Valid()) { // a day that a new plan has closed keeps its past hours in the log
		day.Hours, day.Reason = today.Hours, today.Reason
		day.Tickets, day.Pause = today.tickets()
	}
	if day.Hours != day.Planned {
		day.Why = ByHand
	}
	switch {
	case service.Resting:
		day.Why = NotOffered
	case !isToday && !d.plan.Served(id):
		day.Why = NoDesk
	case today.Absent, !isToday && !d.openInAbsence && d.AllAbsent(id):
		day.Why = ByAbsence
	default:
		return day
	}
	day.Hours, day.Tickets, day.Pause = calendar.Span{}, calendar.Span{}, calendar.Break{}
	return day
}

// planned returns a service's day by its own calendar and its building's.
func (d Day) planned(s Service) ServiceDay {
	building, own := d.spans(s)
	hours := building.Hours.Within(own)
	day := ServiceDay{Hours: hours, Tickets: hours, Planned: hours, Usual: building.Usual, Building: building.Hours}
	if s.Hours != (calendar.Week{}) {
		day.Usual = day.Usual.Within(s.Hours[d.Date.Weekday()])
	}
	switch {
	case hours == day.Usual:
	case building.Open && slices.ContainsFunc(s.Exceptions, func(e Exception) bool { return e.Has(d.Date) }):
		day.Why = ByException
	default:
		day.Why = ByBuilding
	}
	return day
}

func (d Day) spans(s Service) (building Opening, own calendar.Span) {
	department, _ := d.plan.Department(s.Department)
	hours := d.plan.HoursOf(department.Site)
	building = d.openingBy(hours)
	own = building.Hours
	if s.Hours != (calendar.Week{}) {
		own = ownSpan(hours.Week, s.Hours, d.Date)
	}
	return building, withExceptions(own, s.Exceptions, d.Date)
}

// ServiceHours returns the hours of a service's building on d, and its own, which are the building's if
// it has none. ServiceDay.Planned is what they share.
func (p *Plan) ServiceHours(s Service, d calendar.Date) (building, own calendar.Span) {
	opening, own := p.On(d).spans(s)
	return opening.Hours, own
}

// Rests reports whether a service is not offered.
func (d Day) Rests(id ServiceID) bool { return d.plan.Rests(id) }

// AllAbsent reports whether every desk of a service is absent, and so is every desk that the plan lets help.
func (d Day) AllAbsent(id ServiceID) (absent bool) {
	if len(d.plan.Absences) == 0 {
		return false
	}
	service, _ := d.plan.Service(id)
	for i := range d.plan.Desks {
		if desk := &d.plan.Desks[i]; desk.Offers(id) || d.plan.helps(desk, service.Department) {
			if absent = d.Absent(desk.ID); !absent {
				break
			}
		}
	}
	return absent
}

// Bookable returns the hours from whose start an offer's slots for a service are counted. A slot must also lie
// within the service's hours.
func (d Day) Bookable(o Offer, id ServiceID) calendar.Span {
	if !o.WhenOpen {
		return o.Hours[d.Date.Weekday()]
	}
	service, _ := d.plan.Service(id)
	return d.planned(service).Planned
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
