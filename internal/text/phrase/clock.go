package phrase

import (
	"fmt"
	"time"
)

// Clock formats t, in its own location, as "9:41". All supported languages use this form.
func Clock(t time.Time) string { return HourMinute(t.Hour(), t.Minute()) }

// HourMinute formats a time of day without a date, as in opening hours. It allows 24:00.
func HourMinute(hour, minute int) string { return fmt.Sprintf("%d:%02d", hour, minute) }

// Stopwatch formats a length of time in minutes and seconds: "0:35".
func Stopwatch(d time.Duration) string {
	return fmt.Sprintf("%d:%02d", d/time.Minute, d%time.Minute/time.Second)
}
