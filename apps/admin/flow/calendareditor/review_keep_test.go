package calendareditor

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/displaced"
	"okienko/office/calendar"
	"okienko/office/plan"
)

const closeTaxes = "days=1.12; kind=Closed; who=Podatki; changes"

func TestTheReviewAsksWhetherAppointmentsStand(t *testing.T) {
	for answer, isWithdrawn := range map[string]bool{"they stand": false, "we withdraw them": true} {
		w := newManager(t, town())
		w.book(1)
		w.do(closeTaxes + "; apply")
		w.wantText("First choose whether the appointments stand.")
		if len(w.entries()) != 0 {
			t.Fatal("the closure was applied without an answer")
		}

		w.do("keep=" + answer)
		if warns := strings.Contains(w.text(), "This calls off"); warns != isWithdrawn {
			t.Errorf("%s: got the review\n%s", answer, w.text())
		}
		w.do("apply")
		if got := w.office.Bookings.Bookings[0].Withdrawn; got != isWithdrawn || len(w.entries()) != 1 {
			t.Errorf("%s: got withdrawn: %t and the entries %+v", answer, got, w.entries())
		}
	}
}

func TestTheFormCallsOffOnlyWhatCannotBeKept(t *testing.T) {
	for entry, canKeep := range map[string]bool{"days=1.12; kind=Closed; who=Podatki": true, "days=1.12; kind=Closed": false} {
		w := newManager(t, town())
		w.book(1)
		w.do(entry)
		asksNext := strings.Contains(w.text(), "you decide whether it stands")
		callsOff := strings.Contains(w.text(), "This calls off")
		if asksNext != canKeep || callsOff == canKeep {
			t.Errorf("%s: got the form\n%s", entry, w.text())
		}
	}
}

func TestTheReviewAsksNothingIfNothingCanBeKept(t *testing.T) {
	w := newManager(t, town())
	w.book(1)
	w.do("days=1.12; kind=Closed; changes")

	w.wantText("This calls off one appointment.")
	if w.has(displaced.KeepID) {
		t.Errorf("got the review\n%s\nwant no question", w.text())
	}
}

func TestTheReviewNamesTheServicesOfAnAbsentStandIn(t *testing.T) {
	day := calendar.Between(december(1), december(1))
	leave := plan.CalendarEntry{ID: "leave", What: plan.Away, When: day, Who: plan.Subjects{Desks: []plan.DeskID{"d3"}}, StandIns: []plan.DeskID{"d4"}}
	for during, id := range map[calendar.Span]string{{}: "closes", between(10, 12): "closes_partly"} {
		w := newManager(t, town(func(p *plan.Plan) { p.Calendar = []plan.CalendarEntry{leave} }))
		w.m.openEntry(plan.CalendarEntry{What: plan.Away, When: day, During: during, Who: plan.Subjects{Desks: []plan.DeskID{"d4"}}})
		w.do("changes")

		got := english(w.block(id).Text)
		for _, service := range []plan.ServiceID{"tax", "pay"} {
			if name := w.m.wording().allNames([]plan.ServiceID{service}); !strings.Contains(got, name) {
				t.Errorf("%v: got %q, want %q in it", during, got, name)
			}
		}
	}
}

func TestTheReviewNamesAServiceThatShorterHoursMiss(t *testing.T) {
	for closes, want := range map[calendar.TimeOfDay]bool{12: true, 15: false} {
		w := newManager(t, town(func(p *plan.Plan) { p.Services[0].Hours[december(1).Weekday()] = between(13, 16) }))
		e := plan.CalendarEntry{ID: "e", What: plan.OtherHours, Who: plan.Subjects{Office: true}, When: calendar.Between(december(1), december(1)), Hours: between(8, closes)}
		w.m.review(change{to: e, isUndo: true})
		if w.has("closes") != want {
			t.Errorf("until %d: got the review\n%s", closes, w.text())
		}
	}
}
