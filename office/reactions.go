package office

import (
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// react applies the events of one part of the office to the other parts, which do not know each
// other. For example, removing a machine also signs its user out. before is the plan as it was
// before the events.
func (s *State) react(events []queue.Event, before *plan.Plan) {
	for _, e := range events {
		s.noteServed(e)

		switch e := e.(type) {
		case queue.PlanAdopted:
			s.People.Retain(&s.Queue.Plan)
			s.Signage.Retain(&s.Queue.Plan)
			s.Bookings.FollowPlan(&s.Queue)
		case queue.CalendarChanged:
			s.Bookings.FollowCalendar(&s.Queue, *before)
		case queue.HoursChanged, queue.ServiceStopped, queue.ServiceResumed:
			s.Bookings.ReviewDay(&s.Queue, s.Queue.Now)
		case queue.TicketCalled:
			s.Bookings.NoteCall()
		case queue.DayOpened:
			s.Bookings.ForgetNeeds(&s.Queue)
			s.Bookings.ForgetRung(s.Queue.Now)
			s.Bookings.Review(&s.Queue)
			s.expectAppointments()
		case booking.Changed:
			s.Bookings.ReviewDay(&s.Queue, e.At)
			s.expectAppointments()
		case queue.DayClosed:
			s.Bookings.ReviewDay(&s.Queue, s.Queue.Now)
			s.People.CloseDay()
		case machines.IncarnationBegun:
			s.Queue.NoteRestored()
		case machines.MachineReplaced:
			s.Signage.ReplaceScreen(signage.ScreenID(e.Old), signage.ScreenID(e.New), &s.Queue)
		case machines.MachineRevoked:
			s.evict(e.Machine)
			s.Signage.RemoveScreen(signage.ScreenID(e.Machine))
		case machines.SecretsExposed:
			s.Machines.Exposure.MailKey = s.Bookings.Server.Password.Key
			s.Machines.Exposure.SMSKey = s.Bookings.SMS.Token.Key
		case machines.MachineCopied:
			s.evict(e.Machine)
		}
	}
}

// keepsBookings reports whether a command changes the plan, and asks to keep the appointments that it displaces.
func keepsBookings(c Command) bool {
	switch c := c.(type) {
	case queue.SaveEntry:
		return c.KeepBookings
	case queue.RemoveEntry:
		return c.KeepBookings
	case queue.AdoptPlan:
		return c.KeepBookings
	}
	return false
}

// expectAppointments tells the queue which of the day's appointments have not checked in yet. It
// does nothing unless a business day is open.
func (s *State) expectAppointments() {
	if date, err := calendar.ParseDate(s.Queue.Day.Date); err == nil && s.Queue.Day.Open {
		s.Queue.Expected = s.Bookings.Expected(date)
	}
}

// vacateRemoved ends the shifts of the machines and people that the step has removed, since no window could end them.
func (s *State) vacateRemoved(step *Step) {
	for _, e := range step.Answer.Events {
		switch e := e.(type) {
		case machines.MachineRevoked:
			s.vacateEach(step, func(d queue.Desk) bool { return d.On(string(e.Machine)) })
		case queue.PlanAdopted:
			s.vacateEach(step, s.hasRemovedClerk)
		}
	}
}

func (s *State) vacateEach(step *Step, matches func(queue.Desk) bool) {
	for _, d := range s.Queue.Desks {
		if matches(d) {
			s.vacate(d.ID, step)
		}
	}
}

// hasRemovedClerk reports whether a desk's clerk is no longer in the plan, and so cannot work. It
// is false while PINs are off, since anybody can work then.
func (s *State) hasRemovedClerk(d queue.Desk) bool {
	_, isListed := s.Queue.Plan.Person(plan.PersonID(d.Person))
	isRemoved := d.Person != "" && !isListed
	return isRemoved && s.Queue.AtLevel(feature.RemovalEndsShift) && s.People.Guarded(&s.Queue.Plan)
}

// evict ends the leased blocks of ticket numbers, and the sign-ins, of a removed or cloned machine.
func (s *State) evict(m machines.ID) {
	s.Queue.EndBlocks(string(m))
	s.People.Leave(string(m))
}
