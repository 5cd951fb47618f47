package overview

import (
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// followingTheCalendar watches a day whose hours nobody has set by hand.
func followingTheCalendar(t *testing.T) *supervisor {
	w := watchByPlan(t)
	day, _ := queue.PlannedDay(&w.queue().Plan, w.m.planned.Date, time.UTC)
	w.office.Do(queue.ChangeHours(day))
	w.sendState()
	return w
}

// setHoursByHand opens the short form, as on a day that does not follow the calendar.
func (w *supervisor) setHoursByHand() {
	w.queue().Day.ByPlan = false
	w.sendState()
	w.press(hoursID)
}

func TestTodaysHoursLeadToTodaysOneEntry(t *testing.T) {
	w := followingTheCalendar(t)
	w.press(hoursID)
	entry := w.opened
	if entry.What != plan.OtherHours || !entry.When.Has(w.m.planned.Date) || !w.m.AtHome() {
		t.Fatalf("got the entry %+v and the page\n%s\nwant other hours for today in the calendar's form", entry, w.pageText())
	}
	entry.Hours = calendar.Span{From: 8 * 60, To: 14 * 60}
	w.enter(entry)
	w.press(hoursID)
	if w.opened.ID != "entry" {
		t.Errorf("the second time, got %+v, want the stored entry", w.opened)
	}
}

func TestHoursSetByHandCanBeEnded(t *testing.T) {
	w := followingTheCalendar(t)
	q := w.queue()
	w.office.Do(queue.Rescheduled(&q.Plan, q.Day, calendar.Span{From: 8 * 60, To: 14 * 60}, time.UTC))
	w.sendState()
	w.press(hoursID)
	w.wantText("To follow the calendar again, type 8:00–16:00.")
	w.write(spanID, "8-16")
	w.press(doID)
	if !q.Day.ByPlan || q.Day.Closes != w.at("16:00") {
		t.Errorf("got the day %+v, want the calendar's", q.Day)
	}
}
