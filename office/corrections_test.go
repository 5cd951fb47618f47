package office_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/account"
	"okienko/office/booking"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/property"
)

// joinsAgree checks that a joined ticket and its booking name each other.
func joinsAgree(s *office.State) error {
	for _, k := range s.Queue.Tickets {
		if b, _ := s.Bookings.OfTicket(k.ID); k.Source != queue.FromBooking && !k.Offline && string(b.ID) != k.Joined.Booking {
			return fmt.Errorf("%s has joined %q, and %q names it", k.Number(), k.Joined.Booking, b.ID)
		}
	}
	return nil
}

// figuresAgreeWithLegs compares what the statistics read from the histories with the tickets' own clocks.
func figuresAgreeWithLegs(s *office.State) error {
	visits := stats.Summarize(history.Of(s.Queue.Today()), time.UTC, s.Queue.Now).Visits
	for _, k := range s.Queue.Tickets {
		counted := queue.CountedMoves(k.Moves)
		if !slices.IsSortedFunc(counted, func(a, b queue.Move) int { return int(a.At - b.At) }) || counted[len(counted)-1].Phase != k.Phase {
			return fmt.Errorf("%s is %s after %+v", k.Number(), k.Phase, counted)
		}
		for i, leg := range k.AllLegs() {
			if i == len(k.Legs) {
				leg.ServedMillis = k.Served(s.Queue.Now).Milliseconds()
			}
			wasCalledAgain := slices.ContainsFunc(counted[:len(counted)-1], func(m queue.Move) bool { return m.Phase == queue.Finished })
			if len(visits) == 0 || visits[0].Serving != int(leg.ServedMillis/1000) && !wasCalledAgain {
				return fmt.Errorf("leg %d of %s is %+v, and counts as the first of %+v", i, k.Number(), leg, visits)
			}
			visits = visits[1:]
		}
	}
	return nil
}

// This walk has few tickets and many corrections, so that they meet.
func TestCorrectionsAddUpAndCanBeUndone(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		w := &walker{}
		w.opened()
		w.send("admin", booking.SetZone{Zone: booking.ZoneOf(time.UTC, start)})
		appointments := []*string{new("")}
		for i, service := range []plan.ServiceID{"id-card", "id-card", "passport", "id-card", "tax"} {
			code := fmt.Sprint(100_000 + i)
			b := booking.Returned{Booking: booking.Token(code).ID(), Code: code, Service: service, At: start.Add(time.Duration(1+20*i) * time.Minute), Minutes: 10}
			w.send("admin", booking.ReturnBookings{Bookings: []booking.Returned{b}})
			w.send("kiosk", queue.IssueTicket{Ticket: officetest.ID(i + 1), Service: service, Class: queue.Ordinary, Source: queue.FromKiosk})
			appointments = append(appointments, new(string(b.Booking)))
		}
		for range 60 {
			w.now = w.now.Add(rapid.SampledFrom([]time.Duration{time.Second, 3 * time.Minute}).Draw(t, "pause"))
			d, id := rapid.SampledFrom([]plan.DeskID{"d1", "d2"}).Draw(t, "desk"), w.anyTicket(t)
			w.send("desk", rapid.SampledFrom([]queue.Command{
				queue.CallNext{Desk: d}, w.onward(t, d, id), queue.StartServing{Desk: d}, queue.ReportAbsent{Desk: d}, queue.FinishServing{Desk: d},
				queue.CallTicket{Desk: d, Ticket: id}, queue.Recall{Desk: d}, queue.Undo{Desk: d}, queue.ContinueWith{Desk: d, Service: "passport"},
				queue.ParkTicket{Desk: d},
			}).Draw(t, "command"))
			if rapid.Bool().Draw(t, "corrects") {
				w.correctAndPerhapsUndo(t, w.correction(t, appointments...))
			}
			for _, holds := range append(slices.Clip(invariants), figuresAgreeWithLegs) {
				if err := holds(w.state); err != nil {
					t.Fatal(err)
				}
			}
		}
		replayed := run(roundTripped(t, w.log), func(_ *office.State, _ office.Envelope, step office.Step) {
			if step.Fault != "" {
				t.Fatal(step.Fault)
			}
		})
		if !bytes.Equal(stateBytes(t, restored(t, replayed)), stateBytes(t, w.state)) {
			t.Fatal("the log that went through bytes gives another state")
		}
	})
}

