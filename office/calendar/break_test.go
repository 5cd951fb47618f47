package calendar

import (
	"testing"
	"time"

	"okienko/test/kit/property"

	"pgregory.net/rapid"
)

// anySpan draws whole hours, so that ends often meet.
func anySpan(t *rapid.T) Span {
	hour := func(from, to TimeOfDay) TimeOfDay {
		return 60 * TimeOfDay(rapid.IntRange(int(from/60), int(to/60)).Draw(t, "hour"))
	}
	s := Span{From: hour(0, 12*60)}
	if s.To = hour(s.From+180, endOfDay); rapid.Bool().Draw(t, "break") {
		s.Break.From = hour(s.From+60, s.To-120)
		s.Break.To = hour(s.Break.From+60, s.To-60)
	}
	return s
}

func TestSpansCombineMinuteByMinute(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		a, b := anySpan(t), anySpan(t)
		both, either := a.Within(b), Cover(a, b)
		for _, s := range []Span{a, both, either} {
			if again, err := ParseSpan(s.String()); err != nil || again != s {
				t.Fatalf("%v is read as %v, %v", s, again, err)
			}
		}
		if both != b.Within(a) || Cover(a, a) != a {
			t.Fatalf("%v and %v: %v or %v within, %v covered", a, b, both, b.Within(a), Cover(a, a))
		}
		minutes, lost := 0, false
		for at := range endOfDay {
			open := func(s Span) bool { return s.Holds(at, at+1) }
			betweenBreaks := a.HasBreak() && b.HasBreak() && min(a.Break.To, b.Break.To) <= at && at < max(a.Break.From, b.Break.From)
			if want := open(a) && open(b); open(both) != want && (!want || !betweenBreaks) {
				t.Fatalf("%v within %v is %v, wrong at %v", a, b, both, at)
			}
			if (open(a) || open(b)) && !open(either) {
				t.Fatalf("%v does not cover %v and %v at %v", either, a, b, at)
			}
			if open(a) {
				minutes++
			}
			lost = lost || open(a) && open(b) && !open(both)
		}
		if a.BreaksApart(b) != lost {
			t.Fatalf("%v within %v is %v, but BreaksApart is %v", a, b, both, !lost)
		}
		if a.Minutes() != minutes || either.HasBreak() && !a.HasBreak() && !b.HasBreak() {
			t.Fatalf("%v has %d minutes; with %v it is covered by %v", a, a.Minutes(), b, either)
		}
	})
}

func TestABreakIsClosedUntilItsEnd(t *testing.T) {
	week, err := ParseWeek(map[time.Weekday]string{time.Monday: "8:00-12:00, 13:00-16:00"})
	if err != nil {
		t.Fatal(err)
	}
	c := Calendar{Week: week}
	for hour, want := range map[int]string{7: "23 08:00", 11: "open", 12: "23 13:00", 13: "open", 16: "30 08:00"} {
		at, got := time.Date(2026, 11, 23, hour, 0, 0, 0, time.UTC), "open"
		if next, _ := c.NextOpening(at, time.UTC); !c.OpenAt(at, time.UTC) {
			got = next.Format("02 15:04")
		}
		if got != want {
			t.Errorf("at %d: %s, want %s", hour, got, want)
		}
	}
}
