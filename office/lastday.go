package office

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// When a person's last day is over, her sign-ins end and package people refuses new ones. Nothing
// else about her changes; see [plan.Person.HasLeft].

// hasLeft reports whether a person's last day is over at a moment, by the office's local time.
func (s *State) hasLeft(p plan.Person, at queue.Moment) bool {
	return !p.LastDay.IsZero() && p.HasLeft(s.Bookings.Zone.Date(at)) // most people need no date computed
}

// signOutLeavers ends the sign-ins of the people whose last day is over.
func (s *State) signOutLeavers(at queue.Moment) {
	for _, p := range s.Queue.Plan.People {
		if s.hasLeft(p, at) && s.People.IsSignedIn(p.ID) {
			s.People.SignOutEverywhere(p.ID)
		}
	}
}

// vacateLeavers frees the desks of the people whose last day is over, as if they had been removed.
// It does nothing while the queue needs no PIN, since anybody can work then.
func (s *State) vacateLeavers(step *Step) {
	for _, p := range s.Queue.Plan.People {
		if !s.hasLeft(p, step.At) {
			continue
		}
		s.vacateEach(step, func(d queue.Desk) bool {
			return d.Person == string(p.ID) && s.People.Guarded(&s.Queue.Plan)
		})
	}
}

// nextLastDayEnd returns the first midnight at which a sign-in must end, if there is one. Members
// answer questions by the sign-ins in the state, so that moment must not wait for the next command.
func (s *State) nextLastDayEnd() (next queue.Moment, found bool) {
	for _, p := range s.Queue.Plan.People {
		if p.LastDay.IsZero() || !s.People.IsSignedIn(p.ID) {
			continue
		}
		end, exists := s.Bookings.Zone.Moment(p.LastDay.AddDays(1), 0)
		if exists && (!found || end < next) {
			next, found = end, true
		}
	}
	return next, found
}
