package station

import (
	"slices"

	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The desk's window works on its own copy of the queue's state, which it takes on every update. A
// busy day has thousands of tickets, so the copy contains only what this desk can show or act on.

// Excerpt returns a copy of s without the tickets, and the moves of tickets, that the given seat
// does not need. A seat is a desk with its clerk, and a move is one step in a ticket's history,
// such as its call. The plan is immutable and is shared. The sender of s may go on modifying
// everything else.
func Excerpt(s *queue.State, here Seat) *queue.State {
	excerpt := s.Excerpt(relevantTickets(s, here))
	for i := range excerpt.Tickets {
		t := &excerpt.Tickets[i]
		moves := lastMove(t)

		// A call during a stop shows that the service is not held up; see queue.State.IsHeldUp.
		if len(s.Stops) > 0 {
			if stop, delays := s.DelayingStop(t.Service, s.Now); delays && t.CalledAt > stop.Since {
				moves = append(lastCall(t), moves...)
			}
		}
		t.Moves = moves
	}
	return excerpt
}

// relevantTickets returns the indexes of the tickets that the seat may list, or on which some desk
// could still take back a move. They are in no order, and may repeat.
func relevantTickets(s *queue.State, here Seat) (relevant []int) {
	ownDesk, _ := s.DeskNow(here.Desk)
	// A desk may call again the finished visits of its services once their clerk has left.
	inherits := func(service plan.ServiceID, desk plan.DeskID, clerk string) bool {
		d, _ := s.Desk(desk)
		return ownDesk.Offers(service) && (d.Clerk != clerk || !d.There())
	}

	// The state divides its tickets into two sets. Routine visits come in groups that share a
	// service, a desk and a clerk, so one check decides for a whole group. All other tickets are
	// called notable, and are checked one by one.
	for _, v := range s.Routine() {
		if here.matches(v.Desk, v.Clerk) || inherits(v.Service, v.Desk, v.Clerk) {
			relevant = append(relevant, v.Tickets...)
		}
	}
	for _, i := range s.Notable() {
		t := &s.Tickets[i]
		isInherited := t.Phase == queue.Finished && inherits(t.Service, t.Desk, t.Clerk)
		if here.mayList(t) || isInherited {
			relevant = append(relevant, i)
		}
	}

	for i := range s.Desks {
		if last := s.Desks[i].Last; last != nil {
			if at, known := s.IndexOf(last.Before.ID); known {
				relevant = append(relevant, at)
			}
		}
	}
	return relevant
}

// lastCall returns a copy of a ticket's latest call, with the rule that chose the ticket.
func lastCall(t *queue.Ticket) []queue.Move {
	for _, move := range slices.Backward(t.Moves) {
		if move.Why != nil {
			why := queue.Reason{Rail: move.Why.Rail, Helping: move.Why.Helping}
			return []queue.Move{{At: move.At, Phase: move.Phase, Why: &why}}
		}
	}
	return nil
}

// mayList reports whether a ticket can appear in one of the seat's lists.
func (s Seat) mayList(t *queue.Ticket) bool {
	switch t.Phase {
	case queue.Finished:
		return s.HasServed(t)
	case queue.Cancelled, queue.Left:
		return !t.AtClose // tickets that were ended by the day's closing are not listed
	}
	return true
}

// lastMove returns the only move of a ticket that the desk usually needs: the move with which its
// holder began to wait or gave up, or with which its visit was finished. It returns nil for tickets
// in other phases.
func lastMove(t *queue.Ticket) []queue.Move {
	var ending string
	switch t.Phase {
	case queue.Waiting:
		return startOfWait(t)
	case queue.Left:
		ending = queue.TicketLeft{}.Kind()
	case queue.Finished:
		ending = queue.TicketFinished{}.Kind()
	default:
		return nil
	}

	for _, move := range slices.Backward(t.Moves) {
		if move.What == ending {
			return []queue.Move{move}
		}
	}
	return nil
}

// startOfWait returns the move with which a ticket's present wait began, which is all that State.CallableSince needs.
// A ticket that has waited since its issue needs none.
func startOfWait(t *queue.Ticket) []queue.Move {
	// Go back to the first of the waiting moves with which the history ends.
	first := len(t.Moves)
	for first > 0 && t.Moves[first-1].Phase == queue.Waiting {
		first--
	}

	if first == len(t.Moves) || t.Moves[first].At == t.Issued {
		return nil
	}
	return []queue.Move{{At: t.Moves[first].At, Phase: queue.Waiting}}
}

// NoteDecrypter decrypts a ticket's note with the day's key. It returns false if this computer
// cannot.
type NoteDecrypter func(day people.Secret, ticket queue.TicketID, note queue.Sealed) (text string, ok bool)

// DecryptNotes decrypts the notes in an excerpt. Notes that cannot be decrypted become empty.
func DecryptNotes(s *queue.State, day people.Secret, decrypt NoteDecrypter) {
	for i := range s.Tickets {
		t := &s.Tickets[i]
		t.Notes = slices.Clone(t.Notes)
		for j, n := range t.Notes {
			text, _ := decrypt(day, t.ID, n.Text)
			t.Notes[j].Text = queue.Sealed(text)
		}
	}
}
