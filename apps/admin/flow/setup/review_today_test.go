package setup

import "testing"

func TestTheReviewSaysWhatNewHoursDoToday(t *testing.T) {
	for hours, want := range map[string]string{
		"5-6": "setup.changes_close_now", "5-6, 14-16": "setup.changes_close_now", "5-20": "setup.changes_today",
	} {
		w := newManager(t, town())
		w.open("week")
		w.write("office.hours.mon", hours)
		w.press(changesID)
		if got := w.block("today").Text.Key; got != want {
			t.Errorf("%s: %s, want %s", hours, got, want)
		}
	}
}

func TestTheReviewSaysThatHoursSetByHandStay(t *testing.T) {
	for weekday, want := range map[string]bool{"mon": true, "tue": false} {
		w := newManager(t, town())
		w.office.Queue.Day.Date, w.office.Queue.Day.Open, w.office.Queue.Day.ByPlan = w.m.office.Today().String(), true, false
		w.sync()
		w.open("week")
		w.write("office.hours."+weekday, "5-6")
		w.press(changesID)
		if got := w.hasBlock("today") && w.block("today").Text.Key == "dates.today_by_hand"; got != want {
			t.Errorf("new hours on %s: got a warning to be %t, want %t", weekday, got, want)
		}
	}
}
