package overview

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

var civil = plan.Subjects{Departments: []plan.DepartmentID{"civil"}}

// watchByPlan watches an office whose plan has the day's hours.
func watchByPlan(t *testing.T) *supervisor {
	w := watch(t)
	p := w.queue().Plan
	p.Revision++
	for day := time.Monday; day <= time.Friday; day++ {
		p.Hours.Week[day] = w.queue().Day.Span(time.UTC)
	}
	w.office.Do(queue.AdoptPlan{Plan: p})
	w.sendState()
	return w
}

// enter saves an entry, by default for today.
func (w *supervisor) enter(e plan.CalendarEntry) {
	w.t.Helper()
	e.ID = "entry"
	if e.When.Days == nil {
		e.When = calendar.Between(w.m.planned.Date, w.m.planned.Date)
	}
	if r := w.office.Do(queue.SaveEntry{Entry: e}).Answer.Refusal; r != nil {
		w.t.Fatalf("got the refusal %v, want the entry saved", r)
	}
	w.sendState()
}

func TestTheOverviewShowsWhatEntriesDoToday(t *testing.T) {
	today, cash := watch(t).m.planned.Date, plan.Subjects{Departments: []plan.DepartmentID{"cash"}}
	for name, c := range map[string]struct {
		entry     plan.CalendarEntry
		row, note string
	}{
		"closed":         {plan.CalendarEntry{What: plan.Closed, Who: cash}, "closed, reopens", "Today in the calendar: Kasa"},
		"without an end": {plan.CalendarEntry{What: plan.Closed, Who: cash, When: calendar.Period{Days: []calendar.Range{{From: today}}, FurtherNotice: true}}, "until further notice", "Until further notice: Kasa"},
		"for good":       {plan.CalendarEntry{What: plan.Closed, Who: cash, When: calendar.Between(today, calendar.Date{})}, "permanently closed", "Kasa"},
		"a duty":         {plan.CalendarEntry{What: plan.Closed, Who: plan.Subjects{Office: true}, Except: cash}, "on duty", "Except: Kasa"},
		"by appointment": {plan.CalendarEntry{What: plan.OtherAccess, Who: cash, Access: plan.AppointmentsOnly}, "by appointment only", "Today in the calendar"},
		"a meeting":      {plan.CalendarEntry{What: plan.Closed, Who: cash, During: calendar.Span{From: 9 * 60, To: 11 * 60}}, "until 11:00", "9:00–11:00"},
		"a stand-in":     {plan.CalendarEntry{What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"d4"}}, StandIns: []plan.DeskID{"d1"}}, "Kasa", "Standing in"},
	} {
		t.Run(name, func(t *testing.T) {
			w := watchByPlan(t)
			w.enter(c.entry)
			w.wantRow(departmentsID, "cash", c.row)
			w.wantText(c.note)
			w.open("cash")
			w.wantText(c.note)
			w.press("entries")
			w.press("no_end")
			if w.opened.ID != "entry" {
				t.Errorf("got the form of %+v, want that of the entry", w.opened)
			}
		})
	}
}

func TestTheOverviewIsSilentAboutUsualAndComingDays(t *testing.T) {
	today := watch(t).m.planned.Date
	for _, e := range []plan.CalendarEntry{
		{What: plan.OtherRoom, Who: civil, Room: "21", When: calendar.Between(today, calendar.Date{})},
		{What: plan.Closed, Who: civil, When: calendar.Between(today.AddDays(1), calendar.Date{})},
	} {
		w := watchByPlan(t)
		w.enter(e)
		if len(w.m.Page(window).Top) > 0 {
			t.Errorf("%s: got %+v, want no note", e.What, w.m.Page(window).Top)
		}
	}
}

func TestQuickStepsLeadToTheCalendar(t *testing.T) {
	why, office := plan.Names{PL: "Awaria"}, plan.Subjects{Office: true}
	for _, c := range []struct {
		steps func(*supervisor)
		want  plan.CalendarEntry
	}{
		{func(w *supervisor) { w.open("civil"); w.press(shutID) }, plan.CalendarEntry{What: plan.Closed, Who: civil, Sentence: why}},
		{func(w *supervisor) { w.open("civil"); w.pick(servicesID, "passport"); w.press(stopID) },
			plan.CalendarEntry{What: plan.Closed, Who: plan.Subjects{Services: []plan.ServiceID{"passport"}}, Sentence: why}},
		{func(w *supervisor) { w.press(hoursID); w.write(spanID, "8-12") }, plan.CalendarEntry{What: plan.OtherHours, Who: office, Hours: calendar.Span{From: 480, To: 720}}},
		{func(w *supervisor) { w.press(messageID) }, plan.CalendarEntry{What: plan.OnlySentence, Who: office, Sentence: why}},
		{func(w *supervisor) { w.open("tax"); w.press(helpID); w.pick(helpersID, "civil") }, plan.CalendarEntry{What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"d3"}}}},
	} {
		w := watch(t)
		c.steps(w)
		w.write(textID+"pl", why.PL)
		w.press("longer")
		if !reflect.DeepEqual(w.opened, c.want) || w.sent != nil {
			t.Errorf("got %+v and the commands %v, want only %+v", w.opened, w.sent, c.want)
		}
	}
}

