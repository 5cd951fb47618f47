package advice

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file lists the moves that could shorten each department's queue now. A move either opens
// one of the department's desks, or lets another department help by calling its tickets. The
// [Advisor] then picks at most one of them.

const (
	// crowdPerDesk is how many people must wait for each open desk before another desk is advised.
	crowdPerDesk = 2

	// idleAfter is how long an open desk may leave somebody waiting before it counts as idle.
	idleAfter = 5 * time.Minute
)

// Option is a move that would shorten a department's queue, with the size of that queue.
type Option struct {
	forecast.Move
	Waiting int           // people whom a desk could call now
	Open    int           // the department's open desks
	Longest time.Duration // the longest wait among the waiting people
}

// QueueOf returns the department whose queue a move is meant to shorten.
func QueueOf(m forecast.Move) plan.DepartmentID { return cmp.Or(m.Helps, m.Department) }

// departmentQueue describes a department's queue and its open desks.
type departmentQueue struct {
	waiting  int              // people whom a desk could call now
	open     int              // open desks
	longest  time.Duration    // the longest wait among these people
	services []plan.ServiceID // the services for which they wait
}

// perDesk returns the number of waiting people per open desk. No open desk counts as one.
func perDesk(waiting, open int) float64 { return float64(waiting) / float64(max(1, open)) }

func (q departmentQueue) perDesk() float64 { return perDesk(q.waiting, q.open) }

// Options returns what could be done for each queue that has at least one waiting person per open desk.
// A department's own desks come before any help.
func Options(s *queue.State, at queue.Moment) (all []Option) {
	if !s.Day.Open || at < s.Day.Opens {
		return nil
	}

	queues := queuesOf(s, at)
	for _, department := range s.Plan.Departments {
		q := queues[department.ID]
		if q.perDesk() < 1 {
			continue
		}
		for _, move := range slices.Concat(deskMoves(s, department.ID, q, at), helpMoves(s, department.ID, queues, at)) {
			all = append(all, Option{Move: move, Waiting: q.waiting, Open: q.open, Longest: q.longest})
		}
	}
	return all
}

// queuesOf returns the queue of each department. It counts only the tickets that another desk could
// call now.
func queuesOf(s *queue.State, at queue.Moment) map[plan.DepartmentID]departmentQueue {
	waiting := make(map[plan.ServiceID]int)
	longest := make(map[plan.ServiceID]time.Duration)
	s.Live(func(t queue.Ticket) {
		isForAnyDesk := !t.Held() && t.ForDesk == "" && t.ForPerson == "" // Held: a machine calls it offline
		if t.Phase != queue.Waiting || !isForAnyDesk {
			return
		}

		// Reference is the start of the wait, which is the booked time for an appointment.
		// OfferedAgain delays a ticket, for example after an unanswered call.
		if callableFrom := max(t.Reference, s.OfferedAgain(t)); callableFrom <= at {
			waiting[t.Service]++
			longest[t.Service] = max(longest[t.Service], at.Since(t.Reference))
		}
	})

	queues := make(map[plan.DepartmentID]departmentQueue)
	for i := range s.Plan.Services {
		if service := &s.Plan.Services[i]; waiting[service.ID] > 0 && !isStalled(s, service.ID, at) {
			q := queues[service.Department]
			q.waiting += waiting[service.ID]
			q.services = append(q.services, service.ID)
			q.longest = max(q.longest, longest[service.ID])
			queues[service.Department] = q
		}
	}

	for i := range s.Desks {
		id := s.Plan.Desks[i].Department // both lists of desks have the same order
		if s.Desks[i].Open() {
			q := queues[id]
			q.open++
			queues[id] = q
		}
	}
	return queues
}

// isStalled reports whether another desk could not call a service's tickets either. That is so
// during a hold, which is a break or the time before opening, and during an interruption. It is also
// so if staff have paused the service, and it has open desks that have called nobody since.
func isStalled(s *queue.State, id plan.ServiceID, at queue.Moment) bool {
	if s.Day.Of(id).HoldAt(at).Has(at) || s.IsInterrupted(id) {
		return true
	}
	return s.IsHeldUp(id, at) && s.Callers(at).Serve(id)
}

