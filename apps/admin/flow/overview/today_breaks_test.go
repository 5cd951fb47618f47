package overview

import (
	"testing"
	"time"

	"okienko/internal/text/calendartext"
)

func TestTodaysBreakAndAServicesOwn(t *testing.T) {
	w := watch(t)
	p := &w.queue().Plan
	p.Hours.Week[time.Monday], _ = calendartext.ParseHours("8-12, 13-16")
	p.Services[0].Hours[time.Monday], _ = calendartext.ParseHours("8-11, 12:30-16")
	w.sendState()
	reschedule := func(hours string) { w.setHoursByHand(); w.write(spanID, hours); w.press(doID) }
	for _, c := range [][2]string{
		{"8-12, 13-16", "08:00-11:00, 13:00-16:00"},
		{"8-16", "08:00-11:00, 12:30-16:00"},
		{"8-14, 15-16", "08:00-11:00, 12:30-14:00, 15:00-16:00"},
		{"8-12:30, 14-16", "08:00-11:00, 14:00-16:00"},
	} {
		reschedule(c[0])
		if got := w.queue().Day.Of(p.Services[0].ID).Span(time.UTC).String(); got != c[1] {
			t.Errorf("open %s, the service has %s, want %s", c[0], got, c[1])
		}
	}
}
