package displaced

import (
	"cmp"
	"reflect"
	"slices"

	"okienko/internal/ui/diary/session"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An appointment can lose its time in two ways. It is displaced if the plan (the office's
// configuration) has no hours or no desk for it any more. It is called off if today's hours or a
// stop of its service rule it out. An appointment in either state is stranded. An offer is a period
// in which the plan lets residents book.

// Calendar is a copy of an office's appointments, with the plan and today's hours, which decide
// whether each appointment can take place. It is a value type.
type Calendar struct {
	bookings booking.State
	queue    queue.State         // the plans, the day and the stops
	byPlan   []booking.Booking   // displaced by the plan in force
	notified map[booking.ID]bool // see IsNotified
	usesPINs bool
}

// WithState returns the calendar of a newer state. Most updates change neither the bookings nor the
// plan, and then the bookings are not copied or checked against the plan again.
func (c Calendar) WithState(s *office.State, now queue.Moment) Calendar {
	c.notified = s.Bookings.ToldOfWithdrawal(now)
	c.usesPINs = s.People.Protected(&s.Queue.Plan)

	q := &s.Queue
	oldVersion := c.queue.Plan.Version()
	c.queue = queue.State{Plan: q.Plan, Previous: q.Previous, Day: q.Day, Stops: slices.Clone(q.Stops), Level: s.Machines.Level}

	c.bookings.Zone = s.Bookings.Zone
	c.bookings.Flood = s.Bookings.Flood
	c.bookings.Outage = s.Bookings.Outage
	if oldVersion != q.Plan.Version() || !slices.EqualFunc(c.bookings.Bookings, s.Bookings.Bookings, session.SameBooking) {
		c.bookings.Bookings = slices.Clone(s.Bookings.Bookings)
		c.byPlan = c.bookings.Displaced(&q.Plan, now)
	}
	return c
}

// Visibility returns how much of an appointment a person sees in the manager's window.
func (c Calendar) Visibility(who plan.PersonID, b booking.Booking) booking.Visibility {
	return booking.Viewer{NoPINs: !c.usesPINs, Person: who}.Sees(&c.queue, b, 0) // the time matters only at a desk
}

// VisibleTo returns the appointments of list that a person sees at least in outline.
func (c Calendar) VisibleTo(who plan.PersonID, list []booking.Booking) []booking.Booking {
	return slices.DeleteFunc(slices.Clone(list), func(b booking.Booking) bool { return c.Visibility(who, b) < booking.InOutline })
}

// SeesAll reports whether a person sees the appointments of every service with at least this
// visibility.
func (c Calendar) SeesAll(who plan.PersonID, least booking.Visibility) bool {
	return !slices.ContainsFunc(c.queue.Plan.Services, func(s plan.Service) bool {
		return c.Visibility(who, booking.Booking{Service: s.ID}) < least
	})
}

// Stranded returns the coming appointments that cannot take place as things are now, ordered by
// time.
func (c Calendar) Stranded(now queue.Moment) []booking.Booking {
	list := append(except(c.bookings.CalledOff(&c.queue, now), c.byPlan), c.byPlan...) // both kinds, each appointment once
	slices.SortStableFunc(list, byTime)
	return slices.DeleteFunc(list, func(b booking.Booking) bool { return b.At < now })
}

// DisplacedByPlan returns the appointments that the plan p would leave without a time or send to
// another building. It leaves out appointments that are stranded already.
func (c Calendar) DisplacedByPlan(p *plan.Plan, now queue.Moment) []booking.Booking {
	c = c.markedForPlan(p, now)
	list := c.bookings.Displaced(p, now)
	toBuilding, _ := c.moves(p, now)
	list = append(list, except(toBuilding, list)...)
	slices.SortStableFunc(list, byTime)
	return except(list, c.Stranded(now))
}

// OutsideOffers counts the appointments that would lie outside the bookable times of the plan p. It
// returns zero if p does not change those times.
func (c Calendar) OutsideOffers(p *plan.Plan, now queue.Moment) int {
	if reflect.DeepEqual(p.Appointments, c.queue.Plan.Appointments) {
		return 0
	}
	c = c.markedForPlan(p, now)
	return c.bookings.OutsideOffers(p, now)
}

// markedForPlan returns a copy of the calendar as the rules would leave it once p is applied. When
// a plan stops offering a time, the rules mark the appointments already made for it as still valid.
// Without these marks, a preview would report those appointments as displaced.
func (c Calendar) markedForPlan(p *plan.Plan, now queue.Moment) Calendar {
	after := c.queue
	after.Plan, after.Now = *p, now
	c.bookings.Bookings = slices.Clone(c.bookings.Bookings)
	c.bookings.OutlastOffers(&after, &c.queue.Plan)
	return c
}

// moves returns the appointments that the plan p sends to another building, and to another room.
func (c Calendar) moves(p *plan.Plan, now queue.Moment) (toBuilding, toRoom []booking.Booking) {
	after := c.queue
	after.Plan, after.Now = *p, now
	return c.bookings.Moves(&after, &c.queue.Plan)
}

// HasComingAppointment reports whether somebody has a coming appointment for a service.
func (c Calendar) HasComingAppointment(id plan.ServiceID, now queue.Moment) bool {
	return slices.ContainsFunc(c.bookings.Bookings, func(b booking.Booking) bool {
		return b.Service == id && b.Phase == booking.Booked && b.At >= now
	})
}

func byTime(a, b booking.Booking) int { return cmp.Compare(a.At, b.At) }

// WithoutInterpreter returns the appointments for which a sign-language interpreter is still to be
// arranged.
func (c Calendar) WithoutInterpreter(now queue.Moment) []booking.Booking {
	return c.bookings.WithoutInterpreter(now)
}

// IsNotified reports whether the holder of an appointment is told by mail or SMS that the office
// has withdrawn it.
func (c Calendar) IsNotified(id booking.ID) bool { return c.notified[id] }

// DisplacedByCommands returns the appointments that commands about today's hours and stops would
// call off. It leaves out appointments that are stranded already.
func (c Calendar) DisplacedByCommands(commands []office.Command, now queue.Moment) []booking.Booking {
	after := c.queue
	for _, command := range commands {
		switch command := command.(type) {
		case queue.CloseDay:
			after.Day.Open = false
		case queue.ChangeHours:
			after.Day.Opens, after.Day.Closes = command.Opens, command.Closes
			after.Day.Break = command.Break
			after.Day.Later = command.Later
			after.Day.Hours = command.Hours
			after.Day.ByPlan = command.ByPlan
		case queue.StopService:
			stop := queue.Stop{Service: command.Service, Until: command.Until, Pause: command.Pause}
			after.Stops = append([]queue.Stop{stop}, after.Stops...)
		}
	}
	return except(c.bookings.CalledOff(&after, now), c.Stranded(now))
}

// except removes from list, in place, the bookings that others has too.
func except(list, others []booking.Booking) []booking.Booking {
	known := make(map[booking.ID]bool, len(others))
	for _, b := range others {
		known[b.ID] = true
	}
	return slices.DeleteFunc(list, func(b booking.Booking) bool { return known[b.ID] })
}

// LastBookingOutage returns when the web pages last could not book.
func (c Calendar) LastBookingOutage() booking.Outage { return c.bookings.Outage }

// FloodStart returns when a flood began, or zero if there is none. A flood is the state in which
// online booking has reached its daily limit, perhaps because of a robot.
func (c Calendar) FloodStart() queue.Moment { return c.bookings.Flood }

// FloodBookings returns the bookings that may have used up the daily limit of online booking.
func (c Calendar) FloodBookings(now queue.Moment) (list []booking.Booking) {
	for _, b := range c.bookings.Bookings {
		if c.bookings.InFlood(b, now) {
			list = append(list, b)
		}
	}
	return list
}

// AppointmentsOn returns a day's appointments, without the places that are only held for somebody.
func (c Calendar) AppointmentsOn(d calendar.Date) []booking.Booking {
	return slices.DeleteFunc(slices.Clone(c.bookings.On(d)), func(b booking.Booking) bool {
		return b.Phase == booking.Held || b.Phase == booking.Proposed
	})
}
