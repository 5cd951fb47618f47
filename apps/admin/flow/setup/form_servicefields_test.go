package setup

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

func (w *manager) wantInReview(texts ...string) {
	w.t.Helper()
	rows, notes := w.reviewed()
	for _, want := range texts {
		if got := strings.Join(append(rows, notes...), "\n"); !strings.Contains(got, want) {
			w.t.Fatalf("got the review\n%s\nwant %q in it", got, want)
		}
	}
}

func bookableTown() plan.Plan {
	p := town()
	p.StatusAddress = plan.PageToCome
	p.Appointments = []plan.Offer{
		{ID: "own", Services: []plan.ServiceID{"id-card"}, Minutes: 30, WhenOpen: true},
		{ID: "shared", Services: []plan.ServiceID{"id-card", "passport"}, Minutes: 15, WhenOpen: true},
	}
	return p
}

func TestTheUsualFieldsReachTheOffice(t *testing.T) {
	w := newManager(t, bookableTown())
	w.open("departments")
	w.press("departments[0].own_hours")
	for id, text := range map[string]string{
		"departments[0].hours.mon": "9-17", "rules.priority.pl": "Karta Dużej Rodziny.", "rules.tickets_before": "15", "appointments[0].notice_days": "1", "appointments[1].notice_days": "0",
	} {
		w.update(section.Open{NavItem: section.Services, Item: pathItem + id})
		w.write(id, text)
	}
	w.wantInReview("Who has priority | Karta", "give tickets | 15", "booking online | 1")
	w.wantText(resultID, "9:00–16:00 instead of 8:00–16:00")
	w.wantText("difference 0", "the building is open")
	w.wantText("difference 0", "“Other hours” in the calendar")
	w.apply()
	p := &w.office.Queue.Plan
	if p.UsualWeek("passport")[time.Monday].From != 9*60 || p.Priority.PL == "" || p.Rules.TicketsBefore != 15 || p.Appointments[0].NoticeDays != 1 {
		t.Errorf("got %+v, want what was typed", p)
	}
}

func TestAServiceTakesTicketsAppointmentsOrBoth(t *testing.T) {
	w := newManager(t, bookableTown())
	for _, want := range []plan.Access{plan.AppointmentsOnly, plan.BothWays, plan.TicketsOnly} {
		w.open("services/tax")
		w.pick("services[2].access", string(want))
		if want == plan.AppointmentsOnly { // the note outlasts the next edit
			w.write("services[2].minutes", "7")
		}
		if _, told := w.page().Block("new_times"); told != (want == plan.AppointmentsOnly) {
			t.Errorf("%s: got a note of new times: %t, want one only at first", want, told)
		}
		w.apply()
		day := w.office.Queue.Plan.On(w.m.office.Today())
		if tickets, times := day.Service("tax").Tickets, day.Appointments("tax"); tickets.Valid() == (want == plan.AppointmentsOnly) || times.Valid() == (want == plan.TicketsOnly) {
			t.Errorf("got tickets %s and appointments %s, want %s", tickets, times, want)
		}
	}
}

func TestAChoiceThatIsTakenBackLeavesNoChange(t *testing.T) {
	w := newManager(t, bookableTown())
	w.open("services")
	w.pick("services[0].access", "tickets")
	w.pick("services[0].department", "tax")
	if w.draft().Services[0].Series != "B" {
		t.Errorf("got the letter %s, want that of the new department", w.draft().Services[0].Series)
	}
	w.pick("services[0].department", "civil")
	w.pick("services[0].access", "both")
	if w.m.HasChanges() {
		t.Errorf("got %+v, want no change", changes.Between(w.base(), w.draft(), live.Activity{}, "en"))
	}
}

func TestABookableServiceWithoutATileIsAskedAbout(t *testing.T) {
	p := bookableTown()
	p.Menu = []plan.MenuItem{{Service: "pay"}}
	w := newManager(t, p)
	for i, want := range map[int]bool{0: true, 2: false} {
		w.open("services/" + string(p.Services[i].ID))
		w.press("by_appointment")
		if got, where := w.draft().Services[i].ByAppointment, w.selected(forms.ItemPath("services", i)+".offered"); got != want || (where != "") != want {
			t.Errorf("service %d: got by appointment %t and the tile %q, want both: %t", i, got, where, want)
		}
	}
	w.edit(func(p *plan.Plan) { p.Appointments = nil })
	w.wantInReview("no times to book")
}

