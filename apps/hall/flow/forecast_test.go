package flow

import (
	"reflect"
	"testing"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/forecast"
	"okienko/office/public"
	"okienko/office/queue"
)

// During a burst the forecast is computed immediately and then once per second. The last one
// reflects the last update.
func TestForecastsAreThrottled(t *testing.T) {
	s := newTown(t)
	times, c := 0, hallConfig
	c.Read = func(q *queue.State, at queue.Moment) forecast.Later {
		later := forecast.Read(q, at)
		return func() forecast.Forecast { times++; return later() }
	}
	c.Layout = NextTen // which shows waits
	s.m = New(c)
	for range 15 {
		s.now = s.now.Add(50 * time.Millisecond)
		s.issue("a2")
		s.news()
	}
	if times != 1 {
		t.Errorf("the forecast was made %d times, want once", times)
	}
	lastWait := func(m Model) []phrase.Text { return m.Board().Upcoming[MaxUpcoming-1].Wait }
	shown, before := lastWait(s.m), s.m
	s.pass(2 * time.Second)
	f := forecast.Of(&s.state.Queue, s.state.Queue.Now)
	want := queuetext.BriefSummary(public.Ask(&s.state.Queue, &f, s.now).Ticket(ticketID(MaxUpcoming)), warsaw)
	if got := lastWait(s.m); times != 2 || !reflect.DeepEqual(got, want) || reflect.DeepEqual(got, shown) {
		t.Errorf("after the rush the forecast was made %d times, and says %v, before %v, want %v", times, got, shown, want)
	}
	s.now = s.now.Add(2 * time.Second)
	s.call("d1")
	s.news()
	if times != 2 {
		t.Error("a call has waited for the forecast")
	}
	if !reflect.DeepEqual(lastWait(before), shown) {
		t.Error("the model from before has changed")
	}
}
