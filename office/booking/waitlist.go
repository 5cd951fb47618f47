package booking

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A holder who wants an earlier day can join the waiting list. When a time becomes free, it is
// reserved for the first booking on the list that can use it, and that holder gets a mail. The
// reservation, a "proposal", is stored as a Booking in the phase Proposed. The holder accepts it
// with Move. If they decline it or it expires, it passes to the next booking on the list.
//
// Booking.Earlier is when a booking joined the list, or zero if it is not on the list. A proposal
// copies that field, so that it can pass to whoever is behind. A family's booking has a "place" for
// each person, and these places are consecutive slots.

// WaitForEarlier puts a booking on the waiting list, or takes it off. The list is in the order in
// which the bookings joined.
type WaitForEarlier struct {
	Booking ID   `json:"booking"`
	Wanted  bool `json:"wanted"`
}

// DeclineEarlier passes the time that is proposed to a booking on to the next booking on the
// waiting list. The declining booking stays on the list.
type DeclineEarlier struct {
	Booking ID `json:"booking"`
}

// Kind names the command in the log.
func (WaitForEarlier) Kind() string { return "wait_for_earlier" }

// Kind names the command in the log.
func (DeclineEarlier) Kind() string { return "decline_earlier" }

func (c WaitForEarlier) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	b, refusal := s.upcomingBooking(q, s.booking(c.Booking), now)
	switch {
	case refusal != nil:
		return nil, refusal
	case !c.Wanted:
		s.booking(b.ID).Earlier = 0
		s.endProposal(q, b.ID, now)
	case !s.canMailHolder(b) || b.Phase == Unconfirmed:
		return nil, refuse(NeedsMail)
	default:
		s.booking(b.ID).Earlier = cmp.Or(b.Earlier, now) // a repeat keeps its position
	}
	return changedEvents(b), nil
}

func (c DeclineEarlier) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	b, refusal := s.upcomingBooking(q, s.booking(c.Booking), now)
	if refusal != nil {
		return nil, refusal
	}
	s.endProposal(q, b.ID, now)
	return changedEvents(b), nil
}

// waitlistPosition is a position on the waiting list. The zero value precedes all.
type waitlistPosition struct {
	since queue.Moment
	id    ID
}

func (w waitlistPosition) compare(o waitlistPosition) int {
	return cmp.Or(cmp.Compare(w.since, o.since), cmp.Compare(w.id, o.id))
}

func (b *Booking) waitsForEarlier() bool { return b.Phase == Booked && b.Earlier != 0 }

// endProposal passes the time that is proposed to a booking, if any, to the next booking on the
// list.
func (s *State) endProposal(q *queue.State, id ID, now queue.Moment) {
	proposal, proposed := s.Proposal(id)
	if !proposed {
		return
	}

	s.remove(proposal.ID)
	s.dropMail(func(m Mail) bool { return m.Booking == id && m.Kind == EarlierMail && m.By == "" })
	s.proposePlacesOf(q, proposal, waitlistPosition{since: proposal.Earlier, id: id}, now)
}

// endLostProposals ends the proposals of times that the office no longer has.
func (s *State) endLostProposals(q *queue.State) {
	var waiting []ID
	for i := range s.Bookings {
		if b := &s.Bookings[i]; b.Phase == Proposed && s.isNoLongerOffered(q, *b) {
			waiting = append(waiting, b.For)
		}
	}

	for _, id := range waiting {
		s.endProposal(q, id, q.Now)
	}
}

// proposer hands out free times to the waiting list during one command.
type proposer struct {
	*Searcher           // under the current plan
	previous  *Searcher // under the plan before; set only by proposeNewPlaces

	waiting  []waiter              // in the order of the list
	unwanted map[queue.Moment]bool // the times that nobody could use, since the last proposal
}

// waiter is a booking on the waiting list that gets mail and has no proposal yet.
type waiter struct {
	*Booking               // a copy
	date     calendar.Date // of the booking; only earlier days are proposed
}

func (w waiter) position() waitlistPosition { return waitlistPosition{since: w.Earlier, id: w.ID} }

// search returns the search for the times that w could have.
func (w waiter) search() Search { return Search{Service: w.Service, Also: w.Also, People: w.People} }

