package figures

import (
	"time"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Course is what happened in one leg of a ticket, as the figures see it: undone moves do not count.
type Course struct {
	queue.Leg
	From  queue.Moment // start of the wait: that of the leg, or the booked time
	First bool         // was sent to the front, or back to the sender
	Holds []Hold
	End   End

	Untimed bool          // the lengths of its holds mean nothing
	AtHome  time.Duration // the part of the wait between ending and being put back in the queue
}

// Hold is a period for which a desk had a ticket, from the call on.
type Hold struct {
	Desk     plan.DeskID
	Since    queue.Moment // when the ticket last began to wait
	From, To queue.Moment
	Served   bool // or else called in vain
}

// Courses returns the legs of a ticket that has ended.
func Courses(t *history.Ticket) []Course {
	var all []Course
	for _, s := range new(builder).staysOf(t) {
		began := s.moves[0]
		totals := s.totals()
		c := Course{Leg: s.leg, From: s.from, End: s.end(totals), Untimed: s.isUntimed()}
		c.AtHome = time.Duration(s.millisAtHome(s.wait(totals), 0)) * time.Millisecond
		c.First = began.What == queue.TicketSentBack{}.Kind() || began.To != nil && began.To.Where == queue.AtFront
		since, isHeld := s.leg.Began, false
		s.eachSpan(func(p span) {
			if p.move.Phase != queue.Called && p.move.Phase != queue.Serving {
				since, isHeld = p.from, false
				if p.move.Phase == queue.Parked {
					since = p.to
				}
				return
			}
			if !isHeld {
				c.Holds, isHeld = append(c.Holds, Hold{Desk: p.move.Desk, Since: since, From: p.from}), true
			}
			h := &c.Holds[len(c.Holds)-1]
			h.To, h.Served = p.to, h.Served || p.move.Phase == queue.Serving
		})
		all = append(all, c)
	}
	return all
}
