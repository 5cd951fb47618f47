package flow

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// A clerk who books an appointment can have its slip printed at a kiosk.

// printedSlip records a slip that was printed for a desk, so that it is not printed twice.
type printedSlip struct {
	booking booking.ID
	version int
	asked   queue.Moment
}

// printRequestedSlip prints an appointment for a desk, once. It does not affect the session on the
// screen.
func (k *booker) printRequestedSlip(env environment, s *office.State, e booking.SlipRequested) []Intent {
	isExpired := func(asked queue.Moment) bool { return env.now.Since(asked) >= printRequestLifetime }
	if e.Place != env.cfg.Place || cannotPrint(env.printer) || isExpired(e.Asked) {
		return nil
	}

	b, _ := s.Bookings.Booking(e.Booking)
	service, known := env.snapshot.plan.Service(b.Service)
	if !known || b.Phase != booking.Booked {
		return nil
	}

	recent := slices.DeleteFunc(slices.Clone(k.printedSlips), func(p printedSlip) bool { return isExpired(p.asked) })
	isPrinted := slices.ContainsFunc(recent, func(p printedSlip) bool { return p.booking == b.ID && p.version == b.Version() })
	if isPrinted {
		return nil
	}
	k.printedSlips = append(recent, printedSlip{b.ID, b.Version(), e.Asked})

	booked := newSlip(env, b, service)
	booked.entry = booked.entry.forAppointment(&env.snapshot.plan, env.dayOf(b.At, b.Minutes), queue.Scope{Also: b.Also, Desk: b.Desk})
	lang := cmp.Or(b.Lang, env.cfg.Languages[0].Code)
	printout := booked.printout(env, holder{lang: lang, needs: b.Needs})
	if b.People > 1 {
		// A slip has no people ahead, so that line is free for the size of the party.
		printout.Subtitle = phrase.Plural("arrival.visit_for", b.People)
	}
	return []Intent{PrintSlip{b.ID, printout}}
}
