package calendar

import (
	"testing"
	"time"

	"okienko/test/kit/property"

	"pgregory.net/rapid"
)

// anySpan draws whole hours, so that ends often meet.
func anySpan(t *rapid.T) (s Span) {
	for hour, isOpen := range rapid.SliceOfN(rapid.Bool(), 0, 24).Draw(t, "hours") {
		if from := TimeOfDay(hour * 60); isOpen {
			s = s.extended(from, from+60)
		}
	}
	return s
}

func TestSpansCombineMinuteByMinute(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		a, b := anySpan(t), anySpan(t)
		both, either, onlyA, cover := a.Within(b), a.Union(b), a.Outside(b), Cover(a, b)
		for _, s := range []Span{a, both, either, onlyA, cover} {
			var again Span
			if err := again.UnmarshalText([]byte(s.String())); err != nil || again != s {
				t.Fatalf("%v is read as %v, %v", s, again, err)
			}
		}
		if both != b.Within(a) || Cover(a, a) != a {
			t.Fatalf("%v and %v: %v or %v within, %v covered", a, b, both, b.Within(a), Cover(a, a))
		}
		minutes := 0
		for at := range endOfDay {
			open := func(s Span) bool { return s.Holds(at, at+1) }
			inA, inB := open(a), open(b)
			if open(both) != (inA && inB) || open(either) != (inA || inB) || open(onlyA) != (inA && !inB) || open(either) && !open(cover) {
				t.Fatalf("%v and %v give %v; %v; %v; %v, of which one is wrong at %v", a, b, both, either, onlyA, cover, at)
			}
			if inA {
				minutes++
			}
		}
		if a.Minutes() != minutes || cover.HasBreak() && !a.HasBreak() && !b.HasBreak() {
			t.Fatalf("%v has %d minutes; with %v it is covered by %v", a, a.Minutes(), b, cover)
		}
	})
}

func TestBreaksAreApartOnlyWithOpenTimeAroundEach(t *testing.T) {
	lunch, _ := ParseSpan("8:00-12:00, 13:00-16:00")
	for text, want := range map[string]bool{
		"8:00-9:00, 10:00-16:00": true, "8:00-11:00, 12:00-16:00": false, "7:00-8:00, 9:00-16:00": false, "8:00-9:00, 10:00-12:30": false, "9:00-15:00": false,
	} {
		if other, _ := ParseSpan(text); lunch.BreaksApart(other) != want {
			t.Errorf("%s: got %v, want %v", text, !want, want)
		}
	}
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
