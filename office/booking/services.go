package booking

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// One appointment can be for several services, such as an identity card and a passport. The first
// is Booking.Service, and the additional ones are Booking.Also. They are served in one visit, so
// one desk must serve them all, and the visit lasts as long as all of them together.

// MaxServices is the most services that one appointment can be for.
const MaxServices = 4

// Also lists the additional services of an appointment. Unused elements are empty and come last. It
// is an array, so that structs that contain it stay comparable.
type Also [MaxServices - 1]plan.ServiceID

// AlsoOf returns an Also with as many of ids as fit. It skips empty IDs.
func AlsoOf(ids ...plan.ServiceID) (also Also) {
	n := 0
	for _, id := range ids {
		if id != "" && n < len(also) {
			also[n] = id
			n++
		}
	}
	return also
}

// List returns the services as a new slice, or nil if there are none.
func (a Also) List() []plan.ServiceID { return append([]plan.ServiceID(nil), a.used()...) }

// used is like List, but does not copy.
func (a *Also) used() []plan.ServiceID {
	if n := slices.Index(a[:], ""); n >= 0 {
		return a[:n]
	}
	return a[:]
}

// validAfter reports whether a is a valid list for a booking whose main service is first: it has no
// gap and no overlong ID, and no service occurs twice.
func (a Also) validAfter(first plan.ServiceID) bool {
	for i, id := range a.used() {
		if id == first || len(id) > maxSetting || slices.Contains(a[:i], id) {
			return false
		}
	}
	return a == AlsoOf(a[:]...) // AlsoOf closes gaps, so a list with one differs
}

// Services returns all services of the booking, beginning with Service.
func (b Booking) Services() []plan.ServiceID {
	return append([]plan.ServiceID{b.Service}, b.Also.used()...)
}

// anyService reports whether match returns true for any of the booking's services.
func (b *Booking) anyService(match func(plan.ServiceID) bool) bool {
	return match(b.Service) || slices.ContainsFunc(b.Also.used(), match)
}

// isAmong reports whether any service of the booking is in a list.
func (b *Booking) isAmong(ids []plan.ServiceID) bool {
	return b.anyService(func(id plan.ServiceID) bool { return slices.Contains(ids, id) })
}

// isServedAt reports whether a desk has all services of the booking.
func (b *Booking) isServedAt(desk *plan.Desk) bool {
	isMissing := func(id plan.ServiceID) bool { return !slices.Contains(desk.Services, id) }
	return !b.anyService(isMissing)
}

// ServiceNames is like [Booking.ServiceName], for each of [Booking.Services].
func (b Booking) ServiceNames(q *queue.State) []plan.Names {
	names := []plan.Names{b.ServiceName(q)}
	for i, id := range b.Also.used() {
		single := Booking{Service: id}
		if i < len(b.RetiredAlso) {
			single.Retired = &b.RetiredAlso[i]
		}
		names = append(names, single.ServiceName(q))
	}
	return names
}

// Addable returns the services that can be added to an appointment for service and also, in the
// plan's order. One desk must serve them all. Online, their offers must also share that desk, and
// enough hours on some weekday.
func Addable(q *queue.State, service plan.ServiceID, also Also, channel Channel) (list []plan.ServiceID) {
	count := len(also.used())
	if !q.AtLevel(feature.BookingSeveralServices) || count == len(also) {
		return nil
	}

	b := Booking{Service: service, Also: also}
	suits := func(desk plan.Desk) bool {
		return b.isServedAt(&desk) && (channel == ByStaff || isOfferedTogether(q, b, desk))
	}

	for i := range q.Plan.Services {
		candidate := &q.Plan.Services[i]
		b.Also[count] = candidate.ID // each candidate is tried in the first unused position; suits reads b
		if !candidate.Resting && b.Also.validAfter(service) && slices.ContainsFunc(q.Plan.Desks, suits) {
			list = append(list, candidate.ID)
		}
	}
	return list
}

