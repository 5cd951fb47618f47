package calendareditor

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

func TestADayOffTakesFourTouches(t *testing.T) {
	const asReleased = 4 // the day, "Closed", the review, "Apply"; appointments took a fifth
	w := newManager(t, town(withAnnex))
	w.book(1)
	w.enter("month=2026-12-01/2026-12-01; kind=Closed")
	if w.touches > asReleased || !slices.Equal(w.sent, []string{"save_entry"}) {
		t.Errorf("got %d touches and %v, want %d and save_entry", w.touches, w.sent, asReleased)
	}
	w.wantCell("Whole", december(1), "closed")
}

// Each case has all its questions among its steps: one more, or one less, fails it.
func TestEachNoticeIsOneEntry(t *testing.T) {
	for _, c := range []struct {
		steps, scope string
		day          int
		want         string
	}{
		{"days=1.12; kind=Closed; except=Paszport; day_hours=9-12; day_reason=Remont", "Whole", 1, "closed | 9–12: Paszport | Remont"},
		{"days=1 and 3.12; kind=Closed; who=Kasa; who=Paszport", "Whole", 3, "8:00–16:00 | closed: Kasa | closed: Paszport"},
		{"days=1-8.12; kind=Closed; who=Kasa", "Whole", 5, "closed"},
		{"repeat; during=10-11; month=2026-12-01/2026-12-01; kind=Closed", "Whole", 1, "8:00–10:00, 11:00–16:00"},
		{"days=1.12 10-11; kind=Closed", "Kasa", 1, "8:00–10:00, 11:00–16:00"},
		{"days=from 1.12; kind=Closed; who=Podatki; end=Until further", "Podatek", 22, "closed"},
		{"kind=Closed; who=Kasa; repeat; weekdays=Friday; end=For good", "Kasa", 4, "closed"},
		{"days=1.12; kind=Closed; who=Biblioteka", "Whole", 1, "8:00–16:00 | closed: Biblioteka"},
		{"days=1-8.12; kind=Other; day_hours=7-13", "Whole", 4, "7:00–13:00"},
		{"days=1.12 9-12; kind=Other", "Whole", 1, "9:00–12:00"},
		{"days=1-8.12; kind=Other; day_hours=until 13", "Whole", 4, "8:00–13:00"},
		{"days=1-8.12; kind=Other; day_hours=until 18", "Whole", 4, "8:00–18:00"},
		{"days=1-8.12; kind=Other; day_hours=until 15; shorter=No", "Whole", 4, "8:00–14:00"},
		{"days=1-8.12; kind=Other; day_hours=until 15; shorter=Yes", "Whole", 4, "8:00–15:00"},
		{"days=from 1.12; kind=Other; by_weekday; day_hours 1=8-18; end=For good", "Whole", 8, "8:00–16:00"},
		{"days=from 1.12; kind=Other; day_hours=mon 8-18; end=Until; other_days=as usual", "Whole", 8, "8:00–16:00"},
		{"days=1-20.12; kind=Other; day_hours=mon 8-18; other_days=closed", "Whole", 8, "closed"},
		{"days=1.12; kind=Other; who=Kasa; day_hours=9-12", "Kasa", 1, "9:00–12:00"},
		{"days=1.12; kind=Other; who=Kasa; day_hours=9-18", "Kasa", 1, "9:00–18:00"},
		{"days=1-8.12; kind=Other; who=Kasa; day_hours=9-16; beyond=No", "Kasa", 4, "9:00–14:00"},
		{"days=1.12; kind=Other; who=Podatek; day_hours=until 18; access=as usual", "Podatek", 1, "8:00–18:00 | booking 8–18"},
		{"days=1.12; kind=Other; day_hours=8-12; more; except=Kasa", "Whole", 1, "8:00–12:00 | 8–16: Kasa"},
		{"days=5.12; kind=Other; day_hours=9-13; access=tickets only", "Podatek", 5, "9:00–13:00"},
		{"days=5.12; kind=Open; who=Paszport; day_hours=9-13", "Whole", 5, "closed | 9–13: Paszport"},
		{"repeat; weekdays=Sat; nth=second; kind=Open; who=Podatek; day_hours=9-13; end=For good; access=appointments", "Podatek", 12, "9:00–13:00 | by appointment only"},
		{"days=1.12; kind=Tickets; who=Podatek; access=tickets and; ticket_hours=until 11; booking_hours=12-16", "Podatek", 1, "8:00–16:00 | tickets 8–11, appointments 12–16"},
		{"days=1-4.12; kind=Another; who=Kasa; room=21; floor=2", "Whole", 2, "8:00–16:00 | room 21: Kasa"},
		{"days=1-4.12; kind=Somebody; who=Desk 3", "Whole", 2, "8:00–16:00 | closed: Podatek | Desk 3 away"},
		{"days=1-4.12; kind=Somebody; who=Desk 3; stand_ins=Desk 4", "Whole", 2, "8:00–16:00 | 4 covers 3"},
		{"days=1.12; kind=Offered; who=Paszport; day_hours=10-12", "Paszport", 2, "closed"},
		{"days=1-4.12; kind=Only; who=Kasa; day_reason=Tylko gotówka.", "Kasa", 2, "8:00–16:00 | Tylko gotówka."},
	} {
		t.Run(c.steps, func(t *testing.T) {
			w := newManager(t, town())
			w.enter(c.steps)
			w.wantCell(c.scope, december(c.day), c.want)
			w.do("entered=; changes") // the form reads back what it has written
			w.wantText("Nothing has been changed")
			w.enter("remove")
			if len(w.entries()) > 0 {
				t.Errorf("got %+v after removing it, want no entry", w.entries())
			}
		})
	}
}

