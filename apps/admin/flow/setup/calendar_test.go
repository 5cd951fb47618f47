package setup

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/exceptions"
	"okienko/internal/text/calendartext"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

func january(day int) calendar.Date { return calendar.Date{Year: 2027, Month: time.January, Day: day} }

func between(from, to calendar.TimeOfDay) calendar.Span {
	return calendar.Span{From: from * 60, To: to * 60}
}

// threeBuildings works from 8 to 16, Monday to Friday. So does its wing. Its annex has 10 to 14, Tuesday to Saturday.
func threeBuildings() plan.Plan {
	p, annex := town(), plan.Site{ID: "annex", Name: plan.Names{PL: "Annex"}}
	for day := time.Monday; day <= time.Friday; day++ {
		p.Hours.Week[day], annex.Hours.Week[day+1] = between(8, 16), between(10, 14)
	}
	p.Sites = append(p.Sites, plan.Site{ID: "wing", Name: plan.Names{PL: "Wing"}}, annex)
	return p
}

func (w *manager) enter(kind exceptions.Kind, days string) {
	w.open(calendarPart)
	for end := range days + " " {
		w.write(daysID, days[:end])
	}
	w.tell(page.Chose{ID: kindID, Option: slices.Index([]exceptions.Kind{exceptions.Closed, exceptions.OtherHours, exceptions.Away}, kind)})
}

func (w *manager) enterHours(days, hours string) {
	w.enter(exceptions.OtherHours, days)
	w.write(dayHoursID, hours)
}

// reopen opens the form of a day's nth entry.
func (w *manager) reopen(d calendar.Date, nth int) {
	w.open(calendarPart)
	w.pick(monthID, d.String()+page.RangeSeparator+d.String())
	w.pick("entered", itoa(nth))
}

// wantHours compares the draft's hours of each building on a day of January.
func (w *manager) wantHours(day int, want string) {
	w.t.Helper()
	var all []string
	for _, s := range w.m.draft.Sites {
		all = append(all, strings.ReplaceAll(hoursOrClosed(w.m.draft.HoursOf(s.ID).Hours(january(day)).Hours, "en"), ":00", ""))
	}
	if got := strings.Join(all, " "); got != want {
		w.t.Fatalf("%d January: got %q, want %q", day, got, want)
	}
}

func (w *manager) wantText(id, want string) {
	w.t.Helper()
	if got := w.reads(id); !strings.Contains(got, want) {
		w.t.Fatalf("%s: got %q, want %q", id, got, want)
	}
}

func (w *manager) hasBlock(id string) bool {
	_, found := w.page().Block(id)
	return found
}

func TestARangeOpensNothingAndIsChangedAndRemovedAsOne(t *testing.T) {
	w := sit(t, threeBuildings())
	before := w.m.base
	w.enterHours("2-11.01", "7-13")
	w.wantText(effectID, "7 working days change. Still closed: Sunday, 3.01; Wednesday, 6.01; Sunday, 10.01. Only within their own hours: Annex.")
	w.wantHours(4, "7–13 7–13 closed")
	w.wantHours(5, "7–13 7–13 10–13")
	w.wantHours(6, "closed closed closed")
	w.wantHours(9, "closed closed 10–13")
	if w.press(changesID); len(w.block(changesTableID).Rows) != 1 {
		t.Errorf("got the review %+v, want one row", w.block(changesTableID).Rows)
	}
	w.apply()
	w.reopen(january(7), 0)
	w.write(daysID, "2-5.01")
	if w.press(changesID); len(w.block(changesTableID).Rows) != 1 {
		t.Errorf("got the review %+v, want one row", w.block(changesTableID).Rows)
	}
	w.pickChange("exceptions[0]")
	w.pick(longerID, "annex")
	w.wantHours(4, "7–13 7–13 closed")
	w.wantHours(5, "7–13 7–13 7–13")
	w.wantHours(7, "8–16 8–16 10–14")
	w.apply()
	w.reopen(january(2), 0)
	if w.press(removeID); differ(w.m.draft, before) {
		t.Errorf("got %+v, want the plan as it was", w.m.draft)
	}
}

