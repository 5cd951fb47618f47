package setup

import "testing"

func TestTheReviewSaysWhatNewHoursDoToday(t *testing.T) {
	for hours, want := range map[string]string{
		"5-6": "setup.changes_close_now", "5-6, 14-16": "setup.changes_close_now", "5-20": "setup.changes_today",
	} {
		w := sit(t, town())
		w.open("week")
		w.write("office.hours.mon", hours)
		w.press(changesID)
		if got := w.block("today").Text.Key; got != want {
			t.Errorf("%s: %s, want %s", hours, got, want)
		}
	}
}