// newProposer returns a proposer for the bookings behind a position, or nil if there are none.
// otherPlans are the plans besides q.Plan under which its teams must be separate.
func (s *State) newProposer(q *queue.State, after waitlistPosition, now queue.Moment, otherPlans ...*plan.Plan) *proposer {
	hasProposal := make(map[ID]bool)
	for i := range s.Bookings {
		if b := &s.Bookings[i]; b.Phase == Proposed {
			hasProposal[b.For] = true
		}
	}

	var waiting []waiter
	for i := range s.Bookings {
		b := &s.Bookings[i]
		if b.waitsForEarlier() && !hasProposal[b.ID] && s.canMailHolder(*b) {
			waiting = append(waiting, waiter{Booking: new(*b), date: s.Zone.Date(b.At)})
		}
	}
	waiting = slices.DeleteFunc(waiting, func(w waiter) bool { return w.position().compare(after) <= 0 })
	if len(waiting) == 0 {
		return nil
	}
	slices.SortFunc(waiting, func(a, b waiter) int { return a.position().compare(b.position()) })

	teams := teamsOf(s.Zone.Date(now), append(otherPlans, &q.Plan)...)
	return &proposer{
		Searcher: s.newSearcher(q, Online, now, teams),
		waiting:  waiting,
		unwanted: make(map[queue.Moment]bool),
	}
}

// proposePlacesOf proposes each slot that b has given up to the bookings behind the given position
// on the waiting list.
func (s *State) proposePlacesOf(q *queue.State, b Booking, after waitlistPosition, now queue.Moment) {
	p := s.newProposer(q, after, now)
	if p == nil {
		return
	}

	if !b.isInSlots() { // its time does not divide into slots, so everybody who waits is tried within it
		for _, w := range slices.Clone(p.waiting) {
			if s.Zone.Date(b.At).Before(w.date) {
				p.proposeWithin(w, queue.Interval{From: b.At, To: b.Ends()})
			}
		}
		return
	}

	for place := range b.Places() {
		p.propose(b.At.Add(b.placeOffset(place)))
	}
}

// propose reserves a time that has become free for the first booking on the waiting list that can
// use it.
func (p *proposer) propose(at queue.Moment) {
	if p.unwanted[at] {
		return
	}

	date := p.s.Zone.Date(at)
	for _, w := range p.waiting {
		if date.Compare(w.date) < 0 && p.proposeAround(w, at) {
			return
		}
	}
	p.unwanted[at] = true
}

// proposeAround proposes to w a time that includes at, and reports whether it did.
func (p *proposer) proposeAround(w waiter, at queue.Moment) bool {
	if !w.isInSlots() {
		return p.proposeWithin(w, queue.Interval{From: at, To: at + 1}) // just that instant
	}

	// A family takes several places in a row. The free time is tried as its first place, then as
	// its second, and so on. With slots of 15 minutes and 10:00 free, a family of two is offered
	// 10:00-10:30 or else 9:45-10:15.
	for place := range w.Places() {
		if p.proposeTo(w, at.Add(-w.placeOffset(place))) {
			return true
		}
	}
	return false
}

// isInSlots reports whether each of a booking's places is one slot of an offer. That is not so if
// staff made it beyond the offers, or if it has additional services, which add their own lengths.
func (b *Booking) isInSlots() bool { return !b.Extra && b.Also[0] == "" }

// proposeWithin proposes to w the first free time that overlaps freed, and reports whether it did.
func (p *proposer) proposeWithin(w waiter, freed queue.Interval) bool {
	date := p.s.Zone.Date(freed.From)
	length := time.Duration(UsualMinutes(p.q, w.Service, w.Also, w.People, date)) * time.Minute
	for _, at := range p.free(w.search(), date) {
		if freed.Overlaps(at, at.Add(length)) {
			return p.proposeTo(w, at)
		}
	}
	return false
}