// isOfferedTogether reports whether, on some weekday, a desk offers all of a booking's services on-line for long enough.
func isOfferedTogether(q *queue.State, b Booking, desk plan.Desk) bool {
	shared := onlineWeek(&q.Plan, b.Service, desk)
	for _, id := range b.Also.used() {
		for weekday, hours := range onlineWeek(&q.Plan, id, desk) {
			shared[weekday] = shared[weekday].Within(hours)
		}
	}

	length := UsualMinutes(q, b.Service, b.Also, 1, calendar.Date{} /* no day in particular */)
	return slices.ContainsFunc(shared[:], func(hours calendar.Span) bool { return hours.Minutes() >= length })
}

// onlineWeek returns the weekly hours in which the offers allow a service to be booked online at
// desk.
func onlineWeek(p *plan.Plan, id plan.ServiceID, desk plan.Desk) (week calendar.Week) {
	for _, offer := range p.OffersOf(id) {
		for weekday, hours := range offer.Hours {
			if offer.WhenOpen {
				hours = calendar.AllDay()
			}
			if offer.Online > 0 && offer.Includes(&desk) {
				week[weekday] = week[weekday].Union(hours)
			}
		}
	}
	return week
}

// UsualMinutes returns the length of an appointment on a date, for which staff have given none.
func UsualMinutes(q *queue.State, service plan.ServiceID, also Also, people int, date calendar.Date) int {
	first := firstOffer(&q.Plan, service)
	return max(1, people) * minutesWith(&q.Plan, &first, also, date)
}

// firstOffer returns a service's first offer. If it has none, the result has only Minutes set, to
// the usual length of a visit.
func firstOffer(p *plan.Plan, id plan.ServiceID) plan.Offer {
	if offers := p.OffersOf(id); len(offers) > 0 {
		return offers[0]
	}
	service, _ := p.Service(id)
	return plan.Offer{Minutes: max(1, service.Minutes)}
}

// minutesWith returns how many minutes one person needs on a date for a slot of offer and the
// additional services. A service outside offer takes the length of its own first offer.
func minutesWith(p *plan.Plan, offer *plan.Offer, also Also, date calendar.Date) int {
	slot := offer.On(date).Minutes
	minutes := slot
	for _, id := range also.used() {
		if slices.Contains(offer.Services, id) {
			minutes += slot
		} else {
			minutes += firstOffer(p, id).On(date).Minutes
		}
	}
	return minutes
}

// fitsAdditionalServices reports whether each additional service of slot has an offer with room for
// the whole slot.
// The slot must be known to fit first, which is the pool of its first service.
func (s *State) fitsAdditionalServices(q *queue.State, sched *schedule, search Search, slot *Booking, first *pool, now queue.Moment) bool {
	for _, id := range slot.Also.used() {
		search.Service = id
		hasRoom := func(offer plan.Offer) bool {
			earliest, isOpen := s.bookableFrom(&offer, search.ByStaff, sched.day.Date, now)
			isInTime := isOpen && slot.At > earliest
			if !isInTime || s.peopleFor(offer, search) == 0 {
				return false
			}

			hours := s.Zone.Hours(*slot)
			if !sched.offerOf(&offer, sched.serviceOf(id)).bookable.Holds(hours.From, hours.To) {
				return false
			}
			places := sched.poolOf(q, offer, id)
			return places == first || sched.fits(places, *slot)
		}

		if !slices.ContainsFunc(s.offersFor(sched, search), hasRoom) {
			return false
		}
	}
	return true
}

// intersectDesks narrows v's desks to those that other has too. A desk that only stands in for
// either visit counts as a stand-in.
func (v *visit) intersectDesks(other visit) {
	var own, standIns []int
	for i, desk := range v.desks {
		switch j := slices.Index(other.desks, desk); {
		case j < 0: // not shared
		case i < v.ownDesks && j < other.ownDesks:
			own = append(own, desk)
		default:
			standIns = append(standIns, desk)
		}
	}

	v.desks = append(own, standIns...)
	v.ownDesks = len(own)
	v.lacksDesk = v.lacksDesk || other.lacksDesk
}
