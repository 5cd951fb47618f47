package calendartext

import (
	"testing"

	"okienko/office/calendar"
)

func TestHalfDaysEndOrBeginAtNoon(t *testing.T) {
	monday := calendar.Date{Year: 2026, Month: 11, Day: 23}
	tuesday := calendar.Range{From: monday.AddDays(1), To: monday.AddDays(1)}
	morning, afternoon := calendar.Span{To: 12 * 60}, calendar.Span{From: 12 * 60, To: 24 * 60}

	for text, want := range map[string]calendar.Span{
		"wtorek rano":              morning,
		"We wtorek  Rano":          morning,
		"jutro przed południem":    morning,
		"24.11 rano":               morning,
		"Tuesday morning":          morning,
		"вівторок зранку":          morning,
		"24 listopada po południu": afternoon,
		"tomorrow afternoon":       afternoon,
		"завтра після обіду":       afternoon,
	} {
		got, ok := ParseHalfDays(text, monday)
		if !ok || got.Period.Bounds() != tuesday || got.During != want {
			t.Errorf("%q: got %v and %v, want Tuesday at %v", text, got, ok, want)
		}
	}

	for _, text := range []string{"rano", "od wtorku rano", "do piątku rano", "wtorek 8 rano", "wtorek do 9 rano", "wtorek 8-10 rano", "kiedyś rano"} {
		if got, ok := ParseHalfDays(text, monday); ok {
			t.Errorf("%q: got %v, want it refused", text, got)
		}
	}
}
