package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

var failedRegister = queue.StopService{Service: "a1", Pause: true, Until: morning.Add(90 * time.Minute), Reason: plan.Names{PL: "awaria rejestru"}}

// standing returns what the phone and the kiosk say of a ticket.
func (s *town) standing(id queue.TicketID) string {
	f := s.m.forecasts.Forecast()
	ticket, _ := s.state.Queue.Ticket(id)
	told := public.Ask(&s.state.Queue, f, s.now).Standing(ticket).With(f, s.now)
	return i18n.Localize("pl", queuetext.JoinParts("pl", queuetext.Standing(&told, "pl", warsaw)...))
}

func TestWhatAStopTellsThoseWhoWait(t *testing.T) {
	type steps = []queue.Command
	const shortly, kept = "Zaraz Cię wezwiemy", " · Zachowujesz miejsce w kolejce."
	const why = " · Nowe bilety są wstrzymane do 11:00 · Powód: awaria rejestru"
	const paused = why + kept
	other := failedRegister
	other.Service = "a2"

	for name, c := range map[string]struct {
		steps       steps
		row, ticket string
	}{
		"a pause":            {steps{failedRegister}, "Meldunek: możliwe opóźnienie · bilety od 11:00 · Powód: awaria rejestru", "Obsługa może się opóźnić" + paused},
		"of the department":  {steps{failedRegister, other}, "Meldunki: możliwe opóźnienie · bilety od 11:00 · Powód: awaria rejestru", paused},
		"the calls go on":    {steps{failedRegister, queue.CallNext{Desk: "d1"}}, "Meldunek: bilety od 11:00 · Powód: awaria rejestru", shortly + paused},
		"resumed":            {steps{failedRegister, queue.ResumeService{Service: "a1"}}, "Meldunki:", shortly},
		"of another service": {steps{other}, "Meldunki:", shortly},
		"the day ends":       {steps{queue.StopService{Service: "a1", Pause: true}}, "Meldunek: dziś bez nowych biletów", shortly},
		"the desks are left": {
			steps{failedRegister, queue.LeaveDesk{Desk: "d1"}, queue.LeaveDesk{Desk: "d2"}, queue.LeaveDesk{Desk: "d3"}, queue.LeaveDesk{Desk: "d4"}},
			"Meldunek: nikt nie przyjmuje · zapytaj pracownika" + why, "Zapytaj pracownika" + why,
		},
		"nobody knows how long": {
			steps{queue.StopService{Service: "a1", Pause: true, NoEnd: true}},
			"Meldunek: obsługa wstrzymana · nowe bilety wstrzymane", "Obsługa jest wstrzymana · Nowe bilety są wstrzymane" + kept,
		},
		"the queue is long": {
			steps{queue.StopService{Service: "a1", Reason: plan.Names{PL: "długa kolejka"}}},
			"Meldunek: dziś bez nowych biletów · Powód: długa kolejka", shortly + " · Nowe bilety są wstrzymane · Powód: długa kolejka" + kept,
		},
	} {
		s := newTown(t)
		s.issue("a1")
		id := s.issue("a1")
		for _, step := range c.steps {
			s.do(step)
			s.pass(3 * time.Second)
		}

		rows := s.m.Board().Queues
		if got := plain(rows[0].Name + ": " + s.facts()); len(rows) != 1 || got != c.row {
			t.Errorf("%s: got %d rows and %q, want only %q", name, len(rows), got, c.row)
		}
		if got := plain(s.standing(id)); !strings.HasSuffix(got, c.ticket) {
			t.Errorf("%s: the ticket reads %q, want it to end in %q", name, got, c.ticket)
		}
	}
}

func TestALayoutWithoutQueuesTellsAPauseWhileSomebodyWaits(t *testing.T) {
	for _, layout := range []Layout{OneNumber, NextTen} {
		s := newTown(t)
		s.m.config.Layout = layout
		s.issue("a1")
		s.do(failedRegister)
		if got, want := plain(s.m.Board().Message), "Meldunek: możliwe opóźnienie · bilety od 11:00 · Powód: awaria rejestru"; got != want {
			t.Errorf("%s: got %q, want %q", layout, got, want)
		}
		s.do(queue.CallNext{Desk: "d1"})
		if s.m.Board().Message != "" {
			t.Errorf("%s: got %q with nobody waiting, want no message", layout, s.m.Board().Message)
		}
	}
}

func TestAPauseWithoutEndDoesNotCloseTheHall(t *testing.T) {
	s := newTown(t)
	for _, service := range s.state.Queue.Plan.Services {
		s.do(queue.StopService{Service: service.ID, Pause: true, NoEnd: true})
	}
	s.pass(time.Minute)
	if b := s.m.Board(); b.Scene != Welcome || s.m.invitation().Key != "answer.stopped" {
		t.Errorf("got %+v, want a welcome with paused tickets", b.Greeting)
	}
}
