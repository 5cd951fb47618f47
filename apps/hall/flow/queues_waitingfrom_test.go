package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/office/queue"
)

// wantWaitingFrom checks the numbers under "Waiting from". Commas separate the rows.
func (s *town) wantWaitingFrom(want string) {
	s.Helper()
	var rows []string
	for _, q := range s.m.Board().Queues {
		rows = append(rows, strings.Join(q.WaitingFrom, " "))
	}
	if got := strings.Join(rows, ", "); got != want {
		s.Errorf("waiting from %q, want %q", got, want)
	}
}

func TestWaitingFromNamesTheTicketThatHasWaitedLongest(t *testing.T) {
	oldest := ticketID(1)
	call := queue.CallTicket{Desk: "d1", Ticket: oldest}
	serve := queue.StartServing{Desk: "d1"}

	for name, c := range map[string]struct {
		steps []queue.Command
		want  string
	}{
		"nobody is called":         {nil, "A001"},
		"called in turn":           {[]queue.Command{call}, "A002"},
		"a later ticket overtakes": {[]queue.Command{queue.CallTicket{Desk: "d1", Ticket: ticketID(2)}}, "A001"},
		"the call is undone":       {[]queue.Command{call, queue.Undo{Desk: "d1"}}, "A001"},
		"missed":                   {[]queue.Command{call, queue.ReportAbsent{Desk: "d1"}}, "A002"},
		"on hold":                  {[]queue.Command{call, serve, queue.ParkTicket{Desk: "d1"}}, "A002"},
		"transferred":              {[]queue.Command{call, serve, queue.TransferTicket{Desk: "d1", Ticket: oldest, Service: "a2", Where: queue.ByArrival}}, "A002"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTown(t)
			for range 3 {
				s.issue("a1")
			}
			s.do(c.steps...)
			s.news()
			s.wantWaitingFrom(c.want)
		})
	}
}

func TestAnAppointmentWaitsFromItsTime(t *testing.T) {
	s := newTown(t)
	s.do(queue.IssueTicket{
		Ticket: ticketID(100), Service: "a1", Class: queue.Booked, Booked: s.now.Add(5 * time.Minute), Source: queue.FromBooking, Lang: "pl",
	})
	s.wantWaitingFrom("")

	s.pass(5 * time.Minute)
	s.wantWaitingFrom("A001")
}

func TestEachLetterOfARowHasItsNumber(t *testing.T) {
	s, p := newTown(t), townPlan()
	p.Revision++
	p.Services[1].Series = "B"
	s.mustApply(queue.AdoptPlan{Plan: p})
	s.issue("b1") // B001 waits in another hall
	s.issue("a2")
	s.issue("a1")
	s.news()
	s.wantWaitingFrom("A001 B002")
}

func TestALetterOfSeveralRowsHasOneNumber(t *testing.T) {
	s := newTown(t)
	s.issue("a2")
	s.issue("a1")
	s.do(failedRegister) // its service gets the first row
	s.wantWaitingFrom(", A001")
}
