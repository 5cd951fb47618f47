package booking

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Searcher finds the free times of many services and dates, for new bookings through one channel.
// It is much quicker than calling [State.Free] for each, since it works out a team's day only once
// (see team.go). It is valid until the bookings, the plan or the business day change.
type Searcher struct {
	s       *State
	q       *queue.State
	channel Channel
	now     queue.Moment
	teams   teams
	planned plan.Days // of q.Plan, indexed

	today       calendar.Date
	businessDay calendar.Date // differs from today only if that day has not been opened, or the clock was set back

	firstAlike map[plan.ServiceID]plan.ServiceID // cache of findFirstAlike
	dates      map[calendar.Date]plan.Day        // cache of dayOn
	days       map[teamDate]*teamDay             // cache of dayOf
}

// teamDay is a schedule with the bookings of one team, and the free times that were found in it.
// All searches of a Searcher can share it, since the same bookings block them.
type teamDay struct {
	sched *schedule
	free  map[Search][]queue.Moment
	freed map[searchPair][]queue.Moment // cache of freedSince
}

// searchPair is a search for one person, with the service whose free times it shares under each of
// two plans; see [Searcher.sharedSearch].
type searchPair struct {
	service, previousService plan.ServiceID
	also                     Also
}

// NewSearcher returns a Searcher for the times that can be booked now.
func (s *State) NewSearcher(q *queue.State, channel Channel, now queue.Moment) *Searcher {
	return s.newSearcher(q, channel, now, teamsOf(s.Zone.Date(now), &q.Plan))
}

func (s *State) newSearcher(q *queue.State, channel Channel, now queue.Moment, t teams) *Searcher {
	businessDay, _ := calendar.ParseDate(q.Day.Date) // zero before the first day
	return &Searcher{
		s:           s,
		q:           q,
		channel:     channel,
		now:         now,
		teams:       t,
		planned:     indexedDays(&q.Plan),
		today:       s.Zone.Date(now),
		businessDay: businessDay,
		firstAlike:  make(map[plan.ServiceID]plan.ServiceID),
		dates:       make(map[calendar.Date]plan.Day),
		days:        make(map[teamDate]*teamDay),
	}
}

// First returns the earliest time of a date that is free for one person, or false if none is.
func (r *Searcher) First(service plan.ServiceID, date calendar.Date) (first queue.Moment, found bool) {
	search := Search{Service: service, ByStaff: r.channel}
	sched := r.dayOf(service, date).sched
	for _, offer := range r.s.offersFor(sched, search) {
		for at := range r.s.freeIn(r.q, sched, offer, search, r.now, nil) {
			if !found || at < first {
				first = at
				found = true
			}
			break // the offer's other times are later
		}
	}
	return first, found
}

// FreeHours returns the slots of a date that are free for one person. The slots of different offers
// may overlap.
func (r *Searcher) FreeHours(service plan.ServiceID, date calendar.Date) (slots []calendar.Span) {
	search := Search{Service: service, ByStaff: r.channel}
	sched := r.dayOf(service, date).sched
	for _, offer := range r.s.offersFor(sched, search) {
		for at := range r.s.freeIn(r.q, sched, offer, search, r.now, nil) {
			slots = append(slots, r.s.Zone.Hours(Booking{At: at, Minutes: offer.Minutes}))
		}
	}
	return slots
}

// free returns the free times of a date, in order. The search must be for a new booking through r's
// channel.
func (r *Searcher) free(search Search, date calendar.Date) []queue.Moment {
	search = r.sharedSearch(search, date)
	day := r.dayOf(search.Service, date)
	free, isKnown := day.free[search]
	if !isKnown {
		free = r.s.free(r.q, day.sched, search, r.now)
		day.free[search] = free
	}
	return free
}

// freedSince returns, in order, the free times of a date that previous does not have. The search
// must be for one person, and previous must have the same teams as r.
func (r *Searcher) freedSince(previous *Searcher, search Search, date calendar.Date) []queue.Moment {
	shared := r.sharedSearch(search, date)
	key := searchPair{shared.Service, previous.sharedSearch(search, date).Service, search.Also}
	day := r.dayOf(shared.Service, date)
	freed, isKnown := day.freed[key]
	if isKnown {
		return freed
	}

	// The old times are searched only once a slot turns out to be free, since a full day does not
	// need them. From then on, the slots that were free before need no check.
	var old []queue.Moment
	hasOld := false
	wasFree := func(at queue.Moment) bool { return slices.Contains(old, at) }
	for _, offer := range r.s.offersFor(day.sched, shared) {
		for at := range r.s.freeIn(r.q, day.sched, offer, shared, r.now, wasFree) {
			if !hasOld {
				old = previous.free(search, date)
				hasOld = true
			}
			if !wasFree(at) {
				freed = append(freed, at)
			}
		}
	}

	slices.Sort(freed)
	freed = slices.Compact(freed)
	day.freed[key] = freed
	return freed
}

// dayOf returns a date of the team that has a service.
func (r *Searcher) dayOf(service plan.ServiceID, date calendar.Date) *teamDay {
	key := teamDate{r.teams.of(service), date}
	if day := r.days[key]; day != nil {
		return day
	}

	sched := r.s.emptySchedule(&r.q.Plan, r.dayOn(date))
	sched.covers = key.team.hasService

	day := &teamDay{sched: sched, free: make(map[Search][]queue.Moment), freed: make(map[searchPair][]queue.Moment)}
	r.days[key] = day
	return day
}

// dayOn resolves a date by the plan.
func (r *Searcher) dayOn(date calendar.Date) plan.Day {
	day, isKnown := r.dates[date]
	if !isKnown {
		day = r.planned.On(date)
		r.dates[date] = day
	}
	return day
}

// forget drops what r has found for a service's team on a date, after a change of its bookings.
func (r *Searcher) forget(service plan.ServiceID, date calendar.Date) {
	delete(r.days, teamDate{r.teams.of(service), date})
}
