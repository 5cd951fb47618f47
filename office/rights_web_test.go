package office_test

import (
	"testing"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestOnlyWhoeverPublishesInAUnitPublishesOnItsWeb(t *testing.T) {
	r := newRoadworks(t)
	roads := []plan.UnitID{"roads"}
	author, approver := plan.Grant{Role: plan.Author, Units: roads}, plan.Grant{Role: plan.Approver, Units: roads}
	neighbour := plan.Grant{Role: plan.Editor, Units: []plan.UnitID{"sport", ""}, Outages: true}
	// only checks that neither of the others may send a command, and then sends it.
	only := func(by plan.Grant, c office.Command, wantOnWeb bool) {
		t.Helper()
		for _, other := range []plan.Grant{author, neighbour} {
			if r.accepts(other, c) {
				t.Fatalf("%+v may send %+v", other, c)
			}
		}
		if !r.accepts(by, c) {
			t.Fatalf("%+v may not send %+v", by, c)
		}
		item, _ := r.Signage.Item("works")
		if got := item.WebEdition() != nil; got != wantOnWeb {
			t.Fatalf("after %s: on the web %t, want %t", c.Kind(), got, wantOnWeb)
		}
	}
	only(approver, signage.SetWeb{Unit: "roads", On: true}, false)
	only(roadsEditor, r.edition(signage.Published, "stored", ""), false)
	only(approver, signage.AddToWeb{Items: []signage.Ref{r.ref()}}, true) // although it hangs in "sport" too
	only(approver, signage.UndoItem{Ref: r.ref()}, false)
	only(approver, signage.UndoItem{Ref: r.ref()}, true)

	if !r.accepts(author, signage.WithdrawItem{Ref: r.ref()}) {
		t.Fatal("its author may not withdraw it")
	}
	only(roadsEditor, signage.UndoItem{Ref: r.ref()}, true)
	only(approver, signage.DeleteItem{Ref: r.ref()}, false)
	for _, phase := range []signage.Phase{signage.Published, signage.Submitted} {
		save := r.edition(phase, "new", "")
		save.Edition.Audience = signage.Audience{Web: roads}
		only(roadsEditor, save, true)
	}
	only(approver, signage.SetWeb{Unit: "roads"}, false)
}

func TestUndoingADraftUnderConsentNeedsNoRightToPublish(t *testing.T) {
	r := newRoadworks(t)
	roads := []plan.UnitID{"roads"}
	author := plan.Grant{Role: plan.Author, Units: roads}
	step := func(by plan.Grant, c office.Command, wantOnWeb bool) {
		t.Helper()
		if !r.accepts(by, c) {
			t.Fatalf("%+v may not send %+v", by, c)
		}

		items, _ := r.Signage.OnWeb("roads", signage.Query{At: r.Queue.Now, Zone: time.UTC})
		if got := len(items) > 0; got != wantOnWeb {
			t.Fatalf("after %s: on the web %t, want %t", c.Kind(), got, wantOnWeb)
		}
	}

	step(roadsEditor, signage.SetWeb{Unit: "roads", On: true}, false)
	approved := r.edition(signage.Published, "approved", "")
	approved.Edition.Audience = signage.Audience{Web: roads}
	step(roadsEditor, approved, true)

	draft := r.edition(signage.Draft, "names a child", "")
	draft.Edition.Consent = signage.Consent{Record: "folder 4", Until: r.Queue.Now.Add(24 * time.Hour)}
	step(author, draft, false)

	step(author, signage.UndoItem{Ref: r.ref()}, true)
}