func TestOnlyOneDateOpensAClosedDay(t *testing.T) {
	w := sit(t, threeBuildings())
	if w.enterHours("24-27.12", "9-12"); w.m.Changed() {
		t.Errorf("got %+v, want Christmas left closed", w.m.draft.Hours)
	}
	w.wantText(effectID, "choose that day alone")
	w.enterHours("10.01", "9-12")
	w.wantText(effectID, "This opens a closed day: Sunday")
	w.wantHours(10, "9–12 9–12 closed")
	w.enterHours("4-15.01", "7-13")
	w.wantHours(10, "9–12 9–12 closed")
}

func TestADayOffClosesEveryBuildingThatIsNotLeftOut(t *testing.T) {
	for out, want := range map[plan.SiteID]string{
		"": "closed closed closed", town().Sites[0].ID: "8–16 closed closed", "wing": "closed 8–16 closed", "annex": "closed closed 10–14",
	} {
		w := sit(t, threeBuildings())
		before := w.m.base
		w.enter(exceptions.Closed, "7-8.01")
		w.pick(buildingsID, string(out))
		w.wantHours(8, want)
		if w.apply(); w.hasBlock("surprise") {
			t.Errorf("without %q: got a question about what she has just chosen", out)
		}
		w.reopen(january(7), 0)
		if w.press(removeID); differ(w.m.draft, before) {
			t.Errorf("without %q: got %+v after removing, want the plan as it was", out, w.m.draft.Sites)
		}
	}
}

func TestABuildingThatWasLeftOutStillFollowsTheWeek(t *testing.T) {
	w := sit(t, threeBuildings())
	w.enter(exceptions.Closed, "7.01")
	w.pick(buildingsID, "wing")
	w.apply()
	w.press(partID + weekPart)
	w.write("office.hours.thu", "8-18")
	w.wantHours(7, "closed 8–18 closed")
	w.wantHours(14, "8–18 8–18 10–14")
}

func TestOwnHoursKeepTheDaysOffAndTheirWeek(t *testing.T) {
	w := sit(t, threeBuildings())
	w.enter(exceptions.Closed, "7.01")
	w.open("sites")
	w.row("sites[1]")
	w.press("sites[1].own_hours")
	w.open(weekPart)
	w.write("office.hours.thu", "8-18")
	w.wantHours(7, "closed closed closed")
	w.wantHours(14, "8–18 8–16 10–14")
}

func TestARenovationOutlastsWhatTheWholeOfficeDoes(t *testing.T) {
	w := sit(t, threeBuildings())
	w.open(calendarPart)
	w.pick("scope", "site wing")
	w.enter(exceptions.Closed, "4-29.01")
	w.pick("scope", "office")
	w.enterHours("12.01", "8-12")
	w.wantHours(12, "8–12 closed 10–12")
	w.enter(exceptions.Closed, "14.01")
	w.apply()
	w.reopen(january(14), 1)
	w.press(removeID)
	w.wantHours(14, "8–16 closed 10–14")
}

func TestAServicesCalendarClosesNoBuildingBeforeTheUpgrade(t *testing.T) {
	w := sit(t, town()).withLevel(plan.ExceptionLevel - 1)
	w.open(calendarPart)
	w.pick("scope", "service passport")
	if got := w.block(kindID).Options; len(got) != 1 || got[0].Key != kindName(exceptions.Away).Key {
		t.Errorf("got the answers %v, want only an absence", got)
	}
}

func TestDaysThatAreWhollyPastAreQuestioned(t *testing.T) {
	for days, want := range map[string]bool{"28.12-5.01.2026": true, "20.11": true, "20-24.11": false, "23.11": false, "28.12-5.01": false, "4.05": false} {
		w := sit(t, town())
		w.enter(exceptions.Closed, days)
		inForm := w.hasBlock(pastID)
		if w.press(changesID); inForm != want || w.hasBlock(pastID) != want {
			t.Errorf("%s: questioned in the form %t and in the review %t, want %t", days, inForm, w.hasBlock(pastID), want)
		}
	}
}

