package setup

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/legacydates"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/calendartext"
	"okienko/office/calendar"
	"okienko/office/plan"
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

// wantHours compares the draft's hours of each building on a day of January.
func (w *manager) wantHours(day int, want string) {
	w.t.Helper()
	var all []string
	for _, s := range w.draft().Sites {
		all = append(all, strings.ReplaceAll(cmp.Or(calendartext.FormatHours(w.draft().On(january(day)).Site(s.ID).Hours), "closed"), ":00", ""))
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

// addOld lets write add a range of days to the draft's legacy dates, as an office file does.
func (w *manager) addOld(days string, write func(p *plan.Plan, from, to calendar.Date)) {
	when, _ := calendartext.ParseWhen(days, w.m.office.Today())
	bounds := when.Period.Bounds()
	w.edit(func(p *plan.Plan) { write(p, bounds.From, bounds.To) })
}

// addDayOff closes the office, and each building that has its own calendar.
func (w *manager) addDayOff(days string) {
	w.addOld(days, func(p *plan.Plan, from, to calendar.Date) {
		for d := range legacydates.Days(from, to) {
			p.Hours.Closures = append(p.Hours.Closures, calendar.Closure{Date: d})
			for i, s := range p.Sites {
				if s.HasHours() {
					p.Sites[i].Hours.Closures = append(s.Hours.Closures, calendar.Closure{Date: d})
				}
			}
		}
	})
}

// enterHours gives the office special hours. A range leaves out the days on which it is closed.
func (w *manager) enterHours(days, open string) {
	hours, _ := calendartext.ParseHours(open)
	w.addOld(days, func(p *plan.Plan, from, to calendar.Date) {
		for d := range legacydates.Days(from, to) {
			if from == to || p.Hours.Hours(d).Open {
				p.Hours.Special = append(p.Hours.Special, calendar.Special{Date: d, Hours: hours})
			}
		}
	})
}

func (w *manager) enterTaxHours(days, open string) {
	hours, _ := calendartext.ParseHours(open)
	w.addOld(days, func(p *plan.Plan, from, to calendar.Date) {
		tax := &p.Services[slices.IndexFunc(p.Services, func(s plan.Service) bool { return s.ID == "tax" })]
		tax.Exceptions = append(tax.Exceptions, plan.Exception{From: from, To: to, Hours: hours})
	})
}

func (w *manager) addAbsence(desk int, days string) {
	w.addOld(days, func(p *plan.Plan, from, to calendar.Date) {
		p.Absences = append(p.Absences, plan.Absence{Desk: p.Desks[desk].ID, From: from, To: to})
	})
}

func TestABuildingThatWasLeftOutStillFollowsTheWeek(t *testing.T) {
	w := newManager(t, threeBuildings())
	w.addDayOff("7.01")
	w.edit(func(p *plan.Plan) { // the wing stays open
		p.Sites[1].Hours = calendar.Calendar{Week: p.Hours.Week, Special: []calendar.Special{{Date: january(7), Hours: between(8, 16)}}}
	})
	w.apply()
	w.open(forms.WeekPart)
	w.write("office.hours.thu", "8-18")
	w.wantHours(7, "closed 8–18 closed")
	w.wantHours(14, "8–18 8–18 10–14")
}

func TestOwnHoursKeepTheDaysOffAndTheirWeek(t *testing.T) {
	w := newManager(t, threeBuildings())
	w.addDayOff("7.01")
	w.open("sites")
	w.row("sites[1]")
	w.press("sites[1].own_hours")
	w.open(forms.WeekPart)
	w.write("office.hours.thu", "8-18")
	w.wantHours(7, "closed closed closed")
	w.wantHours(14, "8–18 8–16 10–14")
}

func TestADateThatIsYearsAheadDropsNoClosedDay(t *testing.T) {
	p, lastWorked := threeBuildings(), january(1).AddDays(-900)
	p.Hours.Closures = []calendar.Closure{{Date: lastWorked.AddDays(-500)}, {Date: lastWorked.AddDays(10)}}
	w := newManager(t, p)
	w.m.office.History.Latest = lastWorked.String()
	w.addDayOff("11.01")
	w.apply()
	if w.base().Hours.Closures[0] != p.Hours.Closures[1] {
		t.Errorf("got %v, want %v first", w.base().Hours.Closures, p.Hours.Closures[1])
	}
}

func TestTheDistantPastGoesWithTheNextChangeOfDays(t *testing.T) {
	p := town()
	for _, d := range []calendar.Date{january(1).AddDays(-800), january(1).AddDays(-365)} {
		p.Hours.Closures = append(p.Hours.Closures, calendar.Closure{Date: d})
		p.Absences = append(p.Absences, plan.Absence{Desk: p.Desks[0].ID, From: d, To: d})
	}
	w := newManager(t, p)
	w.write("services[0].minutes", "25")
	w.apply()
	if legacydates.Differ(&p, w.base()) {
		t.Error("a change to a service has changed days, which takes another right")
	}
	w.addDayOff("4.01")
	w.apply()
	if len(w.base().Absences) != 2 || w.base().Hours.Closures[0] != p.Hours.Closures[1] {
		t.Errorf("got %v and %v, want both absences, and no closed day before last year's", w.base().Absences, w.base().Hours.Closures)
	}
}

func TestAnOpenWindowDoesNotBringErasedAbsencesBack(t *testing.T) {
	p, longAgo := threeBuildings(), january(1).AddDays(-390)
	p.Absences = []plan.Absence{{Desk: p.Desks[0].ID, From: longAgo, To: longAgo}}
	w := newManager(t, p)
	w.office.Queue.Plan.Absences = nil
	w.sync()
	if len(w.draft().Absences) > 0 || w.m.HasChanges() || w.statusLine() != "" {
		t.Errorf("got the absences %v and the line %q, want none, and nothing to apply", w.draft().Absences, w.statusLine())
	}
}

func TestTheReviewWarnsOfAServicesHoursInAClosedBuilding(t *testing.T) {
	for hours, want := range map[calendar.Span]bool{between(16, 19): true, between(12, 17): true, between(8, 16): false, between(9, 11): false, {}: false} {
		p := threeBuildings()
		p.Services[0].Hours = calendar.Week{time.Monday: between(10, 12), time.Tuesday: between(10, 12)}
		w := newManager(t, p)
		w.open("services")
		w.press(moreID)
		w.write("services[0].hours.tue", calendartext.FormatHours(hours))
		w.press(changesID)
		if w.hasBlock("difference 0") != want {
			t.Errorf("%s: got a warning: %t, want %t", hours, !want, want)
		}
	}
}

func TestAnOlderRangeOpensNoWeekdayThatIsClosedLater(t *testing.T) {
	w := newManager(t, threeBuildings())
	w.enterHours("10.01", "9-12")
	w.enterHours("14.01", "11-12")
	w.enterHours("18-29.01", "7-13")
	w.apply()
	w.open(forms.WeekPart)
	w.write("office.hours.fri", "") // only to type it anew
	w.write("office.hours.fri", "8-15")
	w.write("office.hours.thu", "")
	w.open("sites")
	w.row("sites[1]")
	w.press("sites[1].own_hours")
	w.write("sites[1].hours.tue", "")
	w.apply()
	w.wantHours(10, "9–12 9–12 closed")
	w.wantHours(14, "11–12 11–12 10–14")
	w.wantHours(19, "7–13 closed 10–14")
	w.wantHours(21, "closed closed 10–14")
	w.wantHours(29, "7–13 7–13 10–14")
	if got := w.m.draft.Previous().On(january(21)).Site("wing").Hours; got != between(7, 13) {
		t.Errorf("undoing would give %s, want the range's hours", got)
	}
}
