package booking

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file plans a desk for each appointment of a day, which is called seating it. Staff see the
// result in their diary, and the review withdraws an appointment that gets no desk.
//
// The offers are the hours and desks that residents can book; an extra appointment is one that staff
// have made beyond them. A withdrawn appointment stays booked, and is restored if it gets a desk
// again. A visit is a booking with the desks that could serve it: first its own desks, and then any
// stand-ins, which take over from an absent colleague.

// Seat is a booking with the desk that is planned for it. The desk only guides staff: the queue
// gives the ticket to whichever desk calls it. Seat.Desk shadows Booking.Desk, which is the desk
// that staff have chosen, if any.
type Seat struct {
	Booking
	Desk plan.DeskID // "" if the plan has no place for it

	// Undecided is set if Desk is tentative. Either a closure or an absence without an end date
	// must be over by then, or staff must bring back the calendar that a restore has lost.
	Undecided bool
}

// Seats returns the appointments of a date under p, sorted by time. It assumes that a closure or an
// absence without an end date still applies on that date.
func (s *State) Seats(p *plan.Plan, date calendar.Date) []Seat { return s.seats(p, p.On(date)) }

// SeatsAt is like [State.Seats], but gives a tentative desk to the appointments that are still
// Undecided at now. A withdrawn appointment is never undecided, since restoring it would promise
// that the closure or absence is over by then.
func (s *State) SeatsAt(p *plan.Plan, date calendar.Date, now queue.Moment) []Seat {
	return s.seatsAt(plan.Days{Plan: p}, date, now)
}

// seatsAt is [State.SeatsAt] for a plan's days, which a caller that goes through many dates has indexed.
func (s *State) seatsAt(days plan.Days, date calendar.Date, now queue.Moment) []Seat {
	p := days.Plan
	day := days.On(date)
	seats := s.seats(p, day)

	// Appointments that were brought back after a restore keep a desk for a while.
	for i := range seats {
		if seat := &seats[i]; seat.Desk == "" && now < seat.ReviewFrom && !seat.Withdrawn {
			seat.assignTentativeDesk(p)
		}
	}

	// A closure or an absence without an end date takes no desk until shortly before the date.
	// Until then, appointments are also seated on day.Certain, which is the day without such
	// entries. Both lists have the same bookings in the same order.
	if day.IsCertain() || now >= s.decidedAt(p, date) {
		return seats
	}
	for i, tentative := range s.seats(p, day.Certain()) {
		if seats[i].Desk == "" && tentative.Desk != "" && !tentative.Withdrawn {
			seats[i].Desk = tentative.Desk
			seats[i].Undecided = true
		}
	}
	return seats
}

// assignTentativeDesk gives a seat the first desk that could serve it, whoever is absent, and marks it Undecided.
func (seat *Seat) assignTentativeDesk(p *plan.Plan) {
	for i := range p.Desks {
		if desk := &p.Desks[i]; seat.mayGoTo(desk) {
			seat.Desk = desk.ID
			seat.Undecided = true
			return
		}
	}
}

// DecideDays is how many days before an Undecided appointment it is withdrawn, at the latest.
const DecideDays = 3

// maxDecideDays covers the longest run of holidays.
const maxDecideDays = 7

// decidedAt returns when the undecided appointments of a date are withdrawn. That is at noon, so
// that staff have the morning to end the calendar entry. A working day must remain before the date,
// since on other days no computer may be on to notify the holders.
func (s *State) decidedAt(p *plan.Plan, date calendar.Date) queue.Moment {
	// The deadline is on the last working day before the date, or DecideDays before it if that is
	// earlier. For a Thursday it is on Monday. For a Monday it is on Friday.
	days := 1
	for days < maxDecideDays && !p.Hours.Hours(date.AddDays(-days)).Open {
		days++
	}

	deadline, _ := s.Zone.Moment(date.AddDays(-max(days, DecideDays)), noon)
	return deadline
}

// seats plans a desk for each appointment of a day. A visit that has ended takes no desk that
// another appointment needs, since its time may have been booked again.
func (s *State) seats(p *plan.Plan, day plan.Day) []Seat {
	bookings := s.On(day.Date)
	seats := s.seatAll(p, day, bookings)

	hasEnded := func(b Booking) bool { return b.Ended }
	lacksDesk := func(seat Seat) bool { return seat.Desk == "" }
	if !slices.ContainsFunc(bookings, hasEnded) || !slices.ContainsFunc(seats, lacksDesk) {
		return seats
	}

	for _, other := range s.seatAll(p, day, slices.DeleteFunc(slices.Clone(bookings), hasEnded)) {
		i := slices.IndexFunc(seats, func(seat Seat) bool { return seat.ID == other.ID })
		seats[i] = other
	}
	return seats
}

