package queuetext

import (
	"testing"
	"time"

	"okienko/office/public"
	"okienko/office/queue"
)

func TestAHallListsAnEmptyQueueOnlyIfItsClerkHasLeftForTheDay(t *testing.T) {
	for cause, want := range map[public.Cause]bool{public.ClerkLeft: true, public.NobodyAttends: false} {
		a := public.Answer{Offer: public.Offer{Status: public.Open, Advice: public.Advice{Cause: cause}}}
		if got := IsListedInHall(public.Row{Answer: a}, false); got != want {
			t.Errorf("%s: got %t, want %t", cause, got, want)
		}
	}
}

func TestAnAppointmentKeepsItsTimeBesideAnAdvice(t *testing.T) {
	at := queue.At(time.Date(2026, time.November, 24, 14, 0, 0, 0, time.UTC))
	for _, cause := range []public.Cause{public.ClerkLeft, public.NobodyAttends, public.Absence} {
		for booked, want := range map[queue.Moment]string{at: "14:00", 0: ""} {
			ticket := public.Ticket{Phase: queue.Waiting, Unstaffed: true, Booked: booked, Advice: public.Advice{Cause: cause}}
			lines := Standing(&ticket, "en", time.UTC)
			if lines[0].Key != "answer.whole.nobody_serves" || lines[len(lines)-1].With["Time"] != want {
				t.Errorf("%s: got %+v, want first that nobody serves, and last the time %q", cause, lines, want)
			}
		}
	}
}

func TestSeveralPlacesAreAlternatives(t *testing.T) {
	got := Places([]public.Place{{Rooms: []string{"104"}}, {Rooms: []string{"3"}}}, "en")
	if got[0].Key != "answer.room" || got[1].Key != "answer.or_place" {
		t.Errorf("got %+v, want one room or the other", got)
	}
}
