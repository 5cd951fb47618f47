package plan

import (
	"time"

	"okienko/office/calendar"
)

// This file answers the main question about a [Day]: whether and when a service is served. It takes
// the hours that day_hours.go computes from weeks and calendar entries, and adds three things:
// seasons (entries that offer a service only on their own days), the absences of desks, and today's
// changes by staff, such as a stop of tickets.

// Why says what has decided a service's day.
type Why int

// The reasons. If several apply, the one listed last is given.
const (
	AsUsual     Why = iota // its week
	ByBuilding             // a holiday, a day off or other hours of its building
	ByException            // an exception or an entry of its own, or of its department
	ByHand                 // staff have changed today's hours
	ByAbsence              // all its desks are absent, for the day or some hours, and nobody stands in
	OutOfSeason            // it is offered only on other days
	NoDesk                 // no desk serves it, so it needs no ticket
	NotOffered             // it is taken out of use (Service.Resting), or is unknown
)

// ServiceDay says whether and when a service is served on one date.
type ServiceDay struct {
	Hours   calendar.Span  // zero if it is closed
	Tickets calendar.Span  // when the public gets tickets; Pause is not taken out
	Pause   calendar.Break // when staff have stopped tickets, if they resume before closing
	Why     Why
	Reason  Names // the reason that staff gave for a stop

	Usual    calendar.Span // the usual hours on that weekday
	Planned  calendar.Span // the hours before today's changes by staff, even if all its desks are absent all day
	Building calendar.Span // the planned hours of its building

	TicketLimit calendar.Span // outside it the plan gives no tickets, whatever the hours are
	Early       calendar.Span // before opening, when kiosks already give tickets; not part of Tickets
	Seasonal    bool          // entries say on which days it is offered

	// TicketsEnd is when Rules.TicketsEndBefore ends the day's tickets, or zero if it does not. Tickets includes that,
	// but TicketLimit does not.
	TicketsEnd calendar.TimeOfDay
	Cause
}

// TicketHours returns when the public gets tickets unless staff stop them.
func (s ServiceDay) TicketHours() calendar.Span {
	return endedAt(s.Hours.Within(s.TicketLimit), s.TicketsEnd)
}

// endedAt returns the part of hours before end, which is a ServiceDay.TicketsEnd. An end of zero
// leaves hours as they are.
func endedAt(hours calendar.Span, end calendar.TimeOfDay) calendar.Span {
	if end == 0 {
		return hours
	}
	return hours.Within(calendar.Span{To: end})
}

// IsOffered reports whether the service has a queue on the days on which it is open.
func (s ServiceDay) IsOffered() bool { return s.Why < OutOfSeason }

// IsOnDuty reports whether the plan has the service open at a time when its building is closed.
func (s ServiceDay) IsOnDuty() bool { return s.Planned.Within(s.Building) != s.Planned }

// IsByAppointment reports whether the service is open, but the plan lets the public take no ticket all day.
func (s ServiceDay) IsByAppointment() bool {
	return s.Hours.Valid() && !s.Hours.Within(s.TicketLimit).Valid()
}

// Service returns a service's day. It starts from the planned day, applies what staff have done
// today, and then closes a service that is not offered or that nobody serves.
func (d Day) Service(id ServiceID) ServiceDay {
	service := d.settings(id)
	if service == nil {
		return ServiceDay{Why: NotOffered}
	}
	day := d.planned(service)

	// hasQueueToday is false on any date but today's, and for a service whose queue residents do not see.
	today, hasQueueToday := d.today.service(id)
	// The queue's hours replace the planned ones. But if a new plan has closed the service today, the queue may still have
	// its earlier hours. Those count only if staff set them by hand.
	if hasQueueToday && (d.today.ByHand || day.Planned.Valid()) {
		day.Hours = today.Hours
		day.Reason = today.Reason
		day.Tickets, day.Pause = today.tickets()
		day.Tickets = day.Tickets.Within(day.TicketLimit)
	}

	if day.Hours != day.Planned {
		day.Why = ByHand
	}

	// Today's queue knows who really serves, such as a department that helps just today. Only without it does the plan say
	// whether the service has a desk, and whether all its desks are absent.
	switch {
	case service.Resting:
		day.Why = NotOffered
	case !hasQueueToday && !d.isServed(id):
		day.Why = NoDesk
	case day.Why == OutOfSeason: // it stays closed for that reason, even if its desks are absent too
	case today.Absent, !hasQueueToday && !d.openInAbsence && d.AllAbsent(id):
		// So far NoEnd and ForGood describe the entry that decided the hours. They stay only if it closes the service too.
		isClosedAnyway := !day.Planned.Valid()
		isClosedWithoutEnd := isClosedAnyway && day.NoEnd
		day.Why = ByAbsence
		day.NoEnd = isClosedWithoutEnd || d.isAbsentWithoutEnd(id)
		day.ForGood = isClosedAnyway && day.ForGood
	default:
		day.TicketsEnd, _ = d.plan.Rules.EndOfTickets(day.Hours, day.TicketLimit)
		day.Tickets = endedAt(day.Tickets, day.TicketsEnd)
		day.Early = d.earlyTicketHours(day)
		return day
	}

	// Every case but the default closes the service.
	day.Hours = calendar.Span{}
	day.Tickets = calendar.Span{}
	day.Pause = calendar.Break{}
	return day
}

