package stats

import (
	"time"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Course is what happened in one leg of a ticket, that is, in its time with one service. Moves that
// were undone do not count. Other packages use it to read past days in the same way as the
// statistics.
type Course struct {
	queue.Leg
	From  queue.Moment // start of the wait: the start of the leg, or the booked time
	First bool         // the ticket was sent to the front, or back to the sender
	Holds []Hold       // each time that a desk had the ticket, in order
	End   End

	Untimed bool          // its visit was left open or interrupted, so the lengths of its holds mean nothing
	AtHome  time.Duration // the part of the wait that the resident spent away from the office
}

// Hold is a period for which a desk had a ticket, from the call on.
type Hold struct {
	Desk     plan.DeskID
	Since    queue.Moment // when the ticket last began to wait
	From, To queue.Moment
	Served   bool // false if the ticket was called in vain
}

// Courses returns the course of each leg of a ticket that has ended.
func Courses(t *history.Ticket) []Course {
	var all []Course
	for _, s := range new(builder).staysOf(t) {
		all = append(all, s.course())
	}
	return all
}

func (s stay) course() Course {
	totals := s.totals()
	began := s.moves[0]
	sentBack := began.What == queue.TicketSentBack{}.Kind()
	sentToFront := began.To != nil && began.To.Where == queue.AtFront
	return Course{
		Leg:     s.leg,
		From:    s.from,
		First:   sentBack || sentToFront,
		Holds:   s.holds(),
		End:     s.end(totals),
		Untimed: s.isUntimed(),
		AtHome:  time.Duration(s.millisAtHome(s.wait(totals), 0)) * time.Millisecond,
	}
}

// holds joins each unbroken series of spans at a desk into one Hold.
func (s stay) holds() []Hold {
	var holds []Hold
	since := s.leg.Began
	isHeld := false
	s.eachSpan(func(part span) {
		if part.move.Phase != queue.Called && part.move.Phase != queue.Serving {
			isHeld = false
			since = part.from
			if part.move.Phase == queue.Parked {
				since = part.to
			}
			return
		}

		if !isHeld {
			holds = append(holds, Hold{Desk: part.move.Desk, Since: since, From: part.from})
			isHeld = true
		}
		last := &holds[len(holds)-1]
		last.To = part.to
		last.Served = last.Served || part.move.Phase == queue.Serving
	})
	return holds
}
