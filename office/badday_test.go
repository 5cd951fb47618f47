package office_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/property"
)

// somebodyIsOffered checks that every waiting ticket is offered at an active desk, if one serves
// its service. No ticket may be stuck waiting for a particular desk or clerk, except for half an
// hour of her break.
func somebodyIsOffered(s *office.State) error {
	offered, served := make(map[queue.TicketID]bool), make(map[plan.ServiceID]bool)
	for _, d := range s.Queue.Desks {
		if !d.Open() {
			continue
		}
		for _, t := range s.Queue.InOrder(d.ID, s.Queue.Now) {
			offered[t.ID] = true
		}
		for _, t := range s.Queue.InterruptedAt(d.ID, s.Queue.Now) { // listed, to be called by hand
			offered[t.ID] = true
		}
		for _, service := range s.Queue.Plan.Services {
			served[service.ID] = served[service.ID] || s.Queue.Serves(d.ID, service.ID, s.Queue.Now)
		}
	}
	for _, t := range s.Queue.Tickets {
		if d, isKept := s.Queue.KeptFor(&t); isKept && d.OnBreak() && t.KeptUntil.Since(s.Queue.Now) <= 30*time.Minute {
			continue
		}
		if t.Phase == queue.Waiting && !t.Held() && served[t.Service] && !offered[t.ID] && s.Queue.Day.Open {
			return fmt.Errorf("%s waits for %s, desk %q and person %q, and no desk is offered it", t.Number(), t.Service, t.ForDesk, t.ForPerson)
		}
	}
	return nil
}

// "Next" calls a ticket only to a desk whose calls reach its waiting area, and a wait is estimated
// only where some desk is calling.
func TestResidentsHearWhoCallsThem(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		log := badDay(t).log
		if rapid.Bool().Draw(t, "any day") {
			log = walk(t)
		}
		run(log, func(s *office.State, e office.Envelope, step office.Step) {
			if step.Repeat || step.Answer.Refusal != nil {
				return
			}
			switch c := e.Command.(type) {
			case queue.CallNext:
				called, _ := s.Queue.InHand(c.Desk)
				if !s.Queue.Plan.HeardFrom(c.Desk, called.Service) {
					t.Fatalf("%s waits for %s and is called to %s", called.Number(), called.Service, c.Desk)
				}
			case queue.IssueTicket:
				somebody := false
				for _, d := range s.Queue.Desks {
					somebody = somebody || d.Open() && s.Queue.Serves(d.ID, c.Service, step.At)
				}
				if issued := step.Answer.Events[0].(queue.TicketIssued); issued.Unserved == somebody {
					t.Fatalf("%s is told that nobody calls: %v", issued.Number, issued.Unserved)
				}
			}
		})
	})
}

// badDay generates a day full of unplanned events: tickets are sent to desks and clerks, clerks
// take breaks, fall ill and change desks, windows go silent, services close, and the day is closed
// by mistake.
func badDay(t *rapid.T) *walker {
	w := &walker{now: start, seq: map[string]uint64{}}
	w.setUp()
	for range rapid.IntRange(0, 80).Draw(t, "steps") {
		w.now = later(t, w.state, w.now)
		w.send("desk", w.mishap(t))
	}
	return w
}

