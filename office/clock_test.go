package office_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

// The clock is ahead for part of a log. The invariants hold throughout; afterwards the time is
// right and nothing is in the future. Only the duration of a visit that spans the jump is wrong.
func TestAClockThatWasAhead(t *testing.T) {
	holding := []func(*office.State) error{numbersAreUnique, desksAndTicketsAgree, nothingIsLost, historyGoesOn, phaseFieldsAreCleared, breaksAreIdle}
	property.Check(t, func(t *rapid.T) {
		log := walk(t)
		from := rapid.IntRange(1, len(log)).Draw(t, "from")
		to := rapid.IntRange(from, len(log)).Draw(t, "to")
		ahead := rapid.SampledFrom([]time.Duration{time.Hour, 10 * time.Hour, 960 * time.Hour}).Draw(t, "ahead")
		now := log[0].At
		for i := range log {
			now = max(now, log[i].At) // a walk's time sometimes goes back
			if log[i].At, log[i].Level = now, office.Level; from <= i && i < to {
				log[i].At = now.Add(ahead)
			}
		}
		s := run(log, func(s *office.State, e office.Envelope, step office.Step) {
			if !step.Repeat && (step.At != e.At || s.Queue.Now != e.At) {
				t.Fatalf("a command of %v came at %v", e.At.Time(), step.At.Time())
			}
			for _, holds := range holding {
				if err := holds(s); err != nil {
					t.Fatalf("after %#v: %v", e.Command, err)
				}
			}
		})
		if to == len(log) {
			return
		}
		for _, ticket := range s.Queue.Tickets {
			for _, m := range []queue.Moment{ticket.Issued, ticket.Reference, ticket.CalledAt, ticket.StartedAt, ticket.EndedAt} {
				if m > s.Queue.Now {
					t.Fatalf("%s has a moment that is still to come: %+v", ticket.Number(), ticket)
				}
			}
		}
	})
}