func TestWhatCannotBeAppliedSaysWhy(t *testing.T) {
	for steps, want := range map[string]string{
		"kind=Closed":                                     "Type days like",
		"days=31.11; kind=Closed":                         "does not have so many days",
		"days=some day; kind=Closed":                      "Type days like",
		"days=20.11; kind=Closed":                         "This is in the past",
		"days=6.12; kind=Closed":                          "closed then anyway",
		"days=1-3.12; kind=Closed; repeat; weekdays=Fri":  "is such a weekday",
		"kind=Closed; repeat; nth=last; repeat":           "Choose a weekday",
		"days=1.12; kind=Other; day_hours=8-16":           "changes nothing",
		"days=1.12; kind=Other; day_hours=soon":           "Type 8-14",
		"days=1.12 8-10; kind=Other; day_hours=9-11":      "also given below",
		"days=from 1.12; kind=Other; day_hours=8-12":      "Choose an answer",
		"days=5.12; kind=Open; who=Kasa":                  "Give its hours",
		"days=1.12; kind=Somebody":                        "Choose whom",
		"days=1.12; kind=Somebody; who=Desk; kind=Closed": "Choose whom", // and not the whole office
		"days=1.12 8-10; kind=Another; who=Kasa; room=3":  "whole days",
	} {
		w := newManager(t, town())
		w.do(steps + "; changes; changes; apply")
		if w.sent != nil {
			t.Fatalf("%s: got %v, want nothing sent", steps, w.sent)
		}
		w.wantText(want)
	}
}

func TestOnlyComingEntriesFillTheCalendar(t *testing.T) {
	for day, isFull := range map[calendar.Date]bool{december(30): true, december(1).AddDays(-30): false} {
		w := newManager(t, town())
		for n := range plan.MaxEntries {
			e := plan.CalendarEntry{ID: plan.EntryID(fmt.Sprint("n", n)), What: plan.Closed, Who: joined(subject{}), When: calendar.Between(day, day)}
			w.office.Queue.Plan.Calendar = append(w.entries(), e)
		}
		w.sendState()
		w.do("days=1.12; kind=Closed")
		if strings.Contains(w.text(), "The calendar is full") != isFull {
			t.Errorf("entries on %s: want it full: %t, got:\n%s", day, isFull, w.text())
		}
	}
}

