package content_test

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/signage"
)

const week = 7 * 24 * time.Hour

// correctFees publishes a notice without an end, and opens it as somebody to begin on 30 November.
func correctFees(t *testing.T, who plan.PersonID) *window {
	w := as(t, who)
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "fees"}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Bilet 10 zł"}},
		Audience: signage.Audience{Units: []plan.UnitID{"gok"}},
		ForEver:  true,
	}})
	w.Edit("Bilet")
	w.Type("from", "30.11")
	return w
}

func TestALaterCorrectionTakesOverWhenItBegins(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.WantText("zostanie na ekranach do 29 listopada")
	w.Press("publish")
	w.WantText("Obecna wersja zostaje do 29 listopada")
	equal(t, "the editor is open", w.HasControl("publish"), false)
	equal(t, "today", w.ShownTitle("foyer"), "Bilet 10 zł")
	equal(t, "the original's end", w.Item("Bilet 10 zł").Live.Schedule.Until, w.Item("Bilet 12 zł").Live.Schedule.From)

	w.Advance(week)
	equal(t, "next week", w.ShownTitle("foyer"), "Bilet 12 zł")
}

func TestUndoTakesBackBothTheCopyAndTheOriginalsEnd(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish", "undo")
	equal(t, "the copy", w.Item("Bilet 12 zł").Phase, signage.Deleted)
	equal(t, "the original stays for ever", w.Item("Bilet 10 zł").Live.ForEver, true)
	equal(t, "half of it can be redone", w.HasControl("undo"), false)

	w.Press("edit", "publish")
	equal(t, "today", inFoyer(w), []string{"Bilet 10 zł"})
	w.Advance(week)
	equal(t, "next week", inFoyer(w), []string{"Bilet 12 zł"})
}

func TestUndoingOnlyTheOriginalsEndAsksAboutItsCorrection(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish")
	w.Pick("items", "Bilet 10 zł")
	w.Press("revert")
	w.WantText("dwie wersje naraz: tę oraz nowszą, „Bilet 12 zł”")
	equal(t, "the original stays for ever before the answer", w.Item("Bilet 10 zł").Live.ForEver, false)

	w.Press("undo_publish")
	equal(t, "the original stays for ever", w.Item("Bilet 10 zł").Live.ForEver, true)
	w.Press("undo")
	equal(t, "its end returns without a question", w.Item("Bilet 10 zł").Live.ForEver, false)
}

func TestRestoringAnUndoneCorrectionAsksAboutItsOriginal(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish", "undo")
	w.Pick("items", string(w.Item("Bilet 12 zł").ID))
	w.Press("revert")
	w.WantText("dwie wersje naraz: tę oraz poprzednią, „Bilet 10 zł”")
}

func TestRestoringACorrectionWhoseOriginalStillEndsDoublesNothing(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish", "delete", "undo")
	w.WantText("znów zobaczą tę wersję")
}

func TestMovingAPlannedCorrectionAsksAboutItsOriginal(t *testing.T) {
	for from, effect := range map[string]string{"4.12": "dopiero 4 grudnia", "26.11": "obie wersje"} {
		w := correctFees(t, contenttest.Editor)
		w.Type("title", "Bilet 12 zł")
		w.Press("publish", "edit")
		w.Type("from", from)
		w.Press("publish")
		w.WantText("„Bilet 10 zł”, zostaje do 29 listopada")
		w.WantText(effect)
		w.Press("handover_no")
		equal(t, "the editor is open", w.HasControl("publish"), false)
	}
}

func TestTakingDownAPlannedCorrectionSaysThatItsOriginalEnds(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish", "withdraw")
	w.WantText("„Bilet 10 zł”, zostaje do 29 listopada")
}

func TestAnAuthorsLaterCorrectionChangesNothingUntilItIsApproved(t *testing.T) {
	w := correctFees(t, contenttest.Author)
	w.Type("title", "Bilet 12 zł")
	w.Press("submit")
	w.WantText("też czeka na zatwierdzenie")
	equal(t, "the copy", w.Item("Bilet 12 zł").Phase, signage.Submitted)

	original := w.Item("Bilet 10 zł")
	equal(t, "the published end", original.Live.Schedule.Until, 0)
	equal(t, "the submitted end", original.Draft.Schedule.Until, w.Item("Bilet 12 zł").Draft.Schedule.From)
}

func TestAnItemThatIsOnlyPostponedLeavesTheScreens(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.WantText("od razu zniknie")
	w.Press("publish")
	equal(t, "items", len(w.State.Signage.Items), 1)
	equal(t, "today", w.ShownTitle("foyer"), "")
}

func TestALaterCorrectionOfACancelledItemStaysCancelled(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Press("discard")
	w.ApplyCommand(signage.CancelItems{Items: []signage.Cancellation{{Ref: w.Item("Bilet 10 zł").Ref()}}})
	w.Edit("Bilet")
	w.Type("from", "25.11", "title", "Bilet 12 zł")
	w.Press("publish")

	item := w.Item("Bilet 12 zł")
	equal(t, "cancelled", item.IsCancelled(item.Live), true)
}
