package office_test

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/officetest"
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
			log[i].At = now
			log[i].Level = office.Level
			if from <= i && i < to {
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
				if m > s.Queue.Now && (m != ticket.Reference || !ticket.CameEarly) {
					t.Fatalf("%s has a moment that is still to come: %+v", ticket.Number(), ticket)
				}
			}
		}
	})
}

func TestThoseWhoWaitKeepTheirTicketsWhenTheDateIsPutRight(t *testing.T) {
	s, seq := office.New(), uint64(0)
	monday := queue.At(time.Date(2026, 11, 23, 8, 0, 0, 0, time.UTC))
	do := func(at queue.Moment, c office.Command) {
		seq++
		if r := s.Apply(office.Envelope{At: at, Client: "test", Seq: seq, Level: office.Level, Command: c}).Answer.Refusal; r != nil {
			t.Fatalf("%s is refused: %+v", c.Kind(), r)
		}
	}
	openAndIssue := func(at queue.Moment, id queue.TicketID) {
		do(at, queue.OpenDay{Date: at.Time().UTC().Format(time.DateOnly), Opens: at, Closes: at.Add(8 * time.Hour), ByPlan: true})
		do(at, queue.IssueTicket{Ticket: id, Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "k1"})
	}
	do(monday.Add(-12*time.Hour), queue.AdoptPlan{Plan: officetest.Plan()})
	openAndIssue(monday.Add(14*24*time.Hour), "00000000000000000000000000000001")
	openAndIssue(monday.Add(10*time.Minute), "00000000000000000000000000000002")

	var waiting []string
	s.Queue.Live(func(one queue.Ticket) { waiting = append(waiting, one.Number()) })
	if want := []string{"A001", "A002"}; !slices.Equal(waiting, want) || s.Queue.Day.Date != "2026-11-23" {
		t.Errorf("%v wait on %s, want %v on 2026-11-23", waiting, s.Queue.Day.Date, want)
	}
}

func TestOnlyRecentClockJumpsAddUpToACorrection(t *testing.T) {
	const day = 24 * time.Hour
	for name, c := range map[string]struct {
		level    int
		jumps    []time.Duration
		back     time.Duration
		goesBack bool
	}{
		"two wrong dates":       {feature.CorrectingSeveralClockJumps, []time.Duration{14 * day, 31 * day}, 45 * day, true},
		"under the older rules": {feature.ErasingAfterDaysOff, []time.Duration{14 * day, 31 * day}, 45 * day, false},
		"further than both":     {feature.CorrectingSeveralClockJumps, []time.Duration{14 * day, 31 * day}, 46 * day, false},
		"a month of nights":     {feature.CorrectingSeveralClockJumps, slices.Repeat([]time.Duration{16 * time.Hour}, 30), 7 * day, false},
	} {
		s, seq := office.New(), uint64(0)
		confirm := func(at queue.Moment) {
			seq++
			s.Apply(office.Envelope{At: at, Client: "test", Seq: seq, Level: c.level, Command: queue.ConfirmTime{}})
		}
		confirm(queue.At(time.Date(2026, 11, 23, 8, 0, 0, 0, time.UTC)))
		for _, jump := range c.jumps {
			confirm(s.Queue.Now.Add(jump))
		}
		to := s.Queue.Now.Add(-c.back)
		confirm(to)
		if (s.Queue.Now == to) != c.goesBack {
			t.Errorf("%s: the log is at %v, and should have gone back: %t", name, s.Queue.Now.Time(), c.goesBack)
		}
	}
}