func TestAnUnfinishedEntryHoldsTheReviewBack(t *testing.T) {
	for days, isDate := range map[string]bool{"": false, "24.13.2026": false, "4, 5.01": false, "4,5 stycznia": false, "4,01,2027": true, "poniedziałek, 4.01": true} {
		w := sit(t, town())
		w.write("services[0].minutes", "25")
		w.enter(exceptions.Closed, "1.12")
		w.write(daysID, days)
		w.press(changesID)
		if w.hasBlock(changesTableID) != isDate || !isDate && (w.block(daysID).Fault.Empty() || w.m.draft.Hours.Closures != nil) {
			t.Errorf("%q: got the page %s and %v, want it taken for a date: %t", days, w.page().Name, w.m.draft.Hours.Closures, isDate)
		}
	}
}

func TestAStoredSurpriseIsAskedAboutOnce(t *testing.T) {
	for _, c := range []struct {
		special, off string
		day          int // 0 if nothing is asked
		kept, closed string
	}{
		{special: "5-15.01", day: 10, kept: "7–13 7–13 closed", closed: "closed closed closed"},
		{off: "7-8.01", day: 8, kept: "closed closed 10–14", closed: "closed closed closed"},
		{special: "10.01"}, {special: "9-10.01"}, {special: "11-16.01"}, {special: "1-20.06.2026"}, {off: "4.01"}, {off: "5.11.2026"},
	} {
		p := threeBuildings()
		for _, d := range calendartext.ReadDays(c.special, january(1)) {
			p.Hours.Special = append(p.Hours.Special, calendar.Special{Date: d, Hours: between(7, 13)})
		}
		for _, d := range calendartext.ReadDays(c.off, january(1)) {
			p.Hours.Closures = append(p.Hours.Closures, calendar.Closure{Date: d})
		}
		for answer, want := range map[string]string{"keep_open": c.kept, "close_days": c.closed} {
			w := sit(t, p)
			if w.open(calendarPart); w.hasBlock("surprise") != (c.day > 0) || w.m.Changed() {
				t.Fatalf("%+v: got a question: %t, and changes: %t", c, w.hasBlock("surprise"), w.m.Changed())
			}
			if c.day > 0 {
				w.press(answer)
				w.apply()
				w.wantHours(c.day, want)
			}
			if got := SurpriseWarning(&w.m.base, w.m.today(), "en"); !got.Empty() {
				t.Errorf("%+v, %s: got %v, want no warning", c, answer, got)
			}
		}
	}
}

