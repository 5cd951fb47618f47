package diary

import (
	"maps"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Each day of the week says how many appointments it has, and when the next can be booked. Only the
// offers count, which are the hours set up for appointments. Staff can still book other times as an
// exception.

// outlook says whether a service can be booked on a day. Among several services, the greatest
// outlook applies.
type outlook int

const (
	noHours      outlook = iota
	notYet               // the day is further ahead than the offers can be booked
	overForToday         // today's hours have passed, or staff have stopped the service
	full
	free
)

var outlookTexts = map[outlook]string{
	noHours:      "diary.no_hours",
	notYet:       "diary.not_yet",
	overForToday: "diary.over_for_today",
	full:         "diary.full",
}

// availability is an outlook with its first free time, if it has one.
type availability struct {
	outlook outlook
	at      queue.Moment
	service plan.ServiceID // that is free then
}

func (a availability) isBetterThan(b availability) bool {
	if a.outlook != b.outlook {
		return a.outlook > b.outlook
	}
	return a.at < b.at
}

// serviceDay is the key of content.available.
type serviceDay struct {
	service plan.ServiceID
	date    calendar.Date
}

// reusableAvailability returns a copy of what c has found out about free times, if that is still true
// for key. Finding them is too costly to repeat for each typed letter. c may be nil.
func (c *content) reusableAvailability(key contentKey) map[serviceDay]availability {
	if c != nil && c.key.bookings == key.bookings && c.key.plan == key.plan && c.key.minute == key.minute {
		return maps.Clone(c.available)
	}
	return map[serviceDay]availability{}
}

// bestAvailability returns the earliest free time of any of the services, or why there is none.
func (c *content) bestAvailability(s session.Session, services []plan.Service, date calendar.Date) (best availability) {
	for _, v := range services {
		key := serviceDay{v.ID, date}
		a, isKnown := c.available[key]
		if !isKnown {
			a = availabilityOf(s, v.ID, date)
			c.available[key] = a
		}
		if a.isBetterThan(best) {
			best = a
		}
	}
	return best
}

func availabilityOf(s session.Session, id plan.ServiceID, date calendar.Date) availability {
	p := &s.Office.Plan
	if !p.TakesBookings(id) {
		return availability{outlook: noHours}
	}

	search := booking.Search{Service: id, ByStaff: booking.ByStaff}
	if times := s.Bookings.Free(s.Office, search, date, s.Now); len(times) > 0 {
		return availability{outlook: free, at: times[0], service: id}
	}

	// A day is full only if it would have a free time without any appointments. A closure or an
	// absence does not make it full.
	unbooked := booking.State{Zone: s.Bookings.Zone}
	if len(unbooked.Free(s.Office, search, date, s.Now)) > 0 {
		return availability{outlook: full}
	}

	day := p.On(date)
	for _, offer := range p.OffersOf(id) {
		switch hours := day.Bookable(offer, id).Within(day.Service(id).Hours); {
		case !hours.Valid():
		case date == s.Today():
			return availability{outlook: overForToday}
		case s.Today().AddDays(offer.Horizon).Before(date):
			return availability{outlook: notYet}
		}
	}
	return availability{outlook: noHours}
}

// summary returns how many of a day's seats are booked for the services, and what is free.
func (c *content) summary(s session.Session, services []plan.Service, date calendar.Date, seats []booking.Seat) page.DaySummary {
	isCalledOff := func(seat booking.Seat) bool { return seat.Withdrawn }
	count := len(slices.DeleteFunc(slices.Clone(seats), isCalledOff))
	summary := page.DaySummary{Booked: phrase.Plural("diary.booked", count)}
	if date.Before(s.Today()) {
		return summary
	}

	a := c.bestAvailability(s, services, date)
	summary.Free = phrase.T(outlookTexts[a.outlook])
	switch a.outlook {
	case free:
		summary.Free = phrase.T("diary.first_free", "Time", s.FormatTime(a.at))
		summary.Room = page.HasFreeTime
		summary.FirstFree = int(s.Bookings.Zone.TimeOfDay(a.at))
	case full:
		summary.Room = page.IsFull
	}
	return summary
}