// deskMoves returns a move for each of the department's desks that could be asked to open and would
// have somebody to call. Desks with a clerk come first, since nobody may be free to take an empty
// desk.
func deskMoves(s *queue.State, id plan.DepartmentID, q departmentQueue, at queue.Moment) []forecast.Move {
	var staffed, empty []forecast.Move
	for i, d := range s.Desks {
		move := forecast.Move{Desk: d.ID, Department: id}
		canCall := func(service plan.ServiceID) bool { return s.Serves(d.ID, service, at) }
		switch {
		case s.Plan.Desks[i].Department != id: // it belongs to another department
		case d.Open() && !isIdle(s, d, at): // it is working already
		case !Possible(s, move, at): // it may not be asked
		case !slices.ContainsFunc(q.services, canCall): // it would have nobody to call
		case d.There(): // its clerk is signed in and present
			staffed = append(staffed, move)
		default:
			empty = append(empty, move)
		}
	}
	return append(staffed, empty...)
}

// helpMoves returns a move for each department that could start to help department id and has no
// crowd of its own. The least busy department comes first.
func helpMoves(s *queue.State, id plan.DepartmentID, queues map[plan.DepartmentID]departmentQueue, at queue.Moment) (moves []forecast.Move) {
	// While an outage has paused the help for a service, more help is no remedy for it.
	services := slices.DeleteFunc(slices.Clone(queues[id].services), s.IsHelpPaused)
	if len(services) == 0 {
		return nil
	}

	for _, d := range s.Plan.Departments {
		move := forecast.Move{Department: d.ID, Helps: id}
		if !d.AbleToHelp(id) || queues[d.ID].perDesk() >= crowdPerDesk {
			continue
		}
		if !Possible(s, move, at) || !hasClerkFor(s, d.ID, services) {
			continue
		}

		// The plan can start such help by itself after a long wait. Then there is nothing to advise.
		startedByItself := d.MayHelp(id) && slices.Contains(s.HelpingNow(at), queue.Helping{Department: d.ID, Helps: id})
		if !startedByItself {
			moves = append(moves, move)
		}
	}

	slices.SortStableFunc(moves, func(a, b forecast.Move) int {
		return cmp.Compare(queues[a.Department].perDesk(), queues[b.Department].perDesk())
	})
	return moves
}

// hasClerkFor reports whether somebody at a department's open desks is allowed to serve one of the services.
func hasClerkFor(s *queue.State, id plan.DepartmentID, services []plan.ServiceID) bool {
	for i, d := range s.Desks {
		if !d.Open() || s.Plan.Desks[i].Department != id {
			continue
		}

		// A clerk whom the plan does not list may serve anything.
		person, isInPlan := s.Plan.Person(plan.PersonID(d.Who()))
		if !isInPlan || slices.ContainsFunc(services, person.MayServe) {
			return true
		}
	}
	return false
}

// isIdle reports whether an open desk has called nobody for idleAfter, although somebody waited for
// it all that time.
func isIdle(s *queue.State, d queue.Desk, at queue.Moment) bool {
	idleSince := at.Add(-idleAfter)
	actedLately := d.Since > idleSince || (d.Last != nil && d.Last.At > idleSince)
	cameLately := func(a queue.Attendance) bool { return a.Desk == d.ID && a.Began > idleSince }
	if d.Ticket != "" || actedLately || slices.ContainsFunc(s.Attended, cameLately) {
		return false
	}

	// The ticket that the desk would call next must have been callable for the whole time, and that
	// time must neither begin nor end in its service's break.
	next, found := s.Next(d.ID, at)
	midday := s.BreakOf(next.Service)
	waitedThroughout := found && max(next.Reference, s.OfferedAgain(next)) <= idleSince
	return waitedThroughout && !midday.Has(at) && !midday.Has(idleSince)
}
