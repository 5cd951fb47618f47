package sim

import (
	"context"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// No confirmed appointment may be lost, unless every computer that had it is gone. After a rescue or
// a restore it must return by itself if a trusted computer still has it, and on a person's request if
// only a public computer does.

// confirmed is an appointment that the office has confirmed, and where it was last seen.
type confirmed struct {
	booked
	ledger  *ledger    // of the incarnation that had it
	index   uint64     // a member that has the log up to here has the appointment
	holders []*machine // the members that had it when that incarnation ended
}

// noteConfirmed records an appointment for checkAppointments.
func (site *Site) noteConfirmed(appointment booked) {
	if site.waitUntil(stepTimeout, func() bool { return site.hasAppointment(appointment) }) {
		l := site.currentLedger()
		site.confirmed = append(site.confirmed, confirmed{booked: appointment, ledger: l, index: l.lastIndex()})
	}
}

// noteHolders records which members have each appointment. It is called before a rescue or a restore.
func (site *Site) noteHolders() {
	for i := range site.confirmed {
		c := &site.confirmed[i]
		c.holders = slices.DeleteFunc(slices.Clone(site.machines), func(m *machine) bool {
			view := m.memberView()
			return view.incarnation != c.ledger.incarnation || view.index < c.index
		})
	}
}

// hasAppointment reports whether the office has an appointment, or believes that its day is over.
func (site *Site) hasAppointment(appointment booked) (has bool) {
	site.currentLedger().withState(func(s *office.State) {
		b, _ := s.Bookings.Booking(appointment.id)
		isOver := s.Bookings.Past(booking.Booking{At: appointment.at}, s.Queue.Now)
		has = isOver || b.Phase == booking.Booked && b.At == appointment.at
	})
	return has
}

// checkAppointments records a violation if the settled office lacks an appointment that it could have.
func (site *Site) checkAppointments() {
	all := site.confirmed
	site.confirmed = nil

	for _, c := range all {
		holders := slices.DeleteFunc(c.holders, func(m *machine) bool { return !slices.Contains(site.machines, m) })
		isGone := c.ledger != site.currentLedger() && len(holders) == 0 && !site.hasAppointment(c.booked)
		if isGone || c.at < queue.At(time.Now()) {
			continue
		}

		needsPerson := len(holders) > 0 && !slices.ContainsFunc(holders, func(m *machine) bool { return m.registerEntry().Trusted() })
		isThere := site.waitUntil(settleTimeout, func() bool {
			if needsPerson && !site.hasAppointment(c.booked) {
				site.returnByHand(holders[0])
			}
			return site.hasAppointment(c.booked)
		})
		if !isThere {
			site.failf("the confirmed appointment of %s is lost, and %d computers that had it are left", c.phone, len(holders))
			return
		}
		site.noteConfirmed(c.booked)
	}
}

// returnByHand does what a manager does to bring back the appointments that a member has set aside.
func (site *Site) returnByHand(from *machine) {
	site.ensureManager()
	err := site.withManager(func(ctx context.Context, w *window) error {
		return w.client.ReturnBookings(ctx, []cluster.Member{from.self()})
	})
	site.logf("bringing appointments back from %s: %s", from.name, outcome(err))
	site.sleep(time.Second)
}
