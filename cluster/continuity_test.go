package cluster

import (
	"testing"

	"okienko/office"
	"okienko/office/history"
	"okienko/office/queue"
)

func TestWhatAStateMayLack(t *testing.T) {
	t.Parallel()
	had := Progress{Date: "2027-01-15", Ticket: "last", Call: 4}
	for _, c := range []struct {
		name  string
		day   queue.Day
		calls uint64
		want  bool
	}{
		{"the same day without the ticket", queue.Day{Date: "2027-01-15"}, 4, true},
		{"the same day, sealed", queue.Day{Date: "2027-01-15", Sealed: true}, 4, false},
		{"the next day", queue.Day{Date: "2027-01-16"}, 5, false},
		{"the next day with fewer calls", queue.Day{Date: "2027-01-16"}, 3, true},
	} {
		s := office.New()
		s.Queue.Day, s.Queue.LastCall = c.day, c.calls
		if got := had.MissingFrom(s); got != c.want {
			t.Errorf("%s lacks something: %t, want %t", c.name, got, c.want)
		}
	}
}

func TestADayThatAWrongClockHasEndedMayLackItsTickets(t *testing.T) {
	t.Parallel()
	had := Progress{Date: "2027-01-15", Ticket: "last"}
	for _, c := range []struct {
		sealed, past []string
		want         bool
	}{
		{sealed: []string{"2027-01-14"}, want: true},
		{sealed: []string{"2027-01-15"}},
		{past: []string{"2027-01-15"}},
		{past: []string{"2027-02-24"}}, // the ticket was carried over to that day
		{sealed: []string{"2027-02-24", "2027-01-14"}, want: true},
	} {
		s := office.New()
		s.Queue.Day.Date = had.Date
		for _, date := range c.sealed {
			s.History.Sealed = append(s.History.Sealed, history.Seal{Date: date})
		}
		for _, date := range c.past {
			s.Queue.Past = append(s.Queue.Past, queue.PastDay{Day: queue.Day{Date: date}})
		}
		if got := had.MissingFrom(s); got != c.want {
			t.Errorf("after the days %v and %v the ticket is missed: %t, want %t", c.sealed, c.past, got, c.want)
		}
	}
}
