package officetest

import (
	"fmt"
	"strings"

	"okienko/office/plan"
	"okienko/office/queue"
)

// quietSentences lists the sentences about a quiet office, whose clerks do other work and must be
// alerted when somebody waits.
var quietSentences = []sentence{
	queueSentence(aDesk+"reports (\\w+) (away|here|window_closed|asleep)", func(_ *Script, w []string) queue.Command {
		return queue.TakeDesk{Desk: deskOf(w), Clerk: w[1], Still: true, Presence: queue.Presence(w[2])}
	}),
	queueSentence(aDesk+"serves "+aTicket+" now", func(s *Script, w []string) queue.Command {
		return queue.ServeNow{Desk: deskOf(w), Ticket: s.findTicket(w[1]).ID}
	}),
	queueSentence(aDesk+"serves "+aService+" without a ticket", func(s *Script, w []string) queue.Command {
		s.ticketCount++
		return queue.ServeNow{Desk: deskOf(w), Ticket: ID(s.ticketCount), Service: plan.ServiceID(w[1])}
	}),
	queueSentence(aDesk+"is watched", func(_ *Script, w []string) queue.Command { return queue.WatchDesk{Desk: deskOf(w)} }),
	newSentence("signal of desk (\\d+)", (*Script).formatSignal),
	newSentence("who is unnoticed", (*Script).formatUnnoticed),
}

// formatSignal formats what a desk's window signals to its clerk about the people who wait.
func (s *Script) formatSignal(groups []string) (string, error) {
	signal := s.State.Queue.SignalFor(deskOf(groups), s.now)
	if t, early := s.State.Queue.EarlyFor(deskOf(groups), s.now); early {
		return t.Number() + " is early", nil
	}
	if t, isDue := s.State.Queue.Ticket(signal.SecondCall); isDue && signal.Waiting == 0 { // SecondCall names a ticket only when its second call is due
		return "second call of " + t.Number(), nil
	}
	if signal.Due == 0 {
		return fmt.Sprintf("%d waiting, none", signal.Waiting), nil
	}
	return fmt.Sprintf("%d waiting since %s, due %s", signal.Waiting, formatClock(signal.Since), formatClock(signal.Due)), nil
}

func (s *Script) formatUnnoticed([]string) (string, error) {
	var parts []string
	for _, u := range s.State.Queue.Unnoticed(s.now) {
		parts = append(parts, u.Number+" from "+formatClock(u.Due))
	}
	return strings.Join(append(parts, "."), " "), nil // the dot gives an empty list a visible result too
}
