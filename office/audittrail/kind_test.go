package audittrail_test

import (
	"testing"

	"okienko/office/audittrail"
	"okienko/office/queue"
)

func TestKinds(t *testing.T) {
	for about, want := range map[string]audittrail.Kind{
		"ticket/A012": audittrail.OfTickets, "desk/d1": audittrail.OfDesks, "desk/d1/break": audittrail.OfDesks, "help/3": audittrail.OfDesks,
		"person/anna/pin": audittrail.OfPINs, "person/anna/sign_in": audittrail.OfSignIns, "plan": audittrail.OfPlan, "plan/rules/order": audittrail.OfPlan,
		"day": audittrail.OfDays, "service/tax/stopped": audittrail.OfDays, "machine/pc1/name": audittrail.OfComputers, "office/authority": audittrail.OfComputers,
		"trace": audittrail.OfLooks, "export/figures": audittrail.OfLooks, "something new": audittrail.OfComputers,
	} {
		if got := audittrail.KindOf(queue.Traced{About: about}); got != want {
			t.Errorf("%s is of the kind %s, not %s", about, got, want)
		}
	}
}

func TestAnErasureIsAChangeButABookingIsDailyWork(t *testing.T) {
	for what, want := range map[string]bool{"erase_personal_data": true, "book_by_staff": false} {
		if got := audittrail.IsChange(queue.Traced{What: what, About: "booking/1f"}); got != want {
			t.Errorf("%s: got %t, want %t", what, got, want)
		}
	}
}
