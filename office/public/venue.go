package public

import (
	"slices"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Most residents go to a desk's room when they are called. Some have asked to be fetched, or to be
// served on the ground floor, and must not be sent there. Kiosk, paper, phone, hall and desk would
// contradict each other if each decided that for itself, so all of them find the visit's [Venue]
// and ask [Venue.MeetingMode].
//
// A [plan.Day] is the plan with the calendar applied for one date. An appointment's [queue.Scope]
// has its further services (Also) and the desk that staff chose for it. A ticket's Legs are its
// earlier stages, so they are empty until it is transferred or continues with another service.

// Venue is where a visit can take place, whoever comes for it.
type Venue struct {
	Desks  []plan.Desk // the desks that may call, each with its room and floor on that day
	Places []Place     // their rooms

	// HasOtherAddress is set if a calendar entry has moved the service to another address, where the
	// office has no hall to wait in.
	HasOtherAddress bool

	// HasLeftBuilding is set if the service has left its own building, for another address or another site.
	HasLeftBuilding bool
}

// MeetingMode says how a resident and a clerk meet.
type MeetingMode int

// The ways to meet.
const (
	// InRoom sends the resident to one of the venue's rooms.
	InRoom MeetingMode = iota
	// ClerkFetches lets the resident wait until the clerk comes to fetch her.
	ClerkFetches
	// ClerkComesDown lets the resident wait on the ground floor, since all desks are upstairs.
	ClerkComesDown
	// OnGroundFloor keeps the resident on the ground floor, where only some of the desks are. Her
	// call says whether she goes to a room there or the clerk comes down.
	OnGroundFloor
)

// ClerkComes reports whether the clerk comes to the resident, whichever desk calls.
func (m MeetingMode) ClerkComes() bool { return m == ClerkFetches || m == ClerkComesDown }

// MeetingMode decides whether a resident with the given needs goes to a room or waits for the clerk.
// The way to another building is told to everybody, since no clerk would come from there.
func (v Venue) MeetingMode(needs []queue.Need) MeetingMode {
	resident := queue.Ticket{Needs: needs}
	comes := resident.AwaitsClerkOf // reports whether these needs make the clerk of a desk come to the resident
	staysAtDesk := func(d plan.Desk) bool { return !comes(d) }

	switch {
	case v.HasLeftBuilding || !slices.ContainsFunc(v.Desks, comes):
		return InRoom
	case resident.Needing(queue.FetchMe):
		return ClerkFetches
	case slices.ContainsFunc(v.Desks, staysAtDesk):
		return OnGroundFloor
	}
	return ClerkComesDown
}

// HasStairs reports whether any of the venue's desks is not on the ground floor.
func (v Venue) HasStairs() bool {
	return slices.ContainsFunc(v.Desks, func(d plan.Desk) bool { return !d.OnGroundFloor() })
}

// VenueOn returns the venue of a service on a day. An appointment's scope may narrow it to some of
// the desks; for any other visit the scope is zero.
func VenueOn(p *plan.Plan, day plan.Day, service plan.Service, scope queue.Scope) Venue {
	return venueOf(p, day, service, desksWithin(day, day.Desks(service.ID), scope))
}

// VenueNow returns the venue of a ticket that is not called yet, with the desks that stand in at
// the given moment. For somebody who has no ticket yet, t needs only its Service.
func VenueNow(s *queue.State, t queue.Ticket, now queue.Moment) Venue {
	day := s.Planned()
	service, _ := s.Plan.Service(t.Service)
	if desk, isReserved := reservedDesk(s, &t); isReserved {
		return venueOf(&s.Plan, day, service, []plan.Desk{day.LocatedFor(desk, t.Service)})
	}

	desks := s.DesksInUse(t.Service)

	// An appointment may lie hours ahead, when other desks are present. Of those desks, only the
	// chosen one, or the ones that serve all its services, will call it.
	if awaitsAppointment(&t) {
		if visit := DuringVisit(s, day, &t, now); hasOtherDesksThanNow(s, visit, t.Service, now) {
			desks = visit.Desks(t.Service)
		}
		scope := queue.Scope{Also: booking.AlsoOf(s.FurtherServices(&t)...), Desk: t.Scope.Desk}
		desks = desksWithin(day, desks, scope)
	}
	return venueOf(&s.Plan, day, service, desks)
}

// ClerkComes reports whether the clerk of a desk goes to the holder of a ticket when she calls it.
func ClerkComes(s *queue.State, t queue.Ticket, id plan.DeskID) bool {
	desk, _ := s.Plan.Desk(id)
	return clerkComes(&s.Plan, s.Planned(), t, desk)
}

// clerkComes is ClerkComes by the plan alone. A desk calls into the halls of its own building, so it
// is away from those who wait only if a calendar entry has moved it out.
func clerkComes(p *plan.Plan, day plan.Day, t queue.Ticket, desk plan.Desk) bool {
	if len(t.Needs) == 0 {
		return false
	}

	venue := Venue{
		Desks:           []plan.Desk{day.LocatedFor(desk, t.Service)},
		HasLeftBuilding: addressAwayFromHalls(p, day, desk, t.Service) != "",
	}
	return venue.MeetingMode(t.Needs).ClerkComes()
}

// venueOf returns the venue in which desks serve a service. If desks is empty, it uses the
// service's usual desks.
func venueOf(p *plan.Plan, day plan.Day, service plan.Service, desks []plan.Desk) Venue {
	v := Venue{
		Desks:           orUsualDesks(p, day, service.ID, desks),
		Places:          servicePlaces(p, day, service, desks),
		HasOtherAddress: day.Place(service.ID).Address != "",
	}
	v.HasLeftBuilding = v.HasOtherAddress || HasLeftBuilding(p, service, v.Desks)
	return v
}

// desksWithin returns the desk that staff chose for an appointment, or else the desks that serve all
// its services. Without such a desk, any of the given desks may call.
func desksWithin(day plan.Day, desks []plan.Desk, scope queue.Scope) []plan.Desk {
	lacksFurtherService := func(d plan.Desk) bool {
		return slices.ContainsFunc(scope.Also[:], func(id plan.ServiceID) bool { return id != "" && !day.Serves(&d, id) })
	}

	fit := slices.DeleteFunc(slices.Clone(desks), lacksFurtherService)
	if len(fit) == 0 {
		return desks
	}
	if chosen, isFit := find(fit, func(d plan.Desk) bool { return d.ID == scope.Desk }); isFit {
		return []plan.Desk{chosen}
	}
	return fit
}

// reservedDesk returns the only desk that will call a ticket which was sent to a desk or a person.
// It returns false for any other ticket, and while the reservation does not apply.
func reservedDesk(s *queue.State, t *queue.Ticket) (plan.Desk, bool) {
	if t.ForDesk == "" && t.ForPerson == "" {
		return plan.Desk{}, false
	}

	// Candidate names the desk or the person only while the reservation applies. An empty id finds
	// no desk.
	reserved := s.Candidate(t)
	id := plan.DeskID(reserved.Desk)
	if id == "" && reserved.Person != "" {
		seat, _ := find(s.Desks, func(d queue.Desk) bool { return d.Who() == reserved.Person })
		id = seat.ID
	}
	return s.Plan.Desk(id)
}

// awaitsAppointment reports whether a ticket is for an appointment, and has not been transferred
// since.
func awaitsAppointment(t *queue.Ticket) bool {
	return len(t.Legs) == 0 && (bookedTime(t) != 0 || t.Scope.Desk != "" || t.Scope.Also[0] != "")
}

// hasOtherDesksThanNow reports whether an absence begins or ends between now and the end of a visit,
// so that the visit finds other desks than somebody who is called at once.
func hasOtherDesksThanNow(s *queue.State, visit plan.Day, id plan.ServiceID, now queue.Moment) bool {
	if len(s.Plan.Calendar) == 0 {
		return false
	}

	present := DuringVisit(s, s.Planned(), &queue.Ticket{}, now) // for a ticket without an appointment, that is the present minute
	isSameDesk := func(a, b plan.Desk) bool { return a.ID == b.ID }
	desks := visit.Desks(id)
	return len(desks) > 0 && !slices.EqualFunc(desks, present.Desks(id), isSameDesk)
}
