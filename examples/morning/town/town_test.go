package town_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"okienko/examples/morning/town"
	"okienko/office"
	"okienko/office/advice"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

const visitor = town.VisitorsDesk

// rules is an office in memory that counts its commands.
type rules struct {
	*town.Rules
	town     *town.Town
	accepted map[string]int
}

func (r *rules) Do(ctx context.Context, c office.Command) (office.Answer, error) {
	a, err := r.Rules.Do(ctx, c)
	if a.Refusal == nil {
		r.accepted[c.Kind()]++
	}
	return a, err
}

func (r *rules) must(t *testing.T, c office.Command) {
	t.Helper()
	if a, _ := r.Do(t.Context(), c); a.Refusal != nil {
		t.Fatalf("%s: %v", c.Kind(), a.Refusal)
	}
}

// play lets the town live for a while.
func (r *rules) play(t *testing.T, until queue.Moment) {
	t.Helper()
	for r.town.Next() <= until {
		r.Now = max(r.Now, r.town.Next())
		if err := r.town.Play(t.Context(), r, r.Now); err != nil {
			t.Fatal(err)
		}
	}
	r.Now = until
}

// firstMorning returns the example office at the handover, for a start on the given date.
func firstMorning(t *testing.T, started calendar.Date, daysBefore int) *rules {
	file, err := town.OfficeFile()
	if err != nil {
		t.Fatal(err)
	}
	s, err := town.Example(file, time.Date(started.Year, started.Month, started.Day, 12, 0, 0, 0, time.UTC), daysBefore)
	if err != nil {
		t.Fatal(err)
	}
	s.Display = "hall"
	r := &rules{town: town.New(s), accepted: map[string]int{}}
	t.Cleanup(r.town.Close)
	if r.Rules, err = town.NewRules(s); err != nil {
		t.Fatal(err)
	}
	r.play(t, s.Handover)
	return r
}

// The dates have every weekday, Christmas, a new year, and a change of the clocks.
func TestEveryStartFindsAMorningInProgress(t *testing.T) {
	starts := []calendar.Date{{Year: 2027, Month: time.March, Day: 28}}
	for day := range suite.Count(2, 21) {
		starts = append(starts, calendar.Date{Year: 2026, Month: time.December, Day: 18}.AddDays(day))
	}
	for _, started := range starts {
		r := firstMorning(t, started, 0)
		q, due := &r.Queue, 0
		for _, d := range q.Desks {
			if d.Open() == (d.ID == visitor || d.ID == town.SpareDesk) {
				t.Errorf("%v: %s has the clerk %q", started, d.ID, d.Clerk)
			}
		}
		for _, b := range r.Bookings.On(r.Bookings.Zone.Date(r.Now)) {
			if b.At > r.Now && b.At <= r.Now.Add(30*time.Minute) {
				due++
			}
		}
		if due < 2 || len(q.Today().Tickets) < 30 {
			t.Errorf("%v: %d appointments are due, and %d people have come, want at least 2 and 30", started, due, len(q.Today().Tickets))
		}
		f := forecast.Of(q, r.Now)
		if busy, _ := f.Service(town.BusyService); busy.Ordinary.From < 35 {
			t.Errorf("%v: the busy department's wait is only %v, want at least 35 minutes", started, busy.Ordinary.Range)
		}
		if got := (advice.Advisor{}).Choose(advice.Options(q, r.Now), r.Now).Advice; got.Desk != town.SpareDesk {
			t.Errorf("%v: got the advice %+v, want the busy department's spare desk", started, got)
		}
		r.must(t, queue.TakeDesk{Desk: visitor, Clerk: "You"})
		r.must(t, queue.CallNext{Desk: visitor})
		calls := q.LastCall
		if r.play(t, r.Now.Add(5*time.Minute)); q.LastCall < calls+6 {
			t.Errorf("%v: %d calls in the first five minutes, want at least 6", started, q.LastCall-calls)
		}
	}
}

func TestNearlyEverybodyIsServed(t *testing.T) {
	did := firstMorning(t, calendar.Date{Year: 2027, Month: time.February, Day: 10}, 6).accepted
	came, served := did[queue.IssueTicket{}.Kind()]+did[booking.Arrive{}.Kind()], did[queue.FinishServing{}.Kind()]
	if days := did[queue.CloseDay{}.Kind()]; days != 6 || came < 150*days || served < came*93/100 {
		t.Errorf("in %d days %d came, and %d were served, want 6 days, 150 people a day and 93%% served", days, came, served)
	}
	if did[queue.ReportAbsent{}.Kind()] == 0 || did[booking.Arrive{}.Kind()] == 0 || did[queue.EndBreak{}.Kind()] == 0 {
		t.Errorf("the month lacks no-shows, appointments or breaks: %v", did)
	}
	if shown, called := did[queue.CallShown{}.Kind()], did[queue.CallNext{}.Kind()]; shown < called-1 {
		t.Errorf("the display showed %d of %d calls", shown, called)
	}
}

func TestColleaguesServeTheVisitorsTicketsAndLeaveTheirDeskAlone(t *testing.T) {
	r := firstMorning(t, calendar.Date{Year: 2027, Month: time.February, Day: 10}, 0)
	r.must(t, queue.TakeDesk{Desk: visitor, Clerk: "You"})
	ticket := queue.TicketID(fmt.Sprintf("%032x", 1))
	r.must(t, queue.IssueTicket{Ticket: ticket, Service: "road-damage", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "en", Place: "entrance"})
	r.town.Wake([]plan.DeskID{"desk-11"}, r.Now)
	r.play(t, r.Now.Add(90*time.Minute))
	if got, _ := r.Queue.Ticket(ticket); got.Phase != queue.Finished {
		t.Errorf("the ticket is %s, want finished", got.Phase)
	}
	if d, _ := r.Queue.Desk(visitor); d.Clerk != "You" || d.Ticket != "" {
		t.Errorf("the visitor's desk is %+v, want the clerk You and no ticket", d)
	}
}

func TestTheSpareDeskOpensWhenItIsAsked(t *testing.T) {
	r := firstMorning(t, calendar.Date{Year: 2027, Month: time.February, Day: 8}, 0)
	r.must(t, queue.AskDesk{Desk: town.SpareDesk})
	r.play(t, r.Now.Add(2*time.Minute))
	if d, _ := r.Queue.Desk(town.SpareDesk); !d.Open() || d.Ticket == "" {
		t.Errorf("the spare desk is %+v, want it open, with a ticket", d)
	}
}

func TestTheExampleCountsBusinessDaysBack(t *testing.T) {
	file, _ := town.OfficeFile()
	s, err := town.Example(file, time.Date(2027, time.January, 2, 23, 30, 0, 0, time.UTC), town.PastDays)
	if want := (calendar.Date{Year: 2026, Month: time.November, Day: 30}); err != nil || s.First != want {
		t.Errorf("the past begins on %v, want %v: %v", s.First, want, err)
	}
}