func (w *walker) correctAndPerhapsUndo(t *rapid.T, c queue.Command) {
	w.send("desk", queue.PassTime{})
	q := &w.state.Queue
	before := slices.Clone(q.Tickets)
	w.send("desk", c)
	i := slices.IndexFunc(q.Desks, func(d queue.Desk) bool { return d.Last != nil && d.Last.IsCorrection() && d.Last.At == w.now })
	if i < 0 || rapid.Bool().Draw(t, "stands") {
		return
	}
	w.send("desk", queue.Undo{Desk: q.Desks[i].ID})
	for n, was := range before {
		if changed := changedFields(was, q.Tickets[n]); len(changed) > 0 {
			t.Fatalf("%+v undone leaves %v of %s changed", c, changed, was.Number())
		}
	}
}

func playedScript(t *testing.T, text string) *officetest.Script {
	t.Helper()
	s := officetest.NewScript()
	if _, err := s.Run(text); err != nil {
		t.Fatal(err)
	}
	for _, step := range s.Steps {
		if step.Answer.Refusal != nil {
			t.Fatal(officetest.Tell(step))
		}
	}
	return s
}

func TestACorrectedDayCountsWhatHappened(t *testing.T) {
	s := playedScript(t, `the office opens
		identity cards can be booked
		ola books 9:00 today for 1
		piotr books 8:30 today for 1
		at 9:00
		kiosk issues id-card
		kiosk issues id-card
		at 9:05
		desk 1 calls next
		at 9:15
		desk 1 finishes
		desk 2 calls next
		desk 2 reports absent
		at 9:20
		desk 1 had A002 in place of A001
		desk 1 changes A001: appointment ola
		desk 1 changes A002: appointment piotr
		desk 2 calls next
		at 9:24
		desk 2 finishes`)

	s.Do(queue.CloseDay{})
	file, _ := history.Of(s.State.Queue.Today()).Encode()
	day, err := history.Decode(file)
	if err != nil || !bytes.HasPrefix(file, []byte("okienko day 5\n")) {
		t.Fatalf("the day's file begins %.14q: %v", file, err)
	}

	sum := stats.Summarize(day, time.UTC, s.State.Queue.Now)
	var got []string
	for _, v := range sum.Visits {
		got = append(got, fmt.Sprintf("%s waited %d, served %d", sum.Words[v.Desk], v.Wait/60, v.Serving/60))
	}
	if want := []string{"d2 waited 20, served 4", "d1 waited 5, served 10"}; !slices.Equal(got, want) {
		t.Errorf("the visits are %q, want %q", got, want)
	}
	if a := sum.Appointments; len(a) != 2 || a[0].Turnout != stats.OnTime || a[1].Turnout != stats.Late {
		t.Errorf("the appointments are %+v, want one on time and one late", a)
	}

	called, holder := account.Of(day.Tickets[0], []history.Day{day}, time.UTC), account.Of(day.Tickets[1], []history.Day{day}, time.UTC)
	if len(called.Calls()) != 1 || called.Steps[1].What != account.OtherCame || len(holder.Unanswered()) > 0 {
		t.Errorf("the accounts are %+v and %+v", called.Steps, holder.Steps)
	}
}

