package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/flow/section"
	"okienko/office/plan"
	"okienko/office/signage"
)

// withCorrectedLetter returns a window in which a long letter was published and then shortened.
func withCorrectedLetter(t *testing.T) *window {
	w := withRealPages(t, contenttest.Editor)
	publish(w, "Plan", "text", longLetter)
	w.Edit("Plan")
	w.Type("text", "Uwagi może wnieść każdy.")
	w.Press("publish")
	return w
}

func TestAnUndoShowsWhatItWouldPublish(t *testing.T) {
	for _, button := range []string{"undo", "revert"} {
		w := withCorrectedLetter(t)
		w.Press(button)
		equal(t, "she sees the last page", strings.Contains(textOfPages(w), "cukrzyca"), true)
		w.Press("back")
		equal(t, "published before she agrees", w.Item("Plan").Live.Content.Text.PL, "Uwagi może wnieść każdy.")

		w.Press("revert", "undo_publish")
		equal(t, "published", strings.Contains(w.Item("Plan").Live.Content.Text.PL, "cukrzyca"), true)
		w.WantText("Cofnięto ostatnią zmianę")
	}
}

func TestAnUndoThatPublishesNothingAsksNothing(t *testing.T) {
	for name, change := range map[string]func(*window){
		"a first publication": func(*window) {},
		"a draft": func(w *window) {
			w.Edit("Koncert")
			w.Type("text", "Wstęp wolny.")
			w.Press("save")
		},
		"a later end": func(w *window) {
			w.Edit("Koncert")
			w.Type("until", "30.06")
			w.Press("publish")
		},
		"showing it again":  func(w *window) { w.Press("withdraw", "hang_again") },
		"deleting it later": func(w *window) { w.Press("withdraw", "delete") },
	} {
		w := as(t, contenttest.Editor)
		publish(w, "Koncert")
		change(w)
		revision := w.Item("Koncert").Revision
		w.Press("undo")
		equal(t, "the revision after undoing "+name, w.Item("Koncert").Revision, revision+1)
	}
}

func TestAnUndoShowsTheEditionOfEachUnit(t *testing.T) {
	w := as(t, "zofia")
	edition := signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Stary"}},
		Audience: signage.Audience{Everywhere: true},
	}
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "a"}, Unit: "gok", Phase: signage.Published, Edition: edition})
	edition.Content.Title.PL = "Nowy"
	w.ApplyCommand(signage.SaveItem{Ref: w.Item("Stary").Ref(), Phase: signage.Submitted, Edition: edition, For: signage.ListOf[plan.UnitID]("gok")})
	w.ApplyCommand(signage.WithdrawItem{Ref: w.Item("Nowy").Ref()})

	w.Press(string(section.Content))
	w.Pick("items", "a")
	w.Press("revert")
	equal(t, "the first", enlargedPage(w).Content.Title.PL, "Nowy")
	w.Press("next_edition")
	equal(t, "the second", enlargedPage(w).Content.Title.PL, "Stary")
	w.Press("undo_publish")
	equal(t, "on the screens", []string{w.ShownTitle("foyer"), w.ShownTitle("pool")}, []string{"Nowy", "Stary"})
}

func TestTheQuestionAboutAnUndoEndsWhenTheItemChanges(t *testing.T) {
	w := withCorrectedLetter(t)
	w.Press("revert")
	equal(t, "asked", w.HasControl("undo_publish"), true)
	w.ApplyCommand(signage.WithdrawItem{Ref: w.Item("Plan").Ref()})
	equal(t, "still asked", w.HasControl("undo_publish"), false)
	equal(t, "back on the list", w.HasControl("items"), true)
}
