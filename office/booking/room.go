package booking

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Room returns how much room an offer has on a date: its capacity, not a room of the building. An
// offer gives the hours and desks at which some services can be booked. A manager sees the result
// as a preview while editing the offer, which must be valid.
//
// Room ignores real bookings and all other offers. It returns the bookable times, and how many
// people can book if they fill the day from the morning on.
func Room(p *plan.Plan, offer plan.Offer, zone Zone, date calendar.Date) (times []calendar.TimeOfDay, people int) {
	onlyThisOffer := *p
	onlyThisOffer.Appointments = []plan.Offer{offer}
	s := State{Zone: zone}
	q := queue.State{Plan: onlyThisOffer}

	// A schedule is a day's hours and desks, with the visits that are booked so far. Both schedules
	// start without visits: empty stays so, and filled gets the trial bookings. The last argument
	// selects which stored bookings to include. It may be nil, since s has none to call it for.
	empty := s.schedule(&onlyThisOffer, date, nil /* include */)
	filled := s.schedule(&onlyThisOffer, date, nil /* include */)

	// The search is made as of the day before, so that all slots of the date lie ahead.
	noonBefore, _ := zone.Moment(date.AddDays(-1), noon)
	offer = offer.Filled() // with defaults for what is not set

	for _, service := range offer.Services {
		// The pool (the places and desks that this service shares with others) and the slots depend
		// on the plan and the date, but not on the visits. So they are valid for both schedules.
		pool := empty.poolOf(&q, offer, service)

		// The constant ByStaff selects the staff's channel. Unlike online booking, it needs no
		// notice and may use every place, so the whole capacity is counted.
		search := Search{Service: service, ByStaff: ByStaff}
		for b := range s.slots(&q, empty, offer, search, noonBefore) {
			if empty.fits(pool, b) {
				times = append(times, zone.TimeOfDay(b.At))
			}

			// Book this slot until it is full. Each added visit takes one of the offer's places
			// and a desk, so fits returns false at the latest when either runs out.
			for filled.fits(pool, b) {
				filled.visits = append(filled.visits, filled.visit(b))
			}
		}
	}

	slices.Sort(times)
	return slices.Compact(times), len(filled.visits)
}
