package office

import (
	"okienko/office/audittrail"
	"okienko/office/feature"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A manager can have PINs become required at a set time, or at once. Clerks may be in the middle of
// a visit then, and may finish it without signing in. A plan or a command about people can also
// switch PINs off again, which must be recorded.

// requireDuePINs puts prepared PINs into force if their moment has come. It reports whether PINs are
// required.
func (s *State) requireDuePINs(at queue.Moment) bool {
	if due := s.People.RequiredFrom; due != 0 && at >= due {
		s.traceAutomatic(people.RequirePINs{}, at, func() { s.People.FireTimer(&s.Queue.Plan, &s.Machines, at) })
		if s.People.Guarded(&s.Queue.Plan) {
			s.People.Begin(s.Queue.Desks) // notes the visits under way in People.Finishing
		}
	}
	return s.People.Guarded(&s.Queue.Plan)
}

// endVisitsWithoutPIN runs after each command. When PINs become required, clerks may finish their current visits
// without one. After that, a desk whose clerk could never unlock it must not count as open, so it is vacated. If the
// window of a clerk without a PIN dies during the visit, the resident waits again.
func (s *State) endVisitsWithoutPIN(wereRequired bool, step *Step) {
	if !wereRequired && s.Queue.AtLevel(feature.PreparedPINs) && s.People.Guarded(&s.Queue.Plan) {
		s.People.Begin(s.Queue.Desks)
	}

	// People.Finishing lists each desk that had a clerk when PINs became required, with its ticket
	// at that time. The loop keeps only the desks that are still in that visit. A desk that matches
	// neither case has finished its visit, or had none. It leaves the list but stays taken, and its
	// clerk must sign in to go on.
	var stillFinishing []people.Visit
	for _, v := range s.People.Finishing {
		d, _ := s.Queue.Desk(v.Desk)
		if !d.Taken() || !s.People.Guarded(&s.Queue.Plan) {
			continue
		}

		clerk, listed := people.PersonAt(&s.Queue.Plan, d)
		_, hasPIN := s.People.PIN(clerk.ID)
		switch inSameVisit := s.People.Finishes(d); {
		case inSameVisit && (d.Silent == 0 || hasPIN): // the window is alive, or the clerk can sign in again
			stillFinishing = append(stillFinishing, v)
		case inSameVisit || !listed: // the window of a clerk without a PIN has died, or the clerk is not in the plan
			s.vacate(d.ID, step)
		}
	}
	s.People.Finishing = stillFinishing
}

// vacate ends the shift at a desk, returns its ticket to the front of the queue, and adds the
// events to step.
func (s *State) vacate(desk plan.DeskID, step *Step) {
	leave := queue.LeaveDesk{Desk: desk, LetGo: true}
	s.traceAutomatic(leave, step.At, func() {
		_, events, _ := s.Queue.Apply(leave, step.At)
		if step.Answer.Refusal == nil && len(step.Answer.Events) > 0 {
			step.Answer.Events = append(step.Answer.Events, events...) // they follow the command's own events
		} else {
			step.Woken = append(step.Woken, events...)
		}
	})
}

// traceAutomatic calls change, which no person has asked for, and records its effect in the audit
// trail as if it were the command c.
func (s *State) traceAutomatic(c Command, at queue.Moment, change func()) {
	sender := s.Queue.By
	s.Queue.By = queue.Actor{}

	parts := audittrail.Office{Queue: &s.Queue, People: &s.People}
	before := audittrail.Look(parts, c)
	change()
	s.Queue.Traced = audittrail.Add(s.Queue.Traced, before.Compare(parts, c, at)...)

	s.Queue.By = sender
}

// finishesVisit reports whether c only carries on or ends a visit that began before PINs were required.
func (s *State) finishesVisit(c Command) bool {
	if len(s.People.Finishing) == 0 {
		return false
	}

	var desk plan.DeskID
	var ticket queue.TicketID
	switch c := c.(type) {
	case queue.Recall:
		desk = c.Desk
	case queue.StartServing:
		desk = c.Desk
	case queue.FinishServing:
		desk = c.Desk
	case queue.ReportAbsent:
		desk = c.Desk
	case queue.ParkTicket:
		desk = c.Desk
	case queue.TransferTicket:
		desk, ticket = c.Desk, c.Ticket
	case queue.CorrectTicket:
		if c.Appointment == nil && c.Priority == nil {
			desk, ticket = c.Desk, c.Ticket
		}
	case queue.NoteTicket:
		desk, ticket = c.Desk, c.Ticket
	case queue.TakeDesk:
		if c.Still { // only the window's heartbeat
			desk = c.Desk
		}
	}

	// For any other command desk is empty, and no visit matches.
	d, _ := s.Queue.Desk(desk)
	return s.People.Finishes(d) && (ticket == "" || ticket == d.Ticket)
}

// canSwitchPINsOff reports whether PINs are on, and c is a command that can switch them off.
func (s *State) canSwitchPINsOff(c Command) bool {
	switch c.(type) {
	case queue.AdoptPlan, people.Command:
		return s.Queue.AtLevel(feature.ProtectedPINs) && s.People.Protected(&s.Queue.Plan)
	}
	return false
}

// notePINsOff records in the state and in the audit trail that the current command has switched
// PINs off, if it has. wereOn is the result of canSwitchPINsOff before the command.
func (s *State) notePINsOff(wereOn bool, at queue.Moment) {
	if !wereOn || s.People.Protected(&s.Queue.Plan) {
		return
	}

	s.People.SwitchedOff = at
	s.Queue.Traced = append(s.Queue.Traced, queue.Traced{
		At:      at,
		Machine: s.Queue.By.Machine,
		Person:  s.Queue.By.Person,
		What:    audittrail.PINsOff,
		About:   "pins",
		From:    audittrail.PINsRequired,
	})
}
