package content_test

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/signage"
)

const week = 7 * 24 * time.Hour

// publishForEver publishes a notice without an end.
func publishForEver(w *window, id signage.ItemID, title string) {
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: id}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}},
		Audience: signage.Audience{Units: []plan.UnitID{"gok"}},
		ForEver:  true,
	}})
}

// correctFees publishes a notice without an end, and opens it as somebody to begin on 30 November.
func correctFees(t *testing.T, who plan.PersonID) *window {
	w := as(t, who)
	publishForEver(w, "fees", "Bilet 10 zł")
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
	w.WantText("Od 30 listopada mieszkańcy widzieliby dwie wersje naraz")
	w.WantText("zdejmij nowszą, „Bilet 12 zł”")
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
	w.WantText("poprzedniej, „Bilet 10 zł”")
}

func TestRestoringACorrectionWhoseOriginalStillEndsDoublesNothing(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish", "delete", "undo")
	w.WantText("znów zobaczą tę wersję")
}

func TestMovingAPlannedCorrectionAsksAboutItsOriginal(t *testing.T) {
	for _, c := range []struct{ from, effect, keep string }{
		{"4.12", "zostaje do 29 listopada. Aby to zmienić, edytuj ją. Inaczej na ekranach będzie przerwa", "handover_no"},
		{"26.11", "Od 26 listopada mieszkańcy widzieliby dwie wersje", "doubling_no"},
	} {
		w := correctFees(t, contenttest.Editor)
		w.Type("title", "Bilet 12 zł")
		w.Press("publish", "edit")
		w.Type("from", c.from)
		w.Press("publish")
		w.WantText("„Bilet 10 zł”")
		w.WantText(c.effect)
		w.Press(c.keep)
		equal(t, "the editor is open", w.HasControl("publish"), false)

		// The answer holds for later corrections of the text.
		w.Press("edit")
		w.Type("title", "Bilet 13 zł")
		w.Press("publish")
		equal(t, "the second correction", w.Item("Bilet 13 zł").Phase, signage.Published)
	}
}

func TestCorrectionsOfOneDayAreNotConfused(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish")
	publishForEver(w, "hire", "Sala 50 zł")
	w.Edit("Sala")
	w.Type("from", "30.11", "title", "Sala 60 zł")
	w.Press("publish", "withdraw")
	w.WantText("„Sala 50 zł”, zostaje do 29 listopada")
	equal(t, "the copy can return with one button", w.HasControl("hang_again"), true)

	w.Pick("items", "Sala 50 zł")
	w.Press("revert")
	equal(t, "the original stays for ever without a question", w.Item("Sala 50 zł").Live.ForEver, true)

	w.Pick("items", string(w.Item("Sala 60 zł").ID))
	equal(t, "the copy can return with one button beside its original", w.HasControl("hang_again"), false)
	w.Press("revert")
	w.WantText("poprzedniej, „Sala 50 zł”")
}

func TestEditingAnUndoneCorrectionAsksAboutItsOriginal(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish", "undo")
	w.Pick("items", string(w.Item("Bilet 12 zł").ID))
	w.Press("edit", "publish")
	w.WantText("Ustaw koniec poprzedniej, „Bilet 10 zł”, na 29 listopada")
	equal(t, "the copy before the answer", w.Item("Bilet 12 zł").Phase, signage.Deleted)
}

func TestExtendingAnOriginalAsksAboutItsCorrection(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("title", "Bilet 12 zł")
	w.Press("publish")
	w.Edit("Bilet 10")
	w.Type("until", "15.12")
	w.Press("publish")
	w.WantText("Przesuń początek nowszej, „Bilet 12 zł”, na 16 grudnia")

	// Following the advice needs no further answer.
	w.Press("doubling_no")
	w.Edit("Bilet 12")
	w.Type("from", "16.12")
	w.Press("publish")
	equal(t, "the original's end", w.Item("Bilet 10 zł").Live.Schedule.Until, w.Item("Bilet 12 zł").Live.Schedule.From)
}

func TestRestoringACorrectionThatHasBegunAsksToTakeItsOriginalDown(t *testing.T) {
	w := correctFees(t, contenttest.Editor)
	w.Type("from", "24.11", "title", "Bilet 12 zł")
	w.Press("publish", "undo")
	w.Advance(48 * time.Hour)
	w.SignIn(contenttest.Editor)
	w.Pick("items", string(w.Item("Bilet 12 zł").ID))
	w.Press("revert")
	w.WantText("Mieszkańcy widzieliby dwie wersje naraz. Aby tego uniknąć, zdejmij poprzednią, „Bilet 10 zł”")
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