func TestADepartmentThatStopsServingIsClosedByAnEntry(t *testing.T) {
	for duration, says := range map[int]string{2: "Nobody is called until 10:30", 3: "not be served today"} {
		w := watchByPlan(t)
		wantClosed := func(step string, want bool) {
			t.Helper()
			if q := w.queue(); (q.Refuses("id-card", q.Now) != nil) != want || (len(q.Plan.Calendar) > 0) != want {
				t.Fatalf("%s: got the entries %+v and the page\n%s\nwant closed: %t", step, q.Plan.Calendar, w.pageText(), want)
			}
		}
		closeIt := func() {
			w.press(shutID)
			w.choose(untilID, duration)
			w.choose("serving", 1)
			w.wantText(says)
			w.press(doID)
			wantClosed("closing", true)
		}
		w.open("civil")
		closeIt()
		q := w.queue()
		f := forecast.Read(q, q.Now)()
		if phone := public.Ask(q, &f, q.Now).Standing(w.number("A001")).With(&f, q.Now); (phone.Advice.Cause == public.Absence) != (duration == 3) {
			t.Errorf("got %+v on the phone, want it to agree with %q", phone, says)
		}
		w.press(undoID)
		wantClosed("undoing", false)
		closeIt()
		w.press(shutID)
		w.press(doID)
		wantClosed("reopening", false)
		w.press(undoID)
		wantClosed("undoing that", true)
	}
}

func TestReopeningLeavesALongerClosureToTheCalendar(t *testing.T) {
	w := watchByPlan(t)
	w.enter(plan.CalendarEntry{What: plan.Closed, Who: civil, When: calendar.Between(w.m.planned.Date, w.m.planned.Date.AddDays(3))})
	w.open("civil")
	if w.m.closuresNow(w.m.servicesOf(w.m.form.services)) != nil {
		t.Errorf("got %+v to remove, want nothing", w.m.closuresNow(w.m.servicesOf(w.m.form.services)))
	}
}

func TestAClosedDepartmentIsNotExpectedToCall(t *testing.T) {
	for name, c := range map[string]struct {
		entry  plan.CalendarEntry
		alarms bool
	}{
		"all day": {plan.CalendarEntry{What: plan.Closed, Who: civil}, false},
		"now":     {plan.CalendarEntry{What: plan.Closed, Who: civil, During: calendar.Span{From: 9 * 60, To: 11 * 60}}, false},
		"later":   {plan.CalendarEntry{What: plan.Closed, Who: civil, During: calendar.Span{From: 12 * 60, To: 13 * 60}}, true},
		"absent":  {plan.CalendarEntry{What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"d1", "d2"}}}, true},
	} {
		w := watchByPlan(t)
		w.happens("desk 1 is left", "desk 2 is left")
		w.enter(c.entry)
		if _, said := w.row(departmentsID, "civil"); strings.Contains(said, "nobody is calling") != c.alarms {
			t.Errorf("%s: got %q, want the alarm: %t", name, said, c.alarms)
		}
	}
}

func TestClosingADepartmentEndsOnlyItsOwnDuties(t *testing.T) {
	for service, cancelled := range map[plan.ServiceID]int{"id-card": 1, "tax": 0} {
		w := watchByPlan(t)
		w.enter(plan.CalendarEntry{What: plan.OnDuty, Who: plan.Subjects{Services: []plan.ServiceID{service}}, Hours: calendar.Span{From: 8 * 60, To: 20 * 60}})
		w.open("civil")
		w.press(shutID)
		w.choose(untilID, 3)
		w.choose("serving", 1)
		w.press(doID)
		q := w.queue()
		if q.Refuses("id-card", q.Now) == nil || len(q.Plan.Calendar[1].Cancels) != cancelled {
			t.Fatalf("a duty of %s: got the refusal %v and the entries %+v, want no tickets and %d cancelled", service, q.Refuses("id-card", q.Now), q.Plan.Calendar, cancelled)
		}
		w.press(shutID)
		w.press(doID)
		if q.Refuses("id-card", q.Now) != nil {
			t.Errorf("a duty of %s: got no tickets after reopening", service)
		}
	}
}
