package abuse

import (
	"context"
	"errors"
	"maps"
	"net/netip"
	"sync"
	"time"

	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The ledger keeps robots from taking all the appointments. A visitor first holds a time for a few
// minutes, and then books it. Each hold is a claim to some slots, one for each person and service,
// and is checked against three limits:
//
//   - the slots that its IP address has taken (ErrAddress);
//   - the slots that all visitors have taken from its calendar, the budget (ErrBudget);
//   - the share of one day that its address has taken (ErrDay).
//
// A claim is proved if the browser has done a proof of work. Unproved claims have lower limits. A
// family is up to plan.MaxPeople people who come together.

// These limits apply to the slots that are held or were booked in the last 24 hours. While a count
// is below its limit, one more appointment is accepted whole, so that no limit splits a family.
const (
	PerAddress         = 8 // a family, or strangers behind one address of a mobile network
	PerAddressUnproved = 3 // appointments without a proof of work; their slots are limited to one family's

	budgetDays    = 2  // days' worth of a calendar's slots that may be taken in a day; residents book fewer
	minBudget     = 24 // so that a few addresses cannot use up the budget of a small calendar
	unprovedShare = 4  // a quarter of a budget may go without proof, so cheap robots do not lock out everybody

	holdLifetime    = booking.HoldFor + time.Minute // the office starts its clock a little later
	bookingLifetime = 24 * time.Hour
	maxTries        = 5 // attempts to book one hold, each of which may send a mail
)

// The reasons for which a claim is refused.
var (
	ErrAddress = errors.New("the address has taken too many places")
	ErrDay     = errors.New("the address has its share of that day")
	ErrBudget  = errors.New("the calendar's budget for the day is used up")
)

// Budget returns how many slots may be taken within 24 hours from a calendar that offers placesADay
// slots a day.
func Budget(placesADay int) int { return max(minBudget, budgetDays*placesADay) }

// Claim is a visitor's request to hold an appointment.
type Claim struct {
	Booking  booking.ID
	Address  netip.Addr
	Proved   bool   // the browser has done the proof of work
	Calendar string // the same for all services that share slots
	Budget   int    // of that calendar; see Budget
	Slots    int    // one for each person and service
	Day      Day
}

// Day is the day of an appointment, with the room that it had when the visitor chose it.
type Day struct {
	Date calendar.Date
	// FreeHours counts the clock hours that have a free time. Free times would overstate the room: one booking may close all
	// the other times of its hour, to keep a share for walk-ins.
	FreeHours int
}

// entry is the ledger's record of one booking. Its Claim is zero until a first claim has been
// granted.
type entry struct {
	Claim
	until    time.Time // when the entry stops counting
	pending  *Claim    // the claim that the office has not answered yet
	tries    int       // calls of Book
	pardoned bool      // it counts only for its address, because a manager has reset the budgets
}

// Ledger counts the slots that were taken online, by address, by calendar and by day. A claim is
// pending while the office is being asked, and settled once the office has granted or refused it.
//
// The budgets bound the ledger's size. Its zero value is empty.
type Ledger struct {
	mu      sync.Mutex // guards what follows
	entries map[booking.ID]entry
	settled chan struct{} // closed when a pending entry is settled
}

// Hold calls hold if the claim is within the limits, and counts the claim's slots if hold returns
// true. A booking that exchanges its slots counts once.
//
// If the outcome depends on pending claims, Hold waits until they are settled. So a crowd that
// competes for one slot does not use up any limit.
func (l *Ledger) Hold(ctx context.Context, c Claim, now time.Time, hold func() bool) error {
	if e, counted := l.find(c.Booking, now); counted && e.tries >= maxTries {
		return ErrAddress // Book would refuse it, after the form
	}
	return l.claim(ctx, c, now, hold)
}

// Move is like Hold, for a booking that gets another time. A booking that the ledger does not count
// can always move.
func (l *Ledger) Move(ctx context.Context, id booking.ID, to Day, now time.Time, move func() bool) error {
	e, counted := l.find(id, now)
	if !counted {
		move()
		return nil
	}
	e.Day = to
	return l.claim(ctx, e.Claim, now, move)
}

// find returns a booking's entry, and whether it still counts.
func (l *Ledger) find(id booking.ID, now time.Time) (e entry, counted bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	e = l.entries[id]
	return e, now.Before(e.until)
}

// claim waits until c can be made pending, calls take, and settles c with the result.
func (l *Ledger) claim(ctx context.Context, c Claim, now time.Time, take func() bool) error {
	for {
		wait, err := l.begin(c, now)
		if err != nil {
			return err
		}
		if wait == nil {
			break
		}
		select {
		case <-wait:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}

	taken := false
	defer func() { l.settle(c.Booking, now, taken) }() // even if take panics, since others may wait
	taken = take()
	return nil
}

// begin makes a claim pending and returns nil, nil. Otherwise it returns the error that refuses the
// claim, or a channel to wait on before trying again.
func (l *Ledger) begin(c Claim, now time.Time) (wait <-chan struct{}, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.entries == nil {
		l.entries = make(map[booking.ID]entry)
		l.settled = make(chan struct{})
	}
	maps.DeleteFunc(l.entries, func(_ booking.ID, e entry) bool { return e.pending == nil && !now.Before(e.until) })

	e, known := l.entries[c.Booking]
	switch {
	case e.pending != nil:
		return l.settled, nil
	case known && e.Calendar != c.Calendar:
		return nil, ErrAddress // no page does this; the old slots would go uncounted
	case known: // a booking stays with the address and the proof of its first claim
		c.Address = e.Address
		c.Proved = e.Proved
	}

	// A claim that is over a limit by the settled claims alone is refused. One that is over it only with the
	// pending claims waits, since the office may yet refuse those.
	if err := l.checkLimits(c, settledOnly); err != nil {
		return nil, err
	}
	if l.checkLimits(c, pendingToo) != nil {
		return l.settled, nil
	}

	e.pending = &c
	l.entries[c.Booking] = e
	return nil, nil
}

// These values of withPending say which claims checkLimits counts.
const (
	settledOnly = false
	pendingToo  = true
)

// checkLimits returns an error if c exceeds a limit. It checks only what c asks beyond what its
// booking already has: more slots, or another day.
func (l *Ledger) checkLimits(c Claim, withPending bool) error {
	var ofAddress, ofCalendar, ofDay tally
	count := func(other Claim, pardoned bool) {
		if other.Address == c.Address {
			ofAddress.add(other)
		}
		if other.Calendar == c.Calendar && !pardoned {
			ofCalendar.add(other)
		}
		if other.Address == c.Address && other.Calendar == c.Calendar && other.Day.Date == c.Day.Date {
			ofDay.add(other)
		}
	}

	for id, e := range l.entries {
		if id == c.Booking {
			continue
		}
		count(e.Claim, e.pardoned)
		if e.pending != nil && withPending {
			count(*e.pending, e.pardoned)
		}
	}

	old := l.entries[c.Booking]
	grows := c.Slots > old.Slots
	changesDay := c.Day.Date != old.Day.Date
	tooOftenUnproved := !c.Proved && ofAddress.unprovedClaims >= PerAddressUnproved
	addressIsFull := tooOftenUnproved || ofAddress.isFull(c, PerAddress, plan.MaxPeople)
	switch {
	case grows && addressIsFull:
		return ErrAddress
	case grows && ofCalendar.isFull(c, c.Budget, c.Budget/unprovedShare):
		return ErrBudget
	case (grows || changesDay) && !c.leavesRoom(ofDay.all):
		return ErrDay
	}
	return nil
}

// leavesRoom reports whether a claim leaves enough of its day to others. taken is the number of
// slots that the claim's address already has on that day. Slots are compared with free hours,
// because in the worst case each slot closes a whole hour, and one hour must remain.
//
// An address's first claim on a day always passes. For example, an address that has one slot on
// Monday gets a second only while three of Monday's hours have a free time.
func (c Claim) leavesRoom(taken int) bool {
	switch {
	case taken == 0:
		return true
	case taken+c.Slots <= plan.MaxPeople: // perhaps a family that books one by one, so its earlier slots are not counted
		return max(2, c.Slots) < c.Day.FreeHours // even one slot may reach into two hours
	}
	return taken+c.Slots < c.Day.FreeHours
}

// tally sums up the claims that count against one limit.
type tally struct {
	all, unproved  int // slots
	unprovedClaims int
}

func (t *tally) add(c Claim) {
	t.all += c.Slots
	if !c.Proved {
		t.unproved += c.Slots
		t.unprovedClaims++
	}
}

// isFull reports whether c must be refused under limit, or under maxUnproved if c has no proof of
// work. The last claim may overstep a limit by a family's size, so only its slots beyond that size
// are added. With a limit of 8 and 7 slots taken, a whole family is still accepted, but not a claim
// that is one slot larger.
func (t tally) isFull(c Claim, limit, maxUnproved int) bool {
	beyond := max(0, c.Slots-plan.MaxPeople)
	return t.all+beyond >= limit || (!c.Proved && t.unproved+beyond >= maxUnproved)
}

// settle ends a booking's pending claim, and wakes the claims that wait. If the office has granted
// the claim, it replaces the booking's earlier claim.
func (l *Ledger) settle(id booking.ID, now time.Time, taken bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := l.entries[id]
	if taken {
		e.Claim = *e.pending
	}
	if until := now.Add(holdLifetime); taken && until.After(e.until) {
		e.until = until
	}

	e.pending = nil
	l.entries[id] = e // if it never held a place, until is zero and the next begin deletes it

	close(l.settled)
	l.settled = make(chan struct{})
}

// Cancel makes a booking count as one slot, on no day. So a family can book again, but nobody can
// book and cancel without end. A hold that was never booked stops counting.
func (l *Ledger) Cancel(id booking.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch e, known := l.entries[id]; {
	case e.tries == 0 && e.pending == nil:
		delete(l.entries, id)
	case known:
		e.Slots = min(1, e.Slots)
		e.Day = Day{}
		l.entries[id] = e
	}
}

// Book makes a hold count for 24 hours. It returns false after more than maxTries calls for one
// booking, which stops somebody who has mail sent to one address after another.
func (l *Ledger) Book(id booking.ID, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	e, known := l.entries[id]
	if !known {
		return true // held before the program started
	}
	e.until = now.Add(bookingLifetime)
	e.tries++
	l.entries[id] = e
	return e.tries <= maxTries
}

// Rename moves a booking's claim and its attempts to book to a new ID. It does nothing unless the
// old ID has a settled claim, and the new ID has none.
func (l *Ledger) Rename(oldID, newID booking.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	e, known := l.entries[oldID]
	_, isTaken := l.entries[newID]
	if !known || isTaken || e.pending != nil {
		return
	}

	l.entries[newID] = e
	delete(l.entries, oldID)
}

// SuspiciousBookings returns the bookings of the addresses that have booked as often as a robot would. A family books once.
func (l *Ledger) SuspiciousBookings() (ids []booking.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	booked := make(map[netip.Addr][]booking.ID)
	for id, e := range l.entries {
		if e.tries > 0 && !e.pardoned {
			booked[e.Address] = append(booked[e.Address], id)
		}
	}

	for _, ofAddress := range booked {
		if len(ofAddress) >= PerAddressUnproved {
			ids = append(ids, ofAddress...)
		}
	}
	return ids
}

// ResetBudgets gives every calendar its whole budget again. Addresses keep their counts, so that the same
// robot cannot use it up at once.
func (l *Ledger) ResetBudgets() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for id, e := range l.entries {
		e.pardoned = true
		l.entries[id] = e
	}
}