// earlyTicketHours returns the minutes before a service opens in which kiosks give its tickets. There are none unless it gives tickets
// right from its opening.
func (d Day) earlyTicketHours(day ServiceDay) calendar.Span {
	if !day.Tickets.Valid() || day.Tickets.From != day.Hours.From {
		return calendar.Span{}
	}

	firstTicket := day.Hours.From - calendar.TimeOfDay(d.plan.Rules.TicketsBefore)
	return calendar.Span{From: firstTicket, To: day.Hours.From}.Within(day.TicketLimit)
}

// planned returns a service's day by the plan, even if all its desks are absent all day.
func (d Day) planned(s *Service) ServiceDay {
	who := d.plan.serviceSubject(s)
	r := d.resolver(who)
	day := ServiceDay{
		Building:    r.base.Hours,
		Usual:       d.usualHours(who),
		TicketLimit: r.ticketLimit(),
	}
	if d.hasBuildingEntry() {
		day.Building = d.opening(subject{site: who.site}).Hours
	}

	day.Planned, day.Cause = r.resolve()
	byOwnEntry := day.Entry != "" && day.isOwn
	// One of Service.Exceptions is the reason only if no entry is, and the building is not closed anyway.
	byServiceException := r.hasException && day.Entry == "" && day.Building.Valid()
	switch {
	case day.Planned == day.Usual:
		day.Why = AsUsual
	case byOwnEntry, byServiceException:
		day.Why = ByException
	default:
		day.Why = ByBuilding
	}

	day.Seasonal = d.isSeasonal(who)
	if day.Seasonal && !r.isInSeason() {
		day.Planned = calendar.Span{}
		day.Usual = calendar.Span{}
		day.Why = OutOfSeason
		day.Cause = Cause{}
	}

	// Take out the hours in which absences for part of the day leave the service without a desk.
	if staffed := day.Planned.Within(d.staffedHours(s)); staffed != day.Planned {
		day.Planned = staffed
		day.Why = ByAbsence
		day.NoEnd = false
		day.ForGood = false
	}

	day.Hours = day.Planned
	day.Tickets = day.Planned.Within(day.TicketLimit)
	return day
}

// ServiceHours returns the hours of a service's building on d, and the service's own, which default to the building's.
// Callers intersect the two to get ServiceDay.Planned. So that a duty survives this, it is added to the building's hours.
func (p *Plan) ServiceHours(s Service, d calendar.Date) (building, own calendar.Span) {
	building, own = p.baseHours(s, d)

	// The base hours are right, unless entries or the department's week have changed the day.
	if day := p.On(d).planned(&s); day.Building != building || day.Planned != building.Within(own) {
		return day.Building.Union(day.Planned), day.Planned
	}
	return building, own
}

// Rests reports whether the settings have taken a service out of use.
func (d Day) Rests(id ServiceID) bool {
	service := d.settings(id)
	return service != nil && service.Resting
}

// ownSpan returns the hours that a service's own week gives for a weekday. If both its week and the
// building's are closed on that weekday, it returns the hours for the case that the building opens
// anyway, as on a working Saturday. A service that is open on all the building's usual days then
// opens too, from its earliest to its latest time. Any other service stays closed.
func ownSpan(building, own *calendar.Week, day time.Weekday) calendar.Span {
	if own[day].Valid() || building[day].Valid() {
		return own[day]
	}

	for weekday, usual := range building {
		if usual.Valid() && !own[weekday].Valid() {
			return calendar.Span{}
		}
	}
	return calendar.Cover(own[:]...)
}
