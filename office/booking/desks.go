package booking

import (
	"slices"

	"okienko/office/plan"
)

// IsLengthened reports whether staff have given the booking more time than any offer of its service
// would. No slot is long enough for it, so only [Amend] can move it.
func (b Booking) IsLengthened(p *plan.Plan, zone Zone) bool {
	isLongEnough := func(offer plan.Offer) bool {
		return b.Minutes <= b.Places()*minutesWith(p, &offer, b.Also, zone.Date(b.At))
	}
	return b.Extra && !slices.ContainsFunc(p.OffersOf(b.Service), isLongEnough)
}

// narrowsDesks reports whether a chosen desk or additional services may rule out some desks of the
// booking's service.
func (b *Booking) narrowsDesks() bool { return b.Desk != "" || b.Also[0] != "" }

// mayGoTo reports whether a desk is the chosen one or, if none was chosen, has all of the booking's services.
func (b *Booking) mayGoTo(desk *plan.Desk) bool {
	if desk.ID == b.Desk {
		return true
	}
	return b.Desk == "" && b.isServedAt(desk)
}

// PlaceOn returns the building and room to which the holder is sent. The caller narrows day to the
// booking's hours, with [plan.Day.During].
//
// The result is the service's usual place for that day, unless a chosen desk or additional services
// leave only one room of that building.
func (b Booking) PlaceOn(p *plan.Plan, day plan.Day) plan.Place {
	place := day.Place(b.Service)
	if !b.narrowsDesks() || place.Address != "" { // Address is set if the service has moved out of its building
		return place
	}

	var rooms []plan.Location
	for _, desk := range day.Desks(b.Service) {
		if b.mayGoTo(&desk) {
			if department, _ := p.Department(desk.Department); department.Site != place.Site {
				return place
			}
			rooms = append(rooms, day.LocationFor(desk, b.Service))
		}
	}

	rooms = slices.Compact(rooms)
	if len(rooms) == 1 && rooms[0].Room != "" {
		place.Location = rooms[0]
	}
	return place
}
