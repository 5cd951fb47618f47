package queuetext_test

import (
	"testing"
	"time"

	"okienko/internal/text/queuetext"
	"okienko/office/public"
	"okienko/office/queue"
)

func TestAfterMidnightNothingIsSaidAboutToday(t *testing.T) {
	monday := queue.Day{Date: "2026-11-23"}
	evening := queue.At(time.Date(2026, 11, 23, 23, 59, 0, 0, time.UTC))
	dropped := public.Ticket{Phase: queue.Cancelled, Risk: public.NotToday}
	kept := public.Ticket{Phase: queue.Waiting, KeptToNext: true}

	for _, c := range []struct {
		ticket public.Ticket
		now    queue.Moment
		want   string
	}{
		{dropped, evening, "standing.not_today"},
		{kept, evening, "standing.not_today"},
		{dropped, evening.Add(time.Minute), "standing.expired"},
		{kept, evening.Add(time.Minute), "standing.still_valid"},
		{public.Ticket{Phase: queue.Finished}, evening.Add(time.Minute), "standing.done"},
	} {
		if got := queuetext.StandingOn(&c.ticket, monday, c.now, "en", time.UTC)[0].Key; got != c.want {
			t.Errorf("%s at %s: got %s, want %s", c.ticket.Step(), c.now.Time(), got, c.want)
		}
	}
}
