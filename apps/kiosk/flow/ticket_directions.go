package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// A ticket tells its holder in which hall to wait, and where to go when called. public.Venue decides
// whether the holder goes to a room at all. This file adds what only the kiosk says: the hall, and
// what to do with an offline ticket if nobody comes.

// withVenue returns the entry with a venue, and with the halls in which to wait for its desks.
func (e menuEntry) withVenue(p *plan.Plan, venue public.Venue) menuEntry {
	e.venue = venue
	e.hall, e.groundHall = plan.Hall{}, plan.Hall{}
	if venue.HasOtherAddress {
		return e
	}

	// Use the hall of the first desk that offers the service itself, or else the hall of the first desk
	// that stands in for it.
	hasHall := func(d plan.Desk) bool { return len(d.Halls) > 0 }
	i := slices.IndexFunc(venue.Desks, func(d plan.Desk) bool { return hasHall(d) && d.Offers(e.service) })
	if i < 0 {
		i = slices.IndexFunc(venue.Desks, hasHall)
	}
	if i < 0 {
		return e
	}

	desk := venue.Desks[i]
	e.hall, _ = p.Hall(waitingHall(desk, venue.Desks, e.service))
	e.groundHall = e.hall
	if venue.HasStairs() && isUpstairs(p, e.hall) {
		e.groundHall = groundFloorHall(p, desk)
	}
	return e
}

// waitingHall returns the first of a desk's halls into which all the service's own desks call, or
// else the desk's first hall.
func waitingHall(d plan.Desk, desks []plan.Desk, service plan.ServiceID) plan.HallID {
	for _, hall := range d.Halls {
		if !slices.ContainsFunc(desks, func(o plan.Desk) bool { return o.Offers(service) && !o.CallsInto(hall) }) {
			return hall
		}
	}
	return d.Halls[0]
}

// isUpstairs reports whether a hall is taken to be above the ground floor. The plan gives halls no
// floor, so that is a hall into which no desk of the ground floor calls, in a building with several halls.
func isUpstairs(p *plan.Plan, hall plan.Hall) bool {
	hasOtherHall := slices.ContainsFunc(p.Halls, func(h plan.Hall) bool { return h.Site == hall.Site && h.ID != hall.ID })
	usual := p.On(calendar.Date{}) // a desk that has moved for a while says nothing of its hall
	return hasOtherHall && !slices.ContainsFunc(p.Desks, func(d plan.Desk) bool {
		return d.CallsInto(hall.ID) && usual.Located(d).OnGroundFloor()
	})
}

// groundFloorHall returns the first of a desk's halls that is not upstairs, or zero if there is none.
func groundFloorHall(p *plan.Plan, desk plan.Desk) plan.Hall {
	for _, id := range desk.Halls {
		if hall, _ := p.Hall(id); !isUpstairs(p, hall) {
			return hall
		}
	}
	return plan.Hall{}
}

// desksSeeOfflineNeeds reports whether every desk that calls without contact shows a ticket's needs.
func (s snapshot) desksSeeOfflineNeeds() bool { return s.level >= feature.OfflineTicketsRespectNeeds }

// meetingMode returns how the ticket's holder and the clerk meet.
func (t ticket) meetingMode() public.MeetingMode {
	if t.needsUnseen {
		return public.InRoom
	}
	return t.entry.venue.MeetingMode(t.needs)
}

// isFetched reports whether staff will come for the ticket's holder.
func (t ticket) isFetched() bool { return t.meetingMode() == public.ClerkFetches }

// stayHint returns what replaces the way to the desk for a person who is not to go there, or an
// empty text.
func (t ticket) stayHint() phrase.Text { return queuetext.StayHint(t.meetingMode()) }

// offlineAdvice returns what the holder of an offline ticket should do if the ticket is overlooked.
// Somebody who waits for the clerk is not sent to a desk.
func (t ticket) offlineAdvice() phrase.Text {
	if t.meetingMode() == public.InRoom {
		return phrase.T("kiosk.own_ask")
	}
	return phrase.T("kiosk.own_tell")
}

// hall returns the hall in which the ticket's holder waits, or zero if none can be named.
func (t ticket) hall() plan.Hall {
	if slices.Contains(t.needs, queue.GroundFloor) && t.meetingMode() != public.InRoom {
		return t.entry.groundHall
	}
	return t.entry.hall
}

// withBookedNeeds returns the needs that were chosen at the kiosk, after those given at booking. The
// office gives the appointment's ticket the same ones.
func (a appointment) withBookedNeeds(chosen []queue.Need) []queue.Need {
	all := slices.Clone(a.needs)
	for _, need := range chosen {
		if !slices.Contains(all, need) {
			all = append(all, need)
		}
	}
	return all
}
