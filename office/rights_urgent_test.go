package office_test

import (
	"testing"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/signage"
)

// urgentOutage returns an edition that is meant for the web and for the screens of the office itself.
func (r *roadworks) urgentOutage(phase signage.Phase, title, pictures string) signage.SaveItem {
	c := r.edition(phase, title, pictures)
	c.Edition.Urgent = true
	c.Edition.Audience = signage.Audience{Units: []plan.UnitID{"", "roads"}, Web: []plan.UnitID{"roads"}}
	return c
}

// firstPageTitle returns the title that the first pages may list, or "".
func (r *roadworks) firstPageTitle() string {
	items, _ := r.Signage.OnWeb("roads", signage.Query{At: r.Queue.Now, Zone: time.UTC})
	if len(items) == 0 || items[0].FirstPageSince == 0 {
		return ""
	}
	return items[0].Content.Title.PL
}

func TestTheFirstPageListsOnlyOutageTitlesThatTheOfficeApproved(t *testing.T) {
	r := newRoadworks(t)
	r.Signage.WebUnits = []plan.UnitID{"roads"}
	editorOfAll := plan.Grant{Role: plan.Editor}
	officeApprover := plan.Grant{Role: plan.Approver, Units: []plan.UnitID{""}}
	forOffice := signage.ListOf[plan.UnitID]("")
	step := func(what string, by plan.Grant, c office.Command, want string) {
		t.Helper()
		if !r.accepts(by, c) {
			t.Fatalf("%s: the command is refused", what)
		}
		if got := r.firstPageTitle(); got != want {
			t.Fatalf("%s: the first page has %q, want %q", what, got, want)
		}
	}

	step("the unit publishes by its grant", roadsEditor, r.urgentOutage(signage.Published, "May", ""), "")
	step("the office publishes for the unit", editorOfAll, r.urgentOutage(signage.Published, "May", ""), "May")
	step("the unit saves a draft", roadsEditor, r.urgentOutage(signage.Draft, "June", ""), "May")

	correction := r.urgentOutage(signage.Published, "May", "")
	correction.Edition.Content.Streets = "Polna"
	step("the unit corrects the streets", roadsEditor, correction, "May")

	translation := r.urgentOutage(signage.Published, "May", "")
	translation.Edition.Content.Title.EN = "No water"
	step("the unit translates the title", roadsEditor, translation, "")
	step("the unit undoes that", roadsEditor, signage.UndoItem{Ref: r.ref()}, "May")
	step("the unit changes the title", roadsEditor, r.urgentOutage(signage.Published, "June", ""), "")

	step("the words go before a picture", roadsEditor, r.urgentOutage(signage.Submitted, "July", "a"), "")
	step("the office approves", officeApprover, signage.ApproveItem{Ref: r.ref(), For: forOffice}, "July")
	step("the office takes it down", officeApprover, signage.WithdrawItem{Ref: r.ref(), For: forOffice}, "")
	step("the unit publishes it again", roadsEditor, r.urgentOutage(signage.Published, "July", ""), "")

	step("the unit withdraws it", roadsEditor, signage.WithdrawItem{Ref: r.ref()}, "")
	step("the unit brings it back", roadsEditor, signage.ApproveItem{Ref: r.ref()}, "")
	step("the unit withdraws it again", roadsEditor, signage.WithdrawItem{Ref: r.ref()}, "")
	step("the office brings it back", editorOfAll, signage.ApproveItem{Ref: r.ref()}, "July")
}
