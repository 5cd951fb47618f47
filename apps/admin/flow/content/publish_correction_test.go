package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

// withInvitation returns an editor's window. Her unit's invitation is on all screens.
func withInvitation(t *testing.T) *contenttest.Window {
	w := contenttest.Open(t, true)
	invitation := invitationOf("gok")
	invitation.Phase = signage.Published
	w.ApplyCommand(invitation)
	w.SignIn(contenttest.Editor)
	return w
}

func retitle(w *contenttest.Window, button string) {
	w.Edit("a")
	w.Type("title", "Finał")
	w.Press(button)
}

func TestItsUnitSaysWhetherAnEarlierVersionMayStay(t *testing.T) {
	for way, correct := range map[string]func(*contenttest.Window){
		"published": func(w *contenttest.Window) { retitle(w, "publish_here") },
		"approved": func(w *contenttest.Window) {
			w.SignIn(contenttest.Author)
			retitle(w, "submit")
			w.SignIn(contenttest.Approver)
			w.Press("frame_awaited", "approve_here")
		},
	} {
		for answer, stays := range map[string]bool{"retract": false, "keep_earlier": true} {
			t.Run(way+"/"+answer, func(t *testing.T) {
				w := withInvitation(t)
				correct(w)
				w.WantText("czy poprzednia wersja może tam zostać?")
				equal(t, "before the answer", w.ShownTitle("foyer"), "Turniej")
				w.Press(answer)
				equal(t, "her screen", w.ShownTitle("foyer"), "Finał")
				equal(t, "the other unit shows the old and the new", []bool{w.ShownTitle("pool") == "Turniej", w.ShownTitle("pool") == "Finał"}, []bool{stays, false})
				equal(t, "still asked", w.HasControl(answer), false)
			})
		}
	}
}

func TestNobodyIsAskedAboutAnEarlierVersionInVain(t *testing.T) {
	for name, act := range map[string]func(*contenttest.Window){
		"the same words": func(w *contenttest.Window) { w.Edit("a"); w.Press("publish_here") },
		"answered before": func(w *contenttest.Window) {
			retitle(w, "publish_here")
			w.Press("keep_earlier")
			w.Edit("a")
			w.Press("publish_here")
		},
		"not shown elsewhere":  func(w *contenttest.Window) { w.Press("withdraw"); retitle(w, "publish_here") },
		"only submitted":       func(w *contenttest.Window) { w.SignIn(contenttest.Author); retitle(w, "submit") },
		"published everywhere": func(w *contenttest.Window) { w.SignIn("zofia"); retitle(w, "publish") },
	} {
		t.Run(name, func(t *testing.T) {
			w := withInvitation(t)
			act(w)
			equal(t, "asked, and back at the list", []bool{w.HasControl("retract"), w.HasControl("new")}, []bool{false, true})
		})
	}
}

func TestTheQuestionEndsWhenSomebodyChangesTheItem(t *testing.T) {
	w := withInvitation(t)
	retitle(w, "publish_here")
	w.ApplyCommand(signage.DeleteItem{Ref: w.Item("Turniej").Ref()})
	equal(t, "still asked", w.HasControl("retract"), false)
	w.WantText("Finał")
}
