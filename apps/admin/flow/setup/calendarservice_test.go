package setup

import (
	"reflect"
	"testing"
	"time"

	"okienko/apps/admin/flow/exceptions"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// atServiceCalendar shows the calendar of the first service, which works from 10 to 12 on Mondays and Tuesdays.
func atServiceCalendar(t *testing.T, stored ...plan.Exception) *manager {
	p := threeBuildings()
	p.Services[0].Hours = calendar.Week{time.Monday: between(10, 12), time.Tuesday: between(10, 12)}
	p.Services[0].Exceptions = stored
	w := sit(t, p).withLevel(plan.ExceptionLevel)
	w.open(calendarPart)
	w.pick("scope", "service "+string(p.Services[0].ID))
	return w
}

func (w *manager) wantServiceHours(byDay map[int]calendar.Span) {
	w.t.Helper()
	for day, want := range byDay {
		if got := queue.PlannedSpan(&w.m.draft, w.m.draft.Services[0], january(day)); got != want {
			w.t.Fatalf("%d January: got %s, want %s", day, got, want)
		}
	}
}

func TestAServiceGetsLongerHoursWithinItsBuildings(t *testing.T) {
	w := atServiceCalendar(t)
	before := w.m.base
	w.enterHours("11-13.01", "9-18")
	w.wantText(effectID, "2 working days change. Still closed: Wednesday, 13.01. A service is open only while its building is.")
	w.wantServiceHours(map[int]calendar.Span{11: between(9, 16), 13: {}, 18: between(10, 12)})
	w.wantHours(11, "8–16 8–16 closed")
	if w.hasBlock(dayReasonID) || w.hasBlock(buildingsID) {
		t.Error("the form asks for a reason or for buildings")
	}
	if w.press(changesID); len(w.block(changesTableID).Rows) != 1 {
		t.Errorf("got the review %+v, want one row", w.block(changesTableID).Rows)
	}
	w.apply()
	w.reopen(january(12), 0)
	if w.press(removeID); differ(w.m.draft, before) {
		t.Errorf("got %+v, want the plan as it was", w.m.draft)
	}
}

func TestOnlyOneDateOpensAClosedService(t *testing.T) {
	w := atServiceCalendar(t)
	w.enter(exceptions.Closed, "11-15.01")
	w.enterHours("11-15.01", "9-13")
	w.enterHours("14.01", "9-11")
	w.wantText(effectID, "This opens a closed day: Thursday")
	w.enterHours("17.01", "9-11")
	w.apply()
	w.reopen(january(11), 0)
	w.write(daysID, "11-18.01")
	w.wantServiceHours(map[int]calendar.Span{11: {}, 14: between(9, 11), 17: {}, 18: {}, 19: between(10, 12)})
}

func TestTheOfficesCalendarNamesAClosedServiceAndDropsItsDistantPast(t *testing.T) {
	longAgo := january(1).AddDays(-500)
	w := atServiceCalendar(t, plan.Exception{From: longAgo, To: longAgo})
	w.enter(exceptions.Closed, "11.01")
	w.pick("scope", "office")
	for _, day := range w.block(monthID).Rows {
		isNamed := len(day.Cells) > 1 && day.Cells[1].Text.Words == "Closed: "+w.m.draft.Services[0].Name.In("en")
		if isNamed != (day.ID == january(11).String()) {
			t.Errorf("%s: got %+v, want the service closed on 11 January alone", day.ID, day.Cells)
		}
	}
	w.apply()
	if got, want := w.m.base.Services[0].Exceptions, []plan.Exception{{From: january(11), To: january(11)}}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestABegunDayOffClosesOnlyWhatIsChosenAfterwards(t *testing.T) {
	for scope, want := range map[string]string{"service tax": "8–16 8–16 10–14", "site wing": "8–16 closed 10–14", "office": "closed closed closed"} {
		w := sit(t, threeBuildings()).withLevel(plan.ExceptionLevel)
		w.tell(section.Open{Entry: section.Hours, Item: "closures"})
		if w.pick("scope", scope); scope == "office" && !w.hasBlock(dayReasonID) {
			t.Error("choosing the same calendar again has ended the form")
		}
		w.write(daysID, "12.01")
		w.tell(page.Chose{ID: kindID})
		w.wantHours(12, want)
	}
}

func TestASecondServiceGetsAnEntryOfItsOwn(t *testing.T) {
	w := atServiceCalendar(t)
	w.enter(exceptions.Closed, "11-12.01")
	w.pick("scope", "service tax")
	w.tell(page.Chose{ID: kindID})
	w.wantServiceHours(map[int]calendar.Span{11: {}, 12: {}})
	tax, _ := w.m.draft.Service("tax")
	if want := []plan.Exception{{From: january(11), To: january(12)}}; !reflect.DeepEqual(tax.Exceptions, want) {
		t.Errorf("got %v, want %v", tax.Exceptions, want)
	}
}

func TestOnlyTheOfficesCalendarLeadsToTheOfficesWeek(t *testing.T) {
	for scope, want := range map[string]string{"service tax": calendarPart, "site wing": calendarPart, "office": weekPart} {
		w := atServiceCalendar(t)
		w.pick("scope", scope)
		if w.press(partID + weekPart); w.m.part != want {
			t.Errorf("%s: got the part %q, want %q", scope, w.m.part, want)
		}
	}
}

func TestTheReviewWarnsOfAServicesHoursInAClosedBuilding(t *testing.T) {
	for hours, want := range map[calendar.Span]bool{between(16, 19): true, between(12, 17): true, between(8, 16): false, between(9, 11): false, {}: false} {
		w := atServiceCalendar(t)
		w.open("services")
		w.press(moreID)
		w.write("services[0].hours.tue", calendartext.Hours(hours))
		if w.press(changesID); w.hasBlock("difference 0") != want {
			t.Errorf("%s: got a warning: %t, want %t", hours, !want, want)
		}
	}
}