func TestLatenessIsFoundBesideTheOffers(t *testing.T) {
	for _, p := range []plan.Plan{town(), bookableTown()} {
		w := newManager(t, p)
		w.m.lang = "pl"
		hits := slices.DeleteFunc(w.m.Hits(), func(h section.Hit) bool { return !strings.Contains(h.Keywords, "spóźnienie") })
		if len(hits) != 1 || hits[0].NavItem != section.Services {
			t.Fatalf("got %+v, want one hit under Services", hits)
		}
		w.update(hits[0].Open)
		w.block("rules.late_minutes")
	}
}

func TestTheLastTicketIsFoundAmongTheRules(t *testing.T) {
	w := newManager(t, town())
	hits := slices.DeleteFunc(w.m.Hits(), func(h section.Hit) bool { return !strings.Contains(h.Keywords, "last ticket") })
	if len(hits) != 1 {
		t.Fatalf("got %+v, want one hit", hits)
	}

	w.update(hits[0].Open)
	w.block("rules.tickets_end_before")
}

func TestOnlyABookableServiceNamesAPeriodWithoutNewBookings(t *testing.T) {
	p := bookableTown()
	p.Appointments = p.Appointments[:1]
	p.Calendar = []plan.CalendarEntry{{ID: "full", What: plan.NoNewBookings, Who: plan.Subjects{Office: true}, When: inWeeks(1)}}
	w := newManager(t, p)

	for item, want := range map[string]bool{"services/id-card": true, "services/passport": false} {
		w.open(item)
		if _, named := w.page().Block("override full"); named != want {
			t.Errorf("%s: got the entry named: %t, want %t", item, named, want)
		}
	}
}

func TestAFormNamesTheEntriesThatOverrideIt(t *testing.T) {
	p, civil := town(), plan.Subjects{Departments: []plan.DepartmentID{"civil"}}
	p.Calendar = []plan.CalendarEntry{
		{ID: "room", What: plan.OtherRoom, Who: civil, Room: "21", When: inWeeks(1)},
		{ID: "ended", What: plan.OtherRoom, Who: civil, Room: "22", When: inWeeks(-1)},
		{ID: "off", What: plan.Closed, Who: civil, When: inWeeks(2)},
		{ID: "week", What: plan.OtherHours, Who: plan.Subjects{Office: true}, Closes: 12 * 60, When: inWeeks(3)},
	}
	w := newManager(t, p)
	for item, want := range map[string]string{"departments": "room", "desks": "room", "departments/tax": "", "services": "", "week": "week"} {
		w.open(item)
		for _, e := range p.Calendar {
			if _, named := w.page().Block("override " + string(e.ID)); named != (string(e.ID) == want) {
				t.Errorf("%s: got %s named: %t, want only %q", item, e.ID, named, want)
			}
		}
	}
	w.open("departments")
	w.press("dated_room")
	if want := []Intent{section.OpenCalendarEntry{Entry: plan.CalendarEntry{What: plan.OtherRoom, Who: civil}}}; !reflect.DeepEqual(w.sent, want) {
		t.Errorf("got %+v, want %+v", w.sent, want)
	}
}

func TestAServicesFormEndsWithItsEntries(t *testing.T) {
	p := town()
	e := plan.CalendarEntry{ID: "short", What: plan.OtherHours, Who: plan.Subjects{Services: []plan.ServiceID{"passport"}}, Closes: 12 * 60, When: inWeeks(1)}
	p.Calendar = []plan.CalendarEntry{e}
	w := newManager(t, p)
	w.open("services/passport")
	form := w.page().Right
	at := slices.IndexFunc(form, func(b page.Block) bool { return b.ID == "override short" })
	if at < 0 || slices.ContainsFunc(form[at:], page.Block.IsLabelledInput) {
		t.Errorf("got the entry as block %d, want it after all fields", at)
	}
	w.press("entry short")
	if len(w.sent) != 1 || w.sent[0].(section.OpenCalendarEntry).Entry.ID != e.ID {
		t.Errorf("got %+v, want the entry opened", w.sent)
	}
}

func TestAServicesFormLeadsToItsSeason(t *testing.T) {
	w := newManager(t, town())
	w.open("services/passport")
	w.press("dated_season")
	season := plan.CalendarEntry{What: plan.OfferedOnly, Who: plan.Subjects{Services: []plan.ServiceID{"passport"}}}
	if want := []Intent{section.OpenCalendarEntry{Entry: season}}; !reflect.DeepEqual(w.sent, want) {
		t.Errorf("got %+v, want %+v", w.sent, want)
	}
}

// inWeeks returns a Monday.
func inWeeks(n int) calendar.Period {
	day := calendar.DateOf(morning.Time(), warsaw).AddDays(7 * n)
	return calendar.Between(day, day)
}
