package content_test

import (
	"fmt"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/queue"
)

func TestAChosenEndStaysUnlessItMissesTheMovedEvent(t *testing.T) {
	for _, c := range []struct {
		when, until, moved string
		answer             string // if she is asked
		want               queue.Moment
	}{
		{"5.12 12:00", "5.12 12:00", "12.12 14:00", "", at(12, 13, 0)},
		{"5.12 12:00", "5.12 12:00", "5.12 14:00-16:00", "", at(12, 5, 16)},
		{"5.12 12:00", "5.12 12:00", "5.12 10:00", "", at(12, 5, 12)},
		{"5.12", "10.12", "19.12", "", at(12, 20, 0)},
		{"5.12", "10.12", "8.12", "", at(12, 11, 0)},

		{"5.12 12:00", "5.12 12:00", "1.12 12:00", "moved_end_yes", at(12, 2, 0)},
		{"5-7.12", "7.12 18:00", "6-9.12", "moved_end_yes", at(12, 10, 0)},
		{"5.12", "1.12", "12.12", "moved_end_no", at(12, 2, 0)},
		{"", "1.12", "20.12", "moved_end_no", at(12, 2, 0)},
		{"5.12 12:00", "1.12", "5.12 14:00", "", at(12, 2, 0)},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			w := asking(t, contenttest.Editor)
			publish(w, "Festyn", "at", c.when, "until", c.until)
			w.Edit("Festyn")
			w.Type("at", "30.12") // a slip leaves no trace
			w.Type("title", "Piknik", "at", c.moved)
			w.Press("publish")
			if c.answer != "" {
				w.Press(c.answer)
			}
			equal(t, "the end", w.Item("Piknik").Live.Schedule.Until, c.want)
		})
	}
}

func TestAnEndThatIsTypedWithTheNewDateStays(t *testing.T) {
	w := asking(t, contenttest.Editor)
	publish(w, "Festyn", "at", "5.12 12:00", "until", "5.12 12:00")
	w.Edit("Festyn")
	w.Type("until", "10.12", "at", "19.12")
	w.Press("publish")
	equal(t, "the end", w.Item("Festyn").Live.Schedule.Until, at(12, 11, 0))
}
