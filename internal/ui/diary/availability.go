package diary

import (
	"maps"
	"slices"
	"sync"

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

// serviceDay is a service on a date.
type serviceDay struct {
	service plan.ServiceID
	date    calendar.Date
}

// findings holds what has been found out about the services' days. In a large office that is too
// costly to repeat for each typed letter.
type findings struct {
	available map[serviceDay]availability
	hours     map[serviceDay]calendar.Span   // when the service is open
	freeSlots map[serviceDay][]calendar.Span // only for days that are drawn by the hour
}

// reusableFindings returns a copy of c's findings, if they are still true for key. c may be nil.
func (c *content) reusableFindings(key contentKey) findings {
	if c != nil && c.key.bookings == key.bookings && c.key.plan == key.plan && c.key.minute == key.minute {
		return findings{available: maps.Clone(c.available), hours: maps.Clone(c.hours), freeSlots: maps.Clone(c.freeSlots)}
	}
	return findings{
		available: map[serviceDay]availability{},
		hours:     map[serviceDay]calendar.Span{},
		freeSlots: map[serviceDay][]calendar.Span{},
	}
}

// findDay adds the hours of some services on a date to f and, unless the date is past, their availability.
func (f findings) findDay(s session.Session, services []plan.Service, date calendar.Date) {
	var unknown []plan.ServiceID
	for i := range services {
		if _, isKnown := f.hours[serviceDay{services[i].ID, date}]; !isKnown {
			unknown = append(unknown, services[i].ID)
		}
	}
	if len(unknown) == 0 {
		return
	}

	day := s.Office.Plan.On(date)
	if date == s.Today() { // staff may have changed its hours
		day = s.Office.Days(s.Now, s.Location(s.Now)).On(date)
	}
	for _, id := range unknown {
		f.hours[serviceDay{id, date}] = day.Service(id).Hours
	}
	if date.Before(s.Today()) {
		return
	}

	searcher := s.Bookings.NewSearcher(s.Office, booking.ByStaff, s.Now)
	for _, id := range unknown {
		f.available[serviceDay{id, date}] = availabilityOf(s, searcher, id, date)
	}
}

// bestAvailability returns the earliest free time of any of the services, or why there is none.
// findDay must have been called for them.
func (f findings) bestAvailability(services []plan.Service, date calendar.Date) (best availability) {
	for i := range services {
		if a := f.available[serviceDay{services[i].ID, date}]; a.isBetterThan(best) {
			best = a
		}
	}
	return best
}

// freeBoxes returns the hours of a date in which any of the services can be booked. findDay must
// have been called for them.
func (f findings) freeBoxes(s session.Session, services []plan.Service, date calendar.Date) (boxes []page.Box) {
	searcher := sync.OnceValue(func() *booking.Searcher { return s.Bookings.NewSearcher(s.Office, booking.ByStaff, s.Now) })
	var slots []calendar.Span
	for i := range services {
		day := serviceDay{services[i].ID, date}
		if f.available[day].outlook == free && f.freeSlots[day] == nil {
			f.freeSlots[day] = searcher().FreeHours(day.service, date)
		}
		slots = append(slots, f.freeSlots[day]...)
	}

	// Slots that touch or overlap become one box.
	slices.SortFunc(slots, func(a, b calendar.Span) int { return int(a.From - b.From) })
	for _, slot := range slots {
		if last := len(boxes) - 1; last >= 0 && int(slot.From) <= boxes[last].To {
			boxes[last].To = max(boxes[last].To, int(slot.To))
		} else {
			boxes = append(boxes, page.Box{Kind: page.Free, From: int(slot.From), To: int(slot.To), Text: phrase.T("diary.free")})
		}
	}
	return boxes
}

func availabilityOf(s session.Session, searcher *booking.Searcher, id plan.ServiceID, date calendar.Date) availability {
	p := &s.Office.Plan
	if !p.TakesBookings(id) {
		return availability{outlook: noHours}
	}

	if at, isFree := searcher.First(id, date); isFree {
		return availability{outlook: free, at: at, service: id}
	}

	// A day is full only if it would have a free time without any appointments. A closure or an
	// absence does not make it full.
	unbooked := booking.State{Zone: s.Bookings.Zone}
	search := booking.Search{Service: id, ByStaff: booking.ByStaff}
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
	count := 0
	for i := range seats {
		if !seats[i].Withdrawn {
			count++
		}
	}

	summary := page.DaySummary{Booked: phrase.Plural("diary.booked", count)}
	if date.Before(s.Today()) {
		return summary
	}

	a := c.bestAvailability(services, date)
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
