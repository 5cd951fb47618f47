package setup

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/holidayfile"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/internal/status/feed"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/test/kit/plantest"
)

func TestAnOfficeFileAndItsUndoShowTheirDays(t *testing.T) {
	w, p := newManager(t, town()), town()
	p.Hours.Closures = []calendar.Closure{{Date: january(11)}}
	w.update(page.FileChosen{ID: importID, Path: "a.yaml"}, FileRead{Path: "a.yaml", Plan: p})
	w.wantText(resultID, "Whole office – closed: Monday, 11.01.2027")
	w.apply()
	w.press(undoID)
	w.wantText(resultID, "Whole office – newly open 8:00–16:00: Monday, 11.01.2027")
}

func TestTheDaysAreComparedOnceForAReview(t *testing.T) {
	w := newManager(t, town())
	w.addDayOff("23-30.11")
	if w.m.days != nil {
		t.Error("typing has compared the days")
	}
	w.press(changesID)
	first := w.m.days
	w.sync()
	w.update(feed.Tick{Now: morning.Add(time.Hour)})
	if first == nil || w.m.days != first {
		t.Error("the comparison was not kept")
	}
	w.update(feed.Tick{Now: morning.Add(24 * time.Hour)})
	w.wantText(resultID, "closed: Monday, 30.11.2026")
}

func TestAnEntryThatChangesNoDaySaysSo(t *testing.T) {
	for name, c := range map[string]struct {
		enter func(*manager)
		want  bool
	}{
		"a duty on the day off": {func(w *manager) { w.enterTaxHours("12.01", "9-12") }, true},
		"a Sunday off":          {func(w *manager) { w.addDayOff("17.01") }, true},
		"away on a Sunday":      {func(w *manager) { w.addAbsence(0, "17.01") }, true},
		"one of two desks away": {func(w *manager) { w.addAbsence(0, "18.01") }, false},
		"only the annex works":  {func(w *manager) { w.addDayOff("16.01") }, false},
		"a long weekend":        {func(w *manager) { w.addDayOff("17-18.01") }, false},
		"in over a year":        {func(w *manager) { w.addDayOff("27.12.2027") }, false},
		"a working Sunday":      {func(w *manager) { w.enterHours("17.01", "9-12") }, false},
	} {
		w := newManager(t, threeBuildings())
		w.addDayOff("12.01")
		c.enter(w)
		w.press(changesID)
		if w.hasBlock(idleID) != c.want {
			t.Errorf("%s: got a warning: %t, want %t", name, !c.want, c.want)
		}
	}
}

func TestOnlyAnEditOfHoursSaysThatNoneChange(t *testing.T) {
	w := newManager(t, town())
	w.write("services[0].minutes", "25")
	w.press(changesID)
	if w.hasBlock(resultID) {
		t.Errorf("got %q, want nothing about days", w.reads(resultID))
	}
	w.edit(func(p *plan.Plan) { p.Services[0].Hours = p.Hours.Week })
	w.wantText(resultID, "stay the same")
}

func TestClosingOneServiceWarnsOnlyIfItStopsNow(t *testing.T) {
	for hours, want := range map[string]string{"8-10": "Tickets stop right away: Podatek.", "8-12": "from today"} {
		w := newManager(t, town())
		w.enterTaxHours("23.11", hours)
		w.press(changesID)
		w.wantText(todayID, want)
	}
}

func TestAnOwnListOpensNoHolidayUnseen(t *testing.T) {
	w := newManager(t, threeBuildings())
	w.open(forms.HolidaysPart)
	w.pick("holidays[0].holidays_from", forms.YesID(true))
	w.press(changesID, applyID)
	if len(w.sent) > 0 {
		t.Fatalf("got %v after one press, want a question", w.sent)
	}
	w.wantText(resultID, "open on public holidays: 24.12.2026–25.12.2026; 1.01.2027; 6.01.2027")
	w.apply()

	w = newManager(t, threeBuildings())
	w.enterHours("6.01", "9-12") // she has named this one herself
	w.apply()
}

func (w *manager) readCalendar(days ...calendar.Date) {
	w.open(forms.HolidaysPart)
	w.update(page.FileChosen{ID: planeditor.HolidayFileID, Path: "a.ics"},
		HolidaysRead{Days: builder.Map(days, func(d calendar.Date) holidayfile.Day { return holidayfile.Day{Date: d, Name: "Wolne"} })})
}

func TestAFileOfDaysOffClosesEveryBuildingAndKeepsTheHolidays(t *testing.T) {
	w := newManager(t, threeBuildings())
	file := []calendar.Date{w.m.office.Today().AddDays(-7), january(6), january(10), january(12), january(12), january(16)}
	w.readCalendar(file...)
	w.wantText("closed_anyway", ": 3.")
	w.press(controls.NextID)
	w.wantText(resultID, "Whole office – closed: Tuesday, 12.01.2027; Saturday, 16.01.2027")
	w.apply()
	for _, day := range []int{6, 12, 16} {
		w.wantHours(day, "closed closed closed")
	}
	w.readCalendar(file...)
	if take, _ := w.page().Item(controls.NextID); !take.Off || w.page().Bar.Key != "holidays.none_new" {
		t.Errorf("read again: got %v, want nothing to add", w.page().Bar)
	}
}

func TestAFileOfDaysOffIsReadAgainInTheChosenEncoding(t *testing.T) {
	w := newManager(t, threeBuildings())
	w.open(forms.HolidaysPart)
	w.update(page.FileChosen{ID: planeditor.HolidayFileID, Path: "a.ics"}, HolidaysRead{Sample: []byte("\x8cwi\xeato")})
	w.press("encoding_yes")
	if again, _ := w.m.files.awaited.(ReadHolidays); again.Path != "a.ics" || again.Encoding != "Windows-1250" {
		t.Fatalf("got %+v, want a.ics in Windows-1250", again)
	}

	w.update(HolidaysRead{Days: []holidayfile.Day{{Date: january(12), Name: "Święto"}}})
	w.press(controls.NextID)
	w.wantText(resultID, "12.01.2027")
}

func TestAFileHasALimitAndAbroadHoldsHolidays(t *testing.T) {
	var mondays []calendar.Date
	for n := range calendar.MaxHolidays + 50 {
		mondays = append(mondays, january(4).AddDays(7*n))
	}
	w, p := newManager(t, town()), town()
	w.readCalendar(mondays...)
	if w.page().Bar.Key != "holidays.too_many" {
		t.Errorf("got %v, want too many days", w.page().Bar)
	}
	plantest.Abroad("en")(&p)
	w = newManager(t, p)
	w.readCalendar(january(4))
	w.press(controls.NextID)
	w.apply()
	if len(w.base().Hours.Holidays.Days) != 1 || w.base().Hours.Closures != nil {
		t.Errorf("got %+v, want one holiday and no closure", w.base().Hours)
	}
}
