package i18n

import (
	"testing"
	"time"
)

func TestADeadlineNamesItsDay(t *testing.T) {
	now := time.Date(2026, 12, 31, 23, 30, 0, 0, time.UTC)
	for _, c := range []struct {
		lang         string
		after        time.Duration
		plain, dated string
	}{
		{"pl", 10 * time.Minute, "dziś do 23:40", "dziś, 31 grudnia, do 23:40"},
		{"pl", time.Hour, "jutro do 0:30", "do 1 stycznia, do 0:30"},
		{"en", 34 * time.Hour, "9:30 on 2 January", "9:30 on 2 January"},
		{"uk", 10 * time.Minute, "сьогодні до 23:40", "сьогодні, 31 грудня, до 23:40"},
	} {
		end := now.Add(c.after)
		if plain, dated := Deadline(c.lang, end, now), DatedDeadline(c.lang, end, now); plain != c.plain || dated != c.dated {
			t.Errorf("after %v: %q and %q, want %q and %q", c.after, plain, dated, c.plain, c.dated)
		}
	}
}
