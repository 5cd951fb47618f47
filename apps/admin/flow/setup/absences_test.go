package setup

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/exceptions"
	"okienko/office/plan"
	"okienko/office/queue"
)

// atAbsences sits before an office without appointments, whose first two desks alone serve passports.
func atAbsences(t *testing.T, level int) *manager {
	p := town()
	for i := range p.Desks {
		d := &p.Desks[i]
		d.Services = slices.DeleteFunc(slices.Clone(d.Services), func(id plan.ServiceID) bool { return id == "passport" })
		if i < 2 {
			d.Services = []plan.ServiceID{"passport"}
		}
	}
	w := sit(t, p)
	w.office.Machines.Level = level
	w.hear()
	return w
}

func (w *manager) addAbsence(desk int, days string) {
	w.enter(exceptions.Away, days)
	w.pick(awayDeskID, string(w.m.draft.Desks[desk].ID))
}

func (w *manager) wantClosing(want string) {
	w.t.Helper()
	if got := w.reads(closesID); !strings.Contains(got, want) {
		w.t.Fatalf("got the note %q, want %q", got, want)
	}
}

func TestAnAbsenceThatHasBegunSaysWhatItClosesAndCanEndEarly(t *testing.T) {
	w := atAbsences(t, queue.QuietLevel)
	w.addAbsence(0, "16-27.11")
	w.wantClosing("closes no service")
	w.addAbsence(1, "20.11-4.12")
	const want = "Closed 23.11.2026–27.11.2026, unless somebody stands in: Pas"
	w.wantClosing(want)
	w.press(changesID)
	w.wantText(resultID, "Paszport – closed unless somebody stands in: Monday, 23.11.2026")
	before := w.office.Queue.Plan
	w.apply()
	p := &w.office.Queue.Plan
	if !queue.AbsentOn(p, "passport", w.m.today()) {
		t.Fatalf("got the absences %+v, want both desks absent today", p.Absences)
	}
	if before.Absences, before.Revision = p.Absences, p.Revision; !reflect.DeepEqual(before, *p) {
		t.Errorf("got the plan %+v, want no other change, which could need another right", *p)
	}
	w.reopen(w.m.today(), 1)
	w.write(daysID, "20-22.11")
	w.wantClosing("is over")
	if w.apply(); queue.AbsentOn(p, "passport", w.m.today()) {
		t.Errorf("got the absences %+v, want a desk back", p.Absences)
	}
}

func TestAnAbsencePromisesNoClosingBeforeTheUpgrade(t *testing.T) {
	w := atAbsences(t, queue.QuietLevel-1)
	w.addAbsence(0, "24.11")
	w.addAbsence(1, "24.11")
	w.wantClosing("upgraded")
}

func TestAnOpenWindowDoesNotBringErasedAbsencesBack(t *testing.T) {
	p, longAgo := threeBuildings(), january(1).AddDays(-390)
	p.Absences = []plan.Absence{{Desk: p.Desks[0].ID, From: longAgo, To: longAgo}}
	w := sit(t, p)
	w.office.Queue.Plan.Absences = nil
	if w.hear(); len(w.m.draft.Absences) > 0 || w.m.hasChanges() || w.line() != "" {
		t.Errorf("got the absences %v and the line %q, want none, and nothing to apply", w.m.draft.Absences, w.line())
	}
}
