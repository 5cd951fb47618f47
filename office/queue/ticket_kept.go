package queue

import (
	"time"

	"okienko/office/feature"
)

// A ticket's reservation for a desk or a clerk normally applies only while she is calling. But
// whoever sends a ticket to a colleague on a break means that colleague, so the ticket is kept for
// her for a limited time. Ticket.KeptUntil records that. It is cleared when the time is up, when
// her break ends, and when the ticket stops waiting.

// maxKept is how long a ticket waits for its recipient's break to end.
const maxKept = 30 * time.Minute

// keepForBreak keeps a ticket that has just got its recipient, if she is on a break.
func (s *State) keepForBreak(t *Ticket, at Moment) {
	t.KeptUntil = 0
	if s.AtLevel(feature.TransfersAwaitBreaks) && s.recipientOnBreak(t) != nil {
		t.KeptUntil = at.Add(maxKept)
	}
}

// KeptFor returns the desk for whose break a ticket waits, or false if it waits for no break.
func (s *State) KeptFor(t *Ticket) (Desk, bool) {
	if t.KeptUntil == 0 {
		return Desk{}, false
	}
	if d := s.recipientOnBreak(t); d != nil {
		return *d, true
	}
	return Desk{}, false
}

// recipientOnBreak returns the desk for which, or for whose clerk, a ticket is reserved. It returns
// nil unless that clerk is on a break and could call the ticket afterwards.
func (s *State) recipientOnBreak(t *Ticket) *Desk {
	for i := range s.Desks {
		d := &s.Desks[i]
		if d.isRecipientOf(t) && d.There() && d.OnBreak() && s.reaches(d, t.Service) {
			return d
		}
	}
	return nil
}

// isRecipientOf reports whether a ticket is reserved for the desk's clerk or, if it names no clerk,
// for the desk.
func (d *Desk) isRecipientOf(t *Ticket) bool {
	if t.ForPerson != "" {
		return d.Who() == t.ForPerson
	}
	return d.ID == t.ForDesk
}

// releaseKept stops keeping the tickets that have waited for a desk's break. They remain reserved,
// but do not wait through a further break.
func (s *State) releaseKept(d *Desk) {
	for _, i := range s.live {
		if t := &s.Tickets[i]; d.isRecipientOf(t) {
			t.KeptUntil = 0
		}
	}
}

// expireKept stops keeping the ticket once its time is up.
func (t *Ticket) expireKept(at Moment) {
	if t.KeptUntil <= at {
		t.KeptUntil = 0
	}
}
