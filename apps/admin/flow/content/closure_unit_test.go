package content_test

import (
	"fmt"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func entriesOf(w *window) (all []string) {
	for _, e := range w.State.Queue.Plan.Calendar {
		all = append(all, fmt.Sprintf("%s %v %v %v %s", e.What, e.Who.Units, e.When.Days, e.During, e.Sentence.PL))
	}
	return all
}

func TestClosedTodayWritesAnEntry(t *testing.T) {
	for typed, want := range map[string]string{
		"dziś":         "[{2026-11-23 2026-11-23}] -",
		"23-24.11":     "[{2026-11-23 2026-11-24}] -",
		"piątek 15-18": "[{2026-11-27 2026-11-27}] 15:00-18:00",
		"27.11 15:00":  "[{2026-11-27 2026-11-27}] 15:00-24:00",
	} {
		w := as(t, contenttest.Editor)
		w.Press("closed_today")
		w.Type("at", typed, "text", "Awaria.")
		w.Press("publish")
		equal(t, typed, entriesOf(w), []string{"closed [gok] " + want + " Awaria."})
		equal(t, "items", len(w.State.Signage.Items), 0)
		equal(t, "the list shows it", w.HasControl("closure_0"), true)
		w.Press("undo")
		equal(t, "entries after undo", len(entriesOf(w)), 0)
	}
}

func TestTheSameClosureIsNotEnteredTwice(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("closed_today", "publish", "closed_today", "publish")
	w.WantText("już jest w kalendarzu")
	w.Type("at", "24.12")
	w.Press("publish")
	w.WantText("tydzień wcześniej")
	equal(t, "entries", len(entriesOf(w)), 2)
}

func TestAClosureThatNoEntryCanHoldRemainsANotice(t *testing.T) {
	for name, change := range map[string]func(*window){
		"her own title": func(w *window) { w.Type("title", "Remont") },
		"a long text":   func(w *window) { w.Type("text", strings.Repeat("Remont. ", 20)) },
		"overnight":     func(w *window) { w.Type("at", "26.11 14:00 - 27.11 10:00") },
		"one screen":    func(w *window) { w.TickScreens("screen:library") },
	} {
		w := as(t, contenttest.Editor)
		w.Press("closed_today")
		change(w)
		w.Press("publish")
		equal(t, name+": entries and items", []int{len(entriesOf(w)), len(w.State.Signage.Items)}, []int{0, 1})
	}
}

func TestTheHoursLeadWhoeverPublishesToHerUnitsCalendar(t *testing.T) {
	w := as(t, contenttest.Author)
	begin(w, signage.Hours)
	w.WantText("osoba, która publikuje")
	w = as(t, contenttest.Editor)
	begin(w, signage.Hours)
	w.Press("change_hours")
	w.Type("days", "2.12", "day_hours", "10-16")
	w.Press("changes", "apply")
	equal(t, "entries", entriesOf(w), []string{"hours [gok] [{2026-12-02 2026-12-02}] - "})
}

func TestTheListLeadsToAClosuresEntry(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("closed_today", "publish", "closure_0", "remove", "apply")
	equal(t, "entries", len(entriesOf(w)), 0)
}

func TestClosedTodayEndsADutyWithinAClosure(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("closed_today", "publish")
	closure := w.State.Queue.Plan.Calendar[0]
	w.ApplyCommand(queue.SaveEntry{Entry: plan.CalendarEntry{ID: "duty", What: plan.OnDuty, Who: closure.Who, When: closure.When, Hours: calendar.Span{From: 10 * 60, To: 18 * 60}}})
	isOpen := func() bool { return w.State.Queue.Plan.On(closure.When.Bounds().From).Unit("gok").Open }
	equal(t, "open by the duty", isOpen(), true)
	w.Press("closed_today", "publish")
	equal(t, "open afterwards", isOpen(), false)
}