func TestAJoinGivesNoWorsePlace(t *testing.T) {
	s := playedScript(t, "the office opens\nidentity cards can be booked\nola books 9:00 today for 1\nat 8:05")
	for range 8 {
		s.Run("kiosk issues id-card booked for 8:30")
	}
	s.Run("at 8:51\nkiosk issues id-card\nkiosk issues id-card")
	q := &s.State.Queue
	before := q.Ahead(q.Tickets[8].ID, q.Now)
	s.Run("desk 1 changes A009: appointment ola")
	if after := q.Ahead(q.Tickets[8].ID, q.Now); !q.Tickets[8].IsJoined() || after > before {
		t.Errorf("%d were ahead, and %d are after the join %+v", before, after, q.Tickets[8].Joined)
	}
}

func TestAWrongJoinLeavesNothingOfTheAppointment(t *testing.T) {
	s := playedScript(t, "the office opens\nidentity cards can be booked\nola books 9:00 today for 2\nat 9:02")
	b, q := &s.State.Bookings.Bookings[0], &s.State.Queue
	b.Needs, b.Priority = []queue.Need{queue.SignLanguage}, true
	s.Do(queue.IssueTicket{Ticket: queue.Address("secret").Digest(), Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk})
	plain := q.Tickets[0]
	for _, back := range []string{"desk 1 undoes", "desk 1 changes A001: no appointment"} {
		s.Run("desk 1 changes A001: appointment ola")
		if k := q.Tickets[0]; !k.Needing(queue.SignLanguage) || !k.HasPriority() || k.People != 2 || k.Aliases.Booking == "" || len(q.Expected) > 0 {
			t.Fatalf("the joined ticket is %+v, and %v are expected", k, q.Expected)
		}
		s.Run(back)
		plain.Steps = q.Tickets[0].Steps
		if changed := changedFields(plain, q.Tickets[0]); len(changed) > 0 || q.Tickets[0].Aliases.Booking != "" {
			t.Errorf("%s: %v differ, and the aliases are %+v", back, changed, q.Tickets[0].Aliases)
		}
		if b.Phase != booking.Booked || len(b.Needs) != 1 || len(q.Expected) != 1 {
			t.Errorf("%s: the booking is %+v, and %v are expected", back, b, q.Expected)
		}
	}
}

// Anna has A001 in hand. B001 waits, and A002 has given up.
func TestEachCorrectionNeedsExactlyItsRights(t *testing.T) {
	serve, transfer, issue := plan.Serve, plan.Transfer, plan.Issue
	for line, rights := range map[string][]plan.Right{
		"changes A001: service passport":   {serve},
		"changes A001: service pay":        {transfer},
		"changes B001: first":              {transfer},
		"changes B001: desk 3; note hello": {transfer, plan.SeeNotes},
		"changes B001: note hello":         {serve, plan.SeeNotes},
		"changes B001: needs slowly; last": {serve, transfer},
		"changes B001: priority yes":       {issue},
		"changes A002: last":               {serve},
		"changes A002: by arrival":         {serve, plan.RecallMissed},
		"changes A002: first":              {serve, plan.RecallMissed, transfer},
		"had A002 in place of A001":        {serve},
		"had no ticket in place of A001":   {serve, issue},
		"prints a copy of B001":            {issue},
	} {
		for _, lacking := range append(rights, "") {
			s, granted := guarded(t), rights
			s.Run("kiosk issues id-card\nboss: A002 gives up at kiosk")
			if lacking != "" {
				granted = slices.DeleteFunc(plan.Rights(), func(r plan.Right) bool { return r == lacking })
			}
			s.State.Queue.Plan.Roles = []plan.Role{{ID: "some", Rights: granted}}
			s.State.Queue.Plan.People[0].Grants = []plan.Grant{{Role: "some"}}
			said, err := s.Run("pc1: desk 1 " + line)
			if r := s.Steps[len(s.Steps)-1].Answer.Refusal; err != nil || (r == nil) != (lacking == "") {
				t.Errorf("lacking %q: %s%v", lacking, said, err)
			}
		}
	}
}
