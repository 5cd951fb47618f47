package town_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"okienko/examples/lesznowola"
	"okienko/examples/morning/town"
	"okienko/internal/machine/config"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

const visitor plan.DeskID = "desk-3"

// rules is an office in memory.
type rules struct {
	*office.State
	town     *town.Town
	now      queue.Moment
	seq      uint64
	accepted map[string]int
}

func (r *rules) Do(_ context.Context, c office.Command) (office.Answer, error) {
	r.seq++
	a := r.Apply(office.Envelope{At: r.now, Origin: "town", Client: "town", Seq: r.seq, Level: office.Level, Command: c}).Answer
	if a.Refusal == nil {
		r.accepted[c.Kind()]++
	}
	return a, nil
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
		r.now = max(r.now, r.town.Next())
		if err := r.town.Play(t.Context(), r, r.now); err != nil {
			t.Fatal(err)
		}
	}
	r.now = until
}

// morning returns the example office at the handover, for a start on the given date.
func morning(t *testing.T, started calendar.Date, daysBefore int) *rules {
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}
	zone, _ := time.LoadLocation(p.Zone)
	s := town.Settings{Plan: p, Zone: zone, First: started.AddDays(-daysBefore), Seed: 1, Visitor: visitor, Handover: town.Morning(&p, zone, started)}
	r := &rules{State: office.New(), town: town.New(s), now: s.Handover.Add(-20 * 24 * time.Hour), accepted: map[string]int{}}
	t.Cleanup(r.town.Close)
	r.Machines.Level = office.Level
	r.must(t, queue.AdoptPlan{Plan: p})
	r.must(t, booking.SetZone{Zone: booking.ZoneOf(zone, r.now)})
	r.play(t, s.Handover)
	return r
}

// The dates have every weekday, Christmas, a new year, and a change of the clocks.
func TestEveryStartFindsAMorningInProgress(t *testing.T) {
	starts := []calendar.Date{{Year: 2027, Month: time.March, Day: 28}}
	for day := range 21 {
		starts = append(starts, calendar.Date{Year: 2026, Month: time.December, Day: 18}.AddDays(day))
	}
	for _, started := range starts {
		r := morning(t, started, 1)
		q, due := &r.Queue, 0
		for _, d := range q.Desks {
			if d.Open() == (d.ID == visitor) {
				t.Errorf("%v: %s has the clerk %q", started, d.ID, d.Clerk)
			}
		}
		for _, b := range r.Bookings.On(r.Bookings.Zone.Date(r.now)) {
			if b.At > r.now && b.At <= r.now.Add(30*time.Minute) {
				due++
			}
		}
		if due < 2 || len(q.Today().Tickets) < 30 {
			t.Errorf("%v: %d appointments are due, and %d people have come", started, due, len(q.Today().Tickets))
		}
		r.must(t, queue.TakeDesk{Desk: visitor, Clerk: "You"})
		r.must(t, queue.CallNext{Desk: visitor})
		calls := q.LastCall
		if r.play(t, r.now.Add(5*time.Minute)); q.LastCall < calls+6 {
			t.Errorf("%v: %d calls in the first five minutes", started, q.LastCall-calls)
		}
	}
}

func TestNearlyEverybodyIsServed(t *testing.T) {
	did := morning(t, calendar.Date{Year: 2027, Month: time.February, Day: 10}, 8).accepted
	came, served := did[queue.IssueTicket{}.Kind()]+did[booking.Arrive{}.Kind()], did[queue.FinishServing{}.Kind()]
	if days := did[queue.CloseDay{}.Kind()]; days != 6 || came < 150*days || served < came*93/100 {
		t.Errorf("in %d days %d came, and %d were served", days, came, served)
	}
	if did[queue.ReportAbsent{}.Kind()] == 0 || did[booking.Arrive{}.Kind()] == 0 || did[queue.EndBreak{}.Kind()] == 0 {
		t.Errorf("the month lacks no-shows, appointments or breaks: %v", did)
	}
}

func TestColleaguesServeTheVisitorsTicketsAndLeaveTheirDeskAlone(t *testing.T) {
	r := morning(t, calendar.Date{Year: 2027, Month: time.February, Day: 10}, 0)
	r.must(t, queue.TakeDesk{Desk: visitor, Clerk: "You"})
	ticket := queue.TicketID(fmt.Sprintf("%032x", 1))
	r.must(t, queue.IssueTicket{Ticket: ticket, Service: "road-damage", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "en", Place: "entrance"})
	r.town.Wake([]plan.DeskID{"desk-11"}, r.now)
	r.play(t, r.now.Add(90*time.Minute))
	if got, _ := r.Queue.Ticket(ticket); got.Phase != queue.Finished {
		t.Errorf("the ticket is %s", got.Phase)
	}
	if d, _ := r.Queue.Desk(visitor); d.Clerk != "You" || d.Ticket != "" {
		t.Errorf("the visitor's desk is %+v", d)
	}
}
