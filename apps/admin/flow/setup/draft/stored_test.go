package draft

import (
	"testing"

	"okienko/office/officetest"
	"okienko/office/plan"
)

func TestAnOlderDraftSaysThatItHasLostTheRemovalOfAnAbsence(t *testing.T) {
	for desk, want := range map[plan.DeskID]bool{"d1": true, "removed": false} {
		d := Stored{Base: officetest.Plan(), Plan: officetest.Plan()}
		d.Base.Absences = []plan.Absence{{Desk: desk}}
		if got := d.withoutAbsences().LacksAbsences; got != want {
			t.Errorf("desk %s: got a warning: %t, want %t", desk, got, want)
		}
	}
}