// proposeTo reserves a time for w and mails its holder. It returns false if the time is not free, or too short.
func (p *proposer) proposeTo(w waiter, at queue.Moment) bool {
	s, q := p.s, p.q
	date := s.Zone.Date(at)
	if !slices.Contains(p.free(w.search(), date), at) || w.IsLengthened(&q.Plan, p.s.Zone) { // staff may have made it longer than any slot
		return false
	}

	wanted := Booking{
		ID:      ID(Digest(string(w.ID) + strconv.FormatInt(int64(at), 10))), // derived, since the rules have no randomness
		Service: w.Service,
		Also:    w.Also,
		At:      at,
		People:  queue.StoredPeople(w.People),
		For:     w.ID,
		Earlier: w.Earlier,
	}
	proposal, refusal := s.slotIn(q, p.dayOf(w.Service, date).sched, wanted, w.search(), anyLength, p.now)
	if refusal != nil || s.checkNew(wanted) != nil {
		return false
	}

	// The proposal also expires when its time can no longer be booked online, since it could not be
	// accepted then.
	proposal.Phase = Proposed
	proposal.Until = s.proposalEnd(q, at, p.now)
	for _, service := range w.Services() {
		proposal.Until = min(proposal.Until, s.onlineUntil(q, service, at, p.now))
	}

	s.put(proposal)
	s.queueMail(*w.Booking, EarlierMail, p.now)

	p.waiting = slices.DeleteFunc(p.waiting, func(other waiter) bool { return other.ID == w.ID })
	p.forget(w.Service, date)
	if p.previous != nil {
		p.previous.forget(w.Service, date)
	}
	clear(p.unwanted)
	return true
}

// proposalEnd returns when a proposal of the time at expires, if it is made now. The night does not
// count towards [ProposeFor]: a proposal that is made an hour before the night has the remaining
// hours in the morning. The exception is a time before the next noon, which would be gone before
// anybody else could be asked.
func (s *State) proposalEnd(q *queue.State, at, now queue.Moment) queue.Moment {
	end := now.Add(ProposeFor)

	nextDay := s.Zone.Date(now) // the day of the next morning, which in the small hours is today
	if s.Zone.TimeOfDay(now) >= nightTo {
		nextDay = nextDay.AddDays(1)
	}
	evening, _ := s.Zone.Moment(nextDay.AddDays(-1), nightFrom)
	morning, _ := s.Zone.Moment(nextDay, nightTo)
	nextNoon, _ := s.Zone.Moment(nextDay, noon)

	if !q.AtLevel(feature.NightExtendsProposals) || end <= evening || at < nextNoon {
		return end
	}

	// The part of ProposeFor that falls after the evening is moved to the morning. A proposal made at
	// 20:00 has one hour until 21:00, and two more from 7:00. One made at night has all three.
	leftForMorning := end.Since(max(now, evening))
	return morning.Add(leftForMorning)
}

// proposeNewPlaces proposes the times that are free under q.Plan but were not under previous,
// earliest first. The bookings on the waiting list have had their chance at all other times.
func (s *State) proposeNewPlaces(q *queue.State, previous *plan.Plan) {
	p := s.newProposer(q, waitlistPosition{}, q.Now, previous)
	if p == nil {
		return
	}

	before := &queue.State{Plan: *previous, Day: q.Day, Stops: q.Stops}
	p.previous = s.newSearcher(before, Online, q.Now, p.teams)
	change := s.changeOf(q, previous, p.teams)
	for _, search := range s.awaitedSearches() {
		team := p.teams.of(search.Service)
		for n := range bookableDays(&q.Plan, search.Service) {
			date := p.today.AddDays(n)
			isAwaited := func(w waiter) bool { return date.Compare(w.date) < 0 }
			if !change.affects(team, date) || !slices.ContainsFunc(p.waiting, isAwaited) {
				continue
			}

			for _, at := range p.freedSince(p.previous, search, date) {
				p.propose(at)
			}
		}
	}
}

// awaitedSearches returns the distinct searches, for one person, of all bookings on the waiting list.
func (s *State) awaitedSearches() (searches []Search) {
	for i := range s.Bookings {
		b := &s.Bookings[i]
		if search := (Search{Service: b.Service, Also: b.Also}); b.waitsForEarlier() && !slices.Contains(searches, search) {
			searches = append(searches, search)
		}
	}
	return searches
}
