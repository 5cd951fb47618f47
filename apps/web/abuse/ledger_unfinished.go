package abuse

import (
	"net/netip"
	"slices"
	"time"

	"okienko/office/booking"
)

// A visitor who leaves the contact form and starts again gets a new token, while her first hold
// still counts. The pages set no cookie, so she is recognised by her address and her kind of
// browser. Her next claim may replace such holds. The office drops them, so a robot gains no places.

// Unfinished returns the newest holds, other than except, that a visitor has made and not tried to
// book.
func (l *Ledger) Unfinished(address netip.Addr, browser string, except booking.ID, now time.Time) (holds booking.Holds) {
	l.mu.Lock()
	defer l.mu.Unlock()

	var ids []booking.ID
	for id, e := range l.entries {
		isOwn := e.Address == address && e.Browser == browser
		if isOwn && id != except && e.isUnfinished() && now.Before(e.until) {
			ids = append(ids, id)
		}
	}

	slices.SortFunc(ids, func(a, b booking.ID) int { return l.entries[b].until.Compare(l.entries[a].until) })
	copy(holds[:], ids)
	return holds
}

// LastBooked returns the newest booking that a claim's visitor has sent for the same calendar and
// day, or false if there is none. The ledger does not know whether it was confirmed.
func (l *Ledger) LastBooked(c Claim, now time.Time) (newest booking.ID, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	until := now
	for id, e := range l.entries {
		isOwn := e.Address == c.Address && e.Browser == c.Browser
		isSameDay := e.Calendar == c.Calendar && e.Day.Date == c.Day.Date
		if isOwn && isSameDay && id != c.Booking && e.tries > 0 && e.until.After(until) {
			newest = id
			until = e.until
		}
	}
	return newest, newest != ""
}

// isUnfinished reports whether e is a settled hold that nobody has tried to book.
func (e entry) isUnfinished() bool { return e.tries == 0 && e.pending == nil && !e.renamed }

// forgetUnfinished deletes the entries of holds that the office has dropped. l.mu must be held.
func (l *Ledger) forgetUnfinished(holds booking.Holds) {
	for _, id := range holds {
		if l.entries[id].isUnfinished() {
			delete(l.entries, id)
		}
	}
}
