package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// wantWaiting checks the names and numbers under "Waiting". A bar separates the rows.
func (s *town) wantWaiting(want string) {
	s.Helper()
	s.news()
	var rows []string
	for _, q := range s.m.Board().Queues {
		rows = append(rows, strings.Join(append([]string{q.Name}, q.Numbers...), " "))
	}
	if got := strings.Join(rows, " | "); got != want {
		s.Errorf("the list is %q, want %q", got, want)
	}
}

func (s *town) changePlan(change func(*plan.Plan)) {
	s.Helper()
	p := townPlan()
	p.Revision++
	change(&p)
	s.mustApply(queue.AdoptPlan{Plan: p})
}

func TestTheListHasEverybodyWhoWaits(t *testing.T) {
	type steps = []queue.Command
	second := ticketID(2)
	call := queue.CallTicket{Desk: "d1", Ticket: second}
	serve := queue.StartServing{Desk: "d1"}
	park := queue.ParkTicket{Desk: "d1"}
	const all, others = "Meldunki A001–A005", "Meldunki A001 A003–A005"

	for name, c := range map[string]struct {
		steps steps
		want  string
	}{
		"nobody is called":     {nil, all},
		"called":               {steps{call}, others},
		"two are not a run":    {steps{queue.CallTicket{Desk: "d1", Ticket: ticketID(3)}}, "Meldunki A001 A002 A004 A005"},
		"the call is undone":   {steps{call, queue.Undo{Desk: "d1"}}, all},
		"to be called again":   {steps{call, queue.ReportAbsent{Desk: "d1"}}, all},
		"gone to pay":          {steps{call, serve, park}, others},
		"back from paying":     {steps{call, serve, park, queue.ReleaseParked{Ticket: second}}, all},
		"sent to a colleague":  {steps{call, serve, queue.TransferTicket{Desk: "d1", Ticket: second, ToDesk: "d2"}}, all},
		"sent to another hall": {steps{call, serve, queue.TransferTicket{Desk: "d1", Ticket: second, Service: "b1"}}, others},
		"sent to this hall":    {steps{queue.TransferTicket{Ticket: ticketID(6), Service: "a2"}}, all + " B001"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTown(t)
			for range 5 {
				s.issue("a1")
			}
			s.issue("b1")
			s.do(c.steps...)
			s.wantWaiting(c.want)
		})
	}
}

func TestARunEndsWhereItsSeriesWrapsAround(t *testing.T) {
	s := newTown(t)
	s.changePlan(func(p *plan.Plan) { p.Series[0].Last = 7 })
	for range 4 {
		s.call("d1")
		s.visit("d1")
	}
	for range 6 {
		s.issue("a1")
	}
	s.wantWaiting("Meldunki A001–A003 A005–A007")
}

func TestAStoppedServiceHasItsOwnNumbers(t *testing.T) {
	s := newTown(t)
	s.issue("a2")
	s.issue("a1")
	s.do(failedRegister)
	s.wantWaiting("Meldunek A002 | Meldunki A001")
}

// Nobody counts as ahead of a newcomer in the second row.
func TestAnEarlyAppointmentIsListedBesideAStoppedService(t *testing.T) {
	s := newTown(t)
	s.issue("a1")
	s.do(failedRegister, queue.IssueTicket{
		Ticket: ticketID(100), Service: "a2", Class: queue.Booked, Booked: s.now.Add(3 * time.Hour), Source: queue.FromBooking, Lang: "pl",
	})
	s.wantWaiting("Meldunek A001 | Meldunki A002")
}

func TestAnEmptyQueueHasARowOnlyForItsNews(t *testing.T) {
	s := newTown(t)
	for _, d := range s.state.Queue.Plan.Desks[:4] { // a newcomer would have to wait
		s.call(d.ID)
		s.mustApply(queue.StartServing{Desk: d.ID})
	}
	s.news()
	s.pass(2 * time.Second)
	s.wantWaiting("")

	other := failedRegister
	other.Service = "a2"
	s.do(failedRegister, other)
	s.wantWaiting("Meldunki")
	if got, want := plain(s.facts()), "bilety od 11:00"; got != want {
		t.Errorf("its news is %q, want %q", got, want)
	}
}
