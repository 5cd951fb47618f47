package queue

import "okienko/office/feature"

// A ticket's number is the letters of its series and a counter, such as A012. A series is short and
// may wrap around within a day, so a number is issued again once its ticket has ended.

// number is a ticket number, split into its parts.
type number struct {
	series string
	no     int
}

// nextNumber allocates the next number of a series. It wraps around, and skips numbers that are
// still in use, belong to an offline block or may return with their day. It returns false if none is left.
func (s *State) nextNumber(letters string, at Moment) (int, bool) {
	series, _ := s.Plan.SeriesOf(letters)
	no := s.lastNumber(letters)
	for range series.Last - series.First + 1 {
		no++
		if no > series.Last || no < series.First {
			no = series.First
		}
		if n := (number{letters, no}); !s.inUse(n, at) && !s.inBlock(n) && !s.mayReturn(n) {
			s.setLastNumber(letters, no)
			return no, true
		}
	}
	return 0, false
}

// inUse reports whether a number belongs to a live ticket or one that an undo could revive. Two
// residents must never be called by the same number.
func (s *State) inUse(n number, at Moment) bool {
	i, given := s.byNumber[n]
	return given && (s.Tickets[i].Live() || s.hasPendingUndo(s.Tickets[i].ID, at))
}

// hasPendingUndo reports whether anyone's last move was on this ticket and can still be undone. At
// level 1 the move counts until the next one, however old.
func (s *State) hasPendingUndo(id TicketID, at Moment) bool {
	pending := false
	s.eachLastMove(func(last *LastMove) {
		isForTicket := last.Before.ID == id
		pending = pending || isForTicket && (s.isUndoable(*last, at) || !s.AtLevel(feature.ExpiringUndo))
	})
	return pending
}

// numberReissued reports whether a newer ticket has the same number, because the series has wrapped
// around. The older ticket must then never become live again.
func (s *State) numberReissued(t *Ticket) bool {
	return s.Tickets[s.byNumber[number{t.Series, t.No}]].ID != t.ID
}

// lastNumber returns the last number issued today in a series, or 0.
func (s *State) lastNumber(letters string) int {
	for _, c := range s.Counters {
		if c.Series == letters {
			return c.Last
		}
	}
	return 0
}

func (s *State) setLastNumber(letters string, no int) {
	for i := range s.Counters {
		if s.Counters[i].Series == letters {
			s.Counters[i].Last = no
			return
		}
	}
	s.Counters = append(s.Counters, Counter{Series: letters, Last: no})
}