func TestAnOpenFormUndoesNothingThatWasChangedElsewhere(t *testing.T) {
	w := sit(t, town())
	w.enter(exceptions.Closed, "4.01")
	other := edit.Clone(w.m.base)
	other.Revision, other.Hours.Closures = 2, []calendar.Closure{{Date: january(18)}}
	w.give(queue.AdoptPlan{Plan: other})
	w.hear()
	w.write(daysID, "11.01")
	if got, want := w.m.draft.Hours.Closures, []calendar.Closure{{Date: january(11)}, {Date: january(18)}}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestADateThatIsYearsAheadDropsNoClosedDay(t *testing.T) {
	p, lastWorked := threeBuildings(), january(1).AddDays(-900)
	p.Hours.Closures = []calendar.Closure{{Date: lastWorked.AddDays(-500)}, {Date: lastWorked.AddDays(10)}}
	w := sit(t, p)
	w.m.past.Latest = lastWorked.String()
	w.open(calendarPart)
	w.enter(exceptions.Closed, "11.01")
	if w.apply(); w.m.base.Hours.Closures[0] != p.Hours.Closures[1] {
		t.Errorf("got %v, want %v first", w.m.base.Hours.Closures, p.Hours.Closures[1])
	}
}

func TestTheDistantPastGoesWithTheNextChangeOfDays(t *testing.T) {
	p := town()
	for _, d := range []calendar.Date{january(1).AddDays(-800), january(1).AddDays(-365)} {
		p.Hours.Closures = append(p.Hours.Closures, calendar.Closure{Date: d})
		p.Absences = append(p.Absences, plan.Absence{Desk: p.Desks[0].ID, From: d, To: d})
	}
	w := sit(t, p)
	w.write("services[0].minutes", "25")
	if w.apply(); exceptions.Differ(&p, &w.m.base) {
		t.Error("a change to a service has changed days, which takes another right")
	}
	w.enter(exceptions.Closed, "4.01")
	if w.apply(); len(w.m.base.Absences) != 2 || w.m.base.Hours.Closures[0] != p.Hours.Closures[1] {
		t.Errorf("got %v and %v, want both absences, and no closed day before last year's", w.m.base.Absences, w.m.base.Hours.Closures)
	}
}

func TestTheCalendarShowsWhatStaffHaveChangedForToday(t *testing.T) {
	w := sit(t, town())
	day, _ := queue.PlannedDay(&w.m.base, w.m.today(), warsaw)
	w.open(calendarPart)
	for _, step := range []struct {
		command queue.Command
		want    string
	}{{day, "8:00–16:00"}, {queue.ChangeHours{Date: day.Date, Opens: day.Opens, Closes: day.Opens.Add(5 * time.Hour)}, "8:00–13:00"}} {
		w.give(step.command)
		w.hear()
		if got := w.block(monthID).Rows[0].Cells[0].Text.Words; got != step.want {
			t.Errorf("got %q, want %q", got, step.want)
		}
	}
}

func TestARangeDoesNotLengthenWhatOneBuildingWasGiven(t *testing.T) {
	w := sit(t, threeBuildings())
	w.open(calendarPart)
	w.pick("scope", "site wing")
	w.enterHours("12-13.01", "10-12")
	w.pick("scope", "office")
	w.enterHours("11-15.01", "7-13")
	w.wantHours(12, "7–13 10–12 10–13")
	w.wantHours(14, "7–13 7–13 10–13")
}

func TestAUnitKeepsItsOwnDays(t *testing.T) {
	p := threeBuildings()
	p.Units = []plan.Unit{{ID: "library", Name: plan.Names{PL: "Biblioteka"}, Hours: p.Hours}}
	w := sit(t, p)
	w.enter(exceptions.Closed, "7.01")
	w.open("sites")
	w.row("units[0]")
	w.press("units[0].special", addID+"units[0].special")
	if w.write("units[0].special[0].date", "2-11.01.2026"); !w.hasBlock(pastID) {
		t.Error("last winter is not questioned")
	}
	w.write("units[0].special[0].date", "2-11.01.2027")
	if got := w.m.draft.Units[0].Hours; len(got.Special) != 5 || got.Closures != nil || w.hasBlock(pastID) {
		t.Errorf("got %+v, want five working days, no day off and no question", got)
	}
	for _, days := range []string{"9-10.01.2027", "9.01.2027"} { // a refused text leaves the date before it
		opens := days == "9.01.2027"
		w.write("units[0].special[0].date", days)
		got := w.m.draft.Units[0].Hours
		if got.Hours(january(9)).Open != opens || got.Hours(january(10)).Open || (w.m.invalidInputs() == nil) != opens {
			t.Errorf("%s: got %+v and the faults %v, want it taken: %t", days, got.Special, w.m.invalidInputs(), opens)
		}
	}
}

func TestARangeFitsAWeekThatIsChangedLater(t *testing.T) {
	w := sit(t, threeBuildings())
	w.enterHours("10.01", "9-12")
	w.enterHours("18-29.01", "7-13")
	w.enter(exceptions.Closed, "25.01")
	w.apply()
	w.open("sites")
	w.row("sites[1]")
	w.press("sites[1].own_hours")
	w.write("sites[1].hours.mon", "10-18")
	w.write("sites[1].hours.tue", "")
	w.write("sites[1].hours.wed", "14-18")
	w.wantHours(18, "7–13 10–13 closed")
	w.wantHours(19, "7–13 closed 10–13")
	w.wantHours(20, "7–13 closed 10–13")
	w.open(weekPart)
	w.write("office.hours.fri", "") // only to type it anew
	w.write("office.hours.fri", "8-15")
	w.wantHours(29, "7–13 8–13 10–13")
	w.write("office.hours.thu", "")
	w.wantHours(21, "closed 8–13 10–13")
	w.apply()
	w.reopen(january(19), 0)
	w.press(removeID)
	w.wantHours(10, "9–12 9–12 closed")
	w.wantHours(20, "8–16 14–18 10–14")
	w.wantHours(25, "closed closed closed")
	if got := exceptions.List(&w.m.draft); len(got) != 2 {
		t.Errorf("got %+v, want only the extra day and the day off", got)
	}
}
