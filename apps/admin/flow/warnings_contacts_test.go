package flow

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/plan"
)

// withOneHolder is an office of the previous release in which only the manager's computer holds keys.
func withOneHolder(t *testing.T) *smallOffice {
	o := byTheHandbook(t)
	clerks := &o.s.Machines.Machines[1]
	clerks.Role, clerks.Keeps, clerks.StaysOn = machines.Desk, false, false
	o.report()
	return o
}

func TestNoLesserWarningHidesTheLossOfContacts(t *testing.T) {
	const loss = "Only “Manager” holds residents’ surnames and telephones."
	o := withOneHolder(t)
	if o.isListed("one_holder") {
		t.Error("an office that takes no contacts is warned of losing them")
	}
	o.accepts("one_manager")
	o.s.Queue.Plan.Appointments = []plan.Offer{{ID: "all"}}
	o.useKey()
	if !strings.HasPrefix(o.status(), loss) {
		t.Errorf("beside a notice and an accepted risk: got the status %q, want %q", o.status(), loss)
	}
	o.accepts("one_holder")
	if strings.HasPrefix(o.status(), loss) || len(o.s.Machines.Acknowledged) != 2 {
		t.Errorf("got the status %q and %+v, want both risks accepted", o.status(), o.s.Machines.Acknowledged)
	}
}

func TestASecondCopyIsProposedBeforeTheFirstContact(t *testing.T) {
	for name, turn := range map[string]func(*smallOffice){
		"the diary": func(o *smallOffice) { o.press(string(section.Appointments)) },
		"the review of the first offer": func(o *smallOffice) {
			o.press(string(section.Services))
			o.press("part appointments")
			o.press("add appointments")
			o.press("changes")
		},
	} {
		safe := byTheHandbook(t)
		turn(safe)
		if _, proposes := safe.m.Page().Block("second_copy"); proposes {
			t.Errorf("%s proposes a copy to an office that has two", name)
		}
		o := withOneHolder(t)
		turn(o)
		note, proposes := o.m.Page().Block("second_copy")
		if !proposes {
			t.Fatalf("%s: the page %s proposes nothing", name, o.m.Page().Name)
		}
		o.tell(page.Pressed{ID: note.Items[0].ID})
		if got := o.m.Page().Name; got != "second-copy-where" {
			t.Errorf("%s leads to %s, want the choice of a computer", name, got)
		}
	}
}