func TestTheResidentsLineFollowsTheSentenceAndItsTranslation(t *testing.T) {
	w := newManager(t, town())
	w.do("days=1.12; kind=Closed; day_reason=Remont.")
	w.update(page.Chose{ID: sentenceID, Option: 1})
	w.do("day_reason=Repairs.")
	if got := english(w.block("preview").Text); !strings.Contains(got, "1 December: closed") || !strings.Contains(got, "Repairs") {
		t.Errorf("got %q, want the day and her sentence", got)
	}
	w.enter("changes")
	if !w.entries()[0].Sentence.Same(plan.Names{PL: "Remont.", EN: "Repairs."}) {
		t.Errorf("got %+v, want both languages", w.entries()[0].Sentence)
	}
}

func TestClosingOverADutyAsksWhetherItStays(t *testing.T) {
	for steps, want := range map[string]string{
		"days=1-8.12; kind=Closed; duty=Yes": "9:00–13:00", "days=1-8.12; kind=Closed; duty=No": "closed",
		"days=1-4.12; kind=Closed": "9:00–13:00", "days=1-8.12; kind=Closed; who=Kasa": "9:00–13:00", "days=1-8.12; kind=Closed; repeat; during=14-16": "9:00–13:00",
	} {
		w := newManager(t, town())
		w.enter("days=5.12; kind=Open; who=Paszport; day_hours=9-13")
		w.enter(steps)
		w.wantCell("Paszport", december(5), want)
	}
}

func TestHoursOnADayOffBecomeADuty(t *testing.T) {
	w := newManager(t, town())
	w.enter("days=1.12; kind=Closed")
	w.do("days=1.12; kind=Other; who=Paszport; day_hours=9-12; open_anyway=No")
	w.wantText("changes nothing", "the other entry holds")
	w.enter("open_anyway=Yes")
	w.wantCell("Whole", december(1), "closed | 9–12: Paszport")
}

func TestABuildingsOwnWeekIsAskedAbout(t *testing.T) {
	for steps, want := range map[string]string{"7-13; own_week=Yes": "7:00–13:00", "7-13; own_week=No": "10:00–13:00", "10-12": "10:00–12:00"} {
		w := newManager(t, town(withAnnex))
		w.enter("days=1-8.12; kind=Other; day_hours=" + steps)
		w.wantCell("Annex", december(2), want)
		w.wantCell("Annex", december(7), "closed")
	}
}

func TestAppointmentsWithoutAnOfferAreQuestioned(t *testing.T) {
	for steps, want := range map[string]bool{"who=Paszport; access=appointments": true, "who=Podatek; access=appointments": false, "access=tickets only": false, "access=tickets and": false} {
		w := newManager(t, town())
		w.do("days=1.12; kind=Tickets; " + steps)
		if w.has("unbookable") != want {
			t.Errorf("%s: got a warning: %t, want %t", steps, !want, want)
		}
	}
}

func TestABegunEntryFollowsTheChosenCalendar(t *testing.T) {
	w := newManager(t, town())
	w.update(section.Open{NavItem: section.Hours, Item: "closures"})
	w.enter("scope=Paszport; days=1.12")
	w.wantCell("Whole", december(1), "8:00–16:00 | closed: Paszport")
	if _, has := w.m.Page(window).Item("part week"); has {
		t.Error("a service's calendar leads to the office's week")
	}
}

func newManagerWith500Entries(b *testing.B) *manager {
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		b.Fatal(err)
	}
	for n := range 500 {
		day := december(1).AddDays(n % 360)
		p.Calendar = append(p.Calendar, plan.CalendarEntry{
			ID: plan.EntryID(fmt.Sprint("n", n)), What: plan.OtherHours, Closes: 13 * 60, When: calendar.Between(day, day.AddDays(3)),
			Who: plan.Subjects{Services: []plan.ServiceID{p.Services[n%len(p.Services)].ID}},
		})
	}
	return newManager(b, p)
}

