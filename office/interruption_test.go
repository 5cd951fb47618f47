package office_test

import (
	"testing"

	"okienko/office/advice"
	"okienko/office/feature"
	"okienko/office/forecast"
	"okienko/office/public"
	"okienko/office/queue"
)

func TestOnlyAStopOfUnknownLengthInterrupts(t *testing.T) {
	for stop, want := range map[string]bool{
		cardOutage:                                     true,
		cardPause:                                      false,
		cardOutage + "\n" + cardPause:                  false,
		cardOutage + "\nresume id-card":                false,
		"desk 1 pauses id-card":                        false,
		"stop id-card because Brak miejsc":             false,
		"pause tax for an unknown time because Awaria": false,
	} {
		q := &inOutage(t, stop).State.Queue
		if _, calls := q.Next("d1", q.Now); calls == want {
			t.Errorf("%q: Next calls somebody: %t, want %t", stop, calls, !want)
		}
		if rings := q.SignalFor("d1", q.Now).Due != 0; rings == want {
			t.Errorf("%q: the desk is rung: %t, want %t", stop, rings, !want)
		}
		if ahead := q.AheadOfNew("passport", queue.Ordinary, q.Now); (ahead == 0) != want {
			t.Errorf("%q: got %d ahead for a passport, want nobody: %t", stop, ahead, want)
		}
	}
}

func TestAStopOfUnknownLengthInterruptsNothingBelowItsLevel(t *testing.T) {
	q := &inOutage(t, cardOutage).State.Queue
	q.Level = feature.Interruptions - 1
	if next, _ := q.Next("d1", q.Now); next.Number() != "A001" {
		t.Errorf("got %q next, want A001 as in the previous release", next.Number())
	}
}

func TestInterruptedTicketsKeepTheirPlacesWithoutAWait(t *testing.T) {
	q := &inOutage(t, cardOutage).State.Queue
	f := forecast.Of(q, q.Now)
	if passports, _ := f.Service("passport"); !passports.Ordinary.AtOnce() {
		t.Errorf("got the wait %+v for a passport, want none", passports.Ordinary)
	}

	answers := public.Ask(q, &f, q.Now)
	if got := answers.Department("civil").People; got != 0 {
		t.Errorf("got %d ahead in the department, want nobody", got)
	}
	all := q.Lines(q.Now).AheadOfAll()
	for place, ticket := range q.Tickets {
		told := answers.Standing(ticket).With(&f, q.Now)
		if told.Ahead != place || all[ticket.ID] != place || told.Wait.Known || told.Near() {
			t.Errorf("%s: got %+v, want %d ahead, no wait and no call to come back", ticket.Number(), told, place)
		}
	}
}

func TestAnInterruptionWithoutClerksIsReportedButNoDeskIsAdvised(t *testing.T) {
	q := &inOutage(t, cardOutage+"\ndesk 1 is left").State.Queue
	if got := len(q.Unnoticed(q.Now)); got != 6 {
		t.Errorf("got %d tickets reported as unattended, want 6", got)
	}
	if got := advice.Options(q, q.Now); got != nil {
		t.Errorf("got the advice %+v, want none", got)
	}
}