// mishap generates one command of a chaotic day, in which clerks leave, tickets are passed around
// and the day is closed by mistake.
func (w *walker) mishap(t *rapid.T) queue.Command {
	desk := rapid.SampledFrom([]plan.DeskID{"d1", "d2", "d3", "d4"}).Draw(t, "desk")
	clerk := rapid.SampledFrom([]string{"Anna", "Jan", "Ewa", "Ola"}).Draw(t, "clerk")
	id := w.inHand(desk, officetest.ID(rapid.IntRange(1, w.made+1).Draw(t, "ticket")))

	switch rapid.IntRange(0, 34).Draw(t, "mishap") {
	case 0, 1, 2, 3:
		return w.issue(t)
	case 4, 5, 6:
		return queue.CallNext{Desk: desk}
	case 7, 8, 9:
		return queue.StartServing{Desk: desk}
	case 10:
		return queue.FinishServing{Desk: desk}
	case 11:
		return queue.ReportAbsent{Desk: desk}
	case 12, 13, 14:
		return queue.TransferTicket{
			Desk: desk, Ticket: id, Back: rapid.Bool().Draw(t, "back"),
			Service:  rapid.SampledFrom([]plan.ServiceID{"", "id-card", "tax", "pay"}).Draw(t, "service"),
			ToDesk:   rapid.SampledFrom([]plan.DeskID{"", "d1", "d2", "d3"}).Draw(t, "to desk"),
			ToPerson: rapid.SampledFrom([]string{"", clerk}).Draw(t, "to person"),
		}
	case 15:
		return queue.ParkTicket{Desk: desk, Mine: rapid.Bool().Draw(t, "mine")}
	case 16:
		return queue.ReleaseParked{Ticket: id}
	case 17, 28, 29:
		return queue.BeginBreak{Desk: desk, What: queue.Rest}
	case 18:
		return queue.EndBreak{Desk: desk}
	case 19:
		return queue.LeaveDesk{Desk: desk, LetGo: true}
	case 20, 21:
		return queue.TakeDesk{Desk: desk, Clerk: clerk}
	case 22:
		return queue.TakeDesk{Desk: desk, Clerk: clerk, Still: true} // from now on it can time out
	case 23:
		return queue.CloseDay{}
	case 24, 25:
		return w.open(w.day)
	case 26:
		return queue.Undo{Desk: desk}
	case 30:
		return queue.Recall{Desk: desk}
	case 31, 32:
		return w.newPlan(t)
	case 33, 34:
		return w.staff(t, desk)
	}
	return queue.ChangeHours{Date: w.open(w.day).Date, Opens: start, Closes: start.Add(72 * time.Hour), Hours: []queue.Opening{{
		Service: rapid.SampledFrom([]plan.ServiceID{"id-card", "tax"}).Draw(t, "closed"), Opens: start, Closes: w.now,
	}}}
}

// After any bad day, four clerks who only press "next", "has come" and "finished" serve every
// waiting ticket. The figures count each ticket and each person once.
func TestEverybodyIsServedAfterABadDay(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		w := badDay(t)
		if err := somebodyIsOffered(w.state); err != nil {
			t.Fatal(err)
		}
		q := &w.state.Queue
		if !q.Day.Open {
			w.must(t, w.open(w.day))
		}
		waited := w.clearTheHall(t)
		for _, k := range q.Tickets {
			if k.Live() || slices.Contains(waited, k.ID) && k.Phase != queue.Finished {
				t.Fatalf("%s is %s in the evening", k.Number(), k.Phase)
			}
		}
		fold := stats.NewFold(stats.Query{From: q.Day.Date, To: q.Day.Date, By: stats.ByService})
		sum := stats.Summarize(history.Of(q.Today()), time.UTC, q.Now)
		fold.Add(&sum)
		if c := fold.Report().All.Counts; c.Issued != len(q.Tickets) || c.Visits != c.Served+c.Missed+c.Cancelled+c.Left+c.Moved || c.People > c.Issued || c.People < len(waited) {
			t.Fatalf("%d tickets and %d people who were served at the end make %+v", len(q.Tickets), len(waited), c)
		}
	})
}

// clearTheHall staffs every desk, serves all waiting tickets and returns them.
func (w *walker) clearTheHall(t *rapid.T) (waited []queue.TicketID) {
	q := &w.state.Queue
	q.Live(func(k queue.Ticket) { waited = append(waited, k.ID) })
	for i, d := range slices.Clone(q.Desks) {
		w.now = w.now.Add(time.Second)
		if d.Taken() {
			w.must(t, queue.LeaveDesk{Desk: d.ID, LetGo: true})
		}
		w.must(t, queue.TakeDesk{Desk: d.ID, Clerk: fmt.Sprint("clerk ", i)})
	}

	// CallNext skips the tickets of an interrupted service until it is resumed.
	for _, service := range q.Plan.Services {
		if q.IsInterrupted(service.ID) {
			w.must(t, queue.ResumeService{Service: service.ID})
		}
	}

	for _, id := range waited {
		if k, _ := q.Ticket(id); k.Phase == queue.Parked {
			w.must(t, queue.ReleaseParked{Ticket: id})
		}
	}

	for range 10 * len(waited) {
		for _, d := range slices.Clone(q.Desks) {
			w.now = w.now.Add(10 * time.Minute)
			w.send("desk", queue.CallNext{Desk: d.ID})
			w.send("desk", queue.StartServing{Desk: d.ID})
			w.send("desk", queue.FinishServing{Desk: d.ID})
		}
	}
	return waited
}

// must applies a command and fails if it is refused.
func (w *walker) must(t *rapid.T, c queue.Command) {
	w.seq["must"]++
	step := w.state.Apply(office.Envelope{At: w.now, Origin: "m1", Client: "must", Seq: w.seq["must"], Level: office.Level, Command: c})
	if step.Answer.Refusal != nil {
		t.Fatalf("%#v is refused: %v", c, step.Answer.Refusal)
	}
}