func BenchmarkALetterOfAWeekday(b *testing.B) {
	w := newManagerWith500Entries(b)
	department := w.m.wording().nameOf(subject{departmentKind, string(w.m.plan.Departments[1].ID)})
	w.do("days=from 1.12; kind=Other; who=" + department + "; day_hours=9-15; by_weekday; day_hours 3=closed")
	for b.Loop() {
		w.update(page.Typed{ID: "day_hours 2", Text: "9-18"})
		w.m.Page(window)
	}
}

func BenchmarkALetterAmong500Entries(b *testing.B) {
	w := newManagerWith500Entries(b)
	w.do("days=from 1.12; kind=Other; day_hours=7-15")
	for b.Loop() {
		w.update(page.Typed{ID: sentenceID, Text: "Upał"})
		w.m.Page(window)
	}
}

func TestTheExamplesOfHintsAndHandbookAreRead(t *testing.T) {
	w := newManager(t, town())
	for _, steps := range []string{
		"days=24 and 31.12", "days=Tuesdays until 23.03", "days=second Saturday of the month",
		"days=24 i 31.12", "days=od 1.03", "days=do odwołania", "days=wtorki do 23.03", "days=druga sobota miesiąca", "days=з 1.03", "days=24 і 31.12",
		"kind=Other; day_hours=do 13", "day_hours=od 10", "day_hours=до 13", "day_hours=з 10",
	} {
		w.do(steps)
		if slices.ContainsFunc(w.m.draft.errors, func(f fieldError) bool { return f.id == daysID || f.id == hoursID }) {
			t.Errorf("%s: got %v, want it read", steps, w.m.draft.errors)
		}
	}
}

func TestANewEntryDropsNoFinishedOneUnasked(t *testing.T) {
	for steps, want := range map[string]string{"days=2.12; kind=Closed": "2.12", "days=2.12; kind=Closed; add calendar": "", "days=2.12": "", "entered=": ""} {
		w := newManager(t, town())
		w.enter("days=1.12; kind=Closed")
		w.do(steps + "; add calendar")
		if w.block(daysID).Value != want {
			t.Errorf("%s: got the days %q, want %q", steps, w.block(daysID).Value, want)
		}
	}
}

func TestEachLetterOfTheSentenceGivesTheLinesThatAWholeLookWould(t *testing.T) {
	const sentence = "closed. Wejście od ul. Polnej, 2!"
	for _, steps := range []string{"kind=Closed", "kind=Only; who=Kasa", "kind=Other; day_hours=9-12", "kind=Closed; who=Biblioteka"} {
		w := newManager(t, town(withAnnex))
		w.do("days=1-3.12; " + steps)
		for end := range sentence + " " {
			w.update(page.Typed{ID: sentenceID, Text: sentence[:end]})
			whole := w.m
			whole.compose()
			if !slices.Equal(w.m.draft.lines, whole.draft.lines) {
				t.Fatalf("%s: got %q, want %q", steps, w.m.draft.lines, whole.draft.lines)
			}
		}
		w.do("day_reason=" + strings.Repeat("a", plan.MaxText+1))
		if w.block(sentenceID).Error.Empty() {
			t.Errorf("%s: a sentence that is too long has no fault", steps)
		}
	}
}

func TestTheWeekdaysBeginWithTheTypedHours(t *testing.T) {
	for typed, want := range map[string]string{"7-15": "7:00–15:00", "from 9": "9:00–16:00", "": ""} {
		w := newManager(t, town())
		w.do("days=1-20.12; kind=Other; day_hours=" + typed + "; by_weekday")
		if got := w.block("day_hours 1").Value + w.block("day_hours 6").Value; got != want {
			t.Errorf("%q: got %q for Monday and Saturday, want %q", typed, got, want)
		}
	}
}

func TestAClosedDayAsksForBothTimes(t *testing.T) {
	w := newManager(t, town())
	w.do("days=5.12; kind=Other; day_hours=until 14")
	w.wantText("give both times")
}