// seatAll plans a desk for each appointment among a day's bookings: first for those within the
// offers, and then for the extra ones.
func (s *State) seatAll(p *plan.Plan, day plan.Day, bookings []Booking) []Seat {
	sched := s.emptySchedule(p, day)
	sched.indexFor(bookings)
	sched.visits = make([]visit, 0, len(bookings))
	for _, b := range bookings {
		if b.Phase == Unconfirmed || b.Phase == Booked || b.Phase == Arrived {
			sched.visits = append(sched.visits, sched.visit(b))
		}
	}
	unseatReplaced(sched.visits) // withdrawn visits give way to the extra appointments that took their time

	isExtra := func(v visit) bool { return v.Extra }
	offered := sched.visits
	if slices.ContainsFunc(offered, isExtra) {
		offered = slices.DeleteFunc(slices.Clone(offered), isExtra)
	}

	desks, isShort := assignDesks(p, offered)

	// With too few desks, a second pass chooses who keeps their time. In older logs, which have no
	// calendar entries, the earlier visit simply wins.
	if isShort && usesCalendar(p) {
		desks, _ = assignDesks(p, selectVisitsToKeep(offered))
	}
	if len(offered) < len(sched.visits) {
		seatExtras(p, sched.visits, desks)
	}

	seats := make([]Seat, len(sched.visits))
	for i, v := range sched.visits {
		seats[i] = Seat{Booking: v.Booking, Desk: desks[v.ID]}
	}
	return seats
}

// assignDesks seats visits, which must be sorted by time, and returns the desk of each that got
// one. isShort reports whether some visit found all its desks taken.
func assignDesks(p *plan.Plan, visits []visit) (desks map[ID]plan.DeskID, isShort bool) {
	var m matching
	desks = make(map[ID]plan.DeskID)
	for i := range visits {
		v := &visits[i]
		m.seats = slices.DeleteFunc(m.seats, func(s seat) bool { return s.ends <= v.At }) // finished visits free their desks
		isSeated := m.add(v)
		if !isSeated && len(v.desks) > 0 {
			isShort = true
		}

		for _, s := range m.seats { // add may have moved the others too
			desks[s.id] = p.Desks[s.desk].ID
		}
	}
	return desks, isShort
}

// selectVisitsToKeep chooses the visits that keep their time when there are too few desks. It
// admits them in rounds: first the visits that no absence touches, then those for which one of
// their own desks is left, then those that need a stand-in. Withdrawn visits come last, so that
// restoring one takes nobody's time.
func selectVisitsToKeep(all []visit) []visit {
	admitted := make([]visit, len(all)) // admitted[i] is zero until all[i] is admitted
	rounds := [...]struct {
		touched   bool // it also admits visits of which a desk is away
		standIns  bool // it also uses the desks of stand-ins
		withdrawn bool // it is for the withdrawn visits, and no others
	}{
		{},
		{touched: true},
		{touched: true, standIns: true},
		{withdrawn: true, standIns: true},
		{withdrawn: true, touched: true, standIns: true},
	}

	for _, round := range rounds {
		// A visit that was admitted in an earlier round has only its own desks. It now gets its
		// stand-ins back, so that it can move there to make room.
		for i := range admitted {
			if admitted[i].ID != "" && round.standIns {
				admitted[i] = all[i]
			}
		}

		for i, v := range all {
			if !round.standIns {
				v.desks = v.desks[:v.ownDesks]
			}
			isItsRound := v.Withdrawn == round.withdrawn && (round.touched || !v.lacksDesk)
			if admitted[i].ID == "" && isItsRound && hasDeskBeside(admitted, v) {
				admitted[i] = v
			}
		}
	}
	return slices.DeleteFunc(admitted, func(v visit) bool { return v.ID == "" })
}

// hasDeskBeside reports whether others leave a desk free for the whole of v. Zero elements of
// others overlap nothing, and so are ignored.
func hasDeskBeside(others []visit, v visit) bool {
	var overlapping []*visit
	starts := []queue.Moment{v.At} // desks can only get short where a visit begins
	ends := v.Ends()
	for i := range others {
		if other := &others[i]; other.At < ends && v.At < other.ends() {
			overlapping = append(overlapping, other)
			starts = append(starts, max(v.At, other.At))
		}
	}

	for _, at := range slices.Compact(starts) {
		var m matching
		for _, other := range overlapping {
			if other.At <= at && at < other.ends() {
				m.add(other)
			}
		}
		isSeated := m.add(&v)
		if !isSeated {
			return false
		}
	}
	return true
}

// Displaced returns the future appointments for which p has no hours or no desk, except those that
// are still Undecided. Adopting the plan does not cancel them.
func (s *State) Displaced(p *plan.Plan, now queue.Moment) (list []Booking) {
	days := indexedDays(p)
	for _, date := range s.comingDates(now) {
		for _, seat := range s.seatsAt(days, date, now) {
			if seat.Desk == "" && seat.At >= now && seat.Phase != Arrived {
				list = append(list, seat.Booking)
			}
		}
	}
	return list
}

// comingDates returns, in order, the dates that have a booking at or after now.
func (s *State) comingDates(now queue.Moment) (dates []calendar.Date) {
	var last calendar.Date
	for i := range s.Bookings {
		if at := s.Bookings[i].At; at >= now && s.Zone.Date(at) != last {
			last = s.Zone.Date(at)
			dates = append(dates, last)
		}
	}
	return dates
}
