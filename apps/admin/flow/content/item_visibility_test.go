package content_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// canFind reports whether the user finds some words in the list of all units, or with the search.
func canFind(w *window, words string) bool {
	w.Pick("unit", "Wszystkie")
	isListed := strings.Contains(w.Text(), words)

	w.Send(page.Pressed{ID: "frame_find"}, page.Typed{ID: page.SearchID, Text: words}, page.Picked{ID: page.SearchID})
	item, _ := w.Model.Page().Block("items")
	for _, row := range item.Rows {
		isListed = isListed || strings.Contains(row.Text.Literal, words)
	}
	return isListed
}

func TestWhoFindsAnotherUnitsItem(t *testing.T) {
	saved := func(phase signage.Phase) func(signage.Ref) signage.Command {
		return func(ref signage.Ref) signage.Command {
			edition := signage.Edition{
				Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Klienci i adresy"}},
				Audience: signage.Audience{Units: []plan.UnitID{"cs"}},
			}
			return signage.SaveItem{Ref: ref, Edition: edition, Phase: phase}
		}
	}
	for name, c := range map[string]struct {
		change  func(signage.Ref) signage.Command
		words   string
		isFound bool
	}{
		"published":                   {saved(signage.Published), "Klienci", true},
		"withdrawn":                   {func(ref signage.Ref) signage.Command { return signage.WithdrawItem{Ref: ref} }, "Klienci", false},
		"deleted":                     {func(ref signage.Ref) signage.Command { return signage.DeleteItem{Ref: ref} }, "Klienci", false},
		"published, beside its draft": {saved(signage.Draft), "Klienci", true},
		"that draft":                  {saved(signage.Draft), "i adresy", false},
		"submitted to somebody else":  {saved(signage.Submitted), "i adresy", false},
	} {
		for who, want := range map[plan.PersonID]bool{contenttest.Editor: c.isFound, "zofia": true} {
			w := as(t, who)
			hangIn(w, "cs", "Klienci", signage.Content{Kind: signage.Notice})
			find(w, "Klienci") // it is open while it changes
			w.ApplyCommand(c.change(w.Item("Klienci").Ref()))
			equal(t, name+", for "+string(who), canFind(w, c.words), want)
		}
	}
}

func TestAnApproverKeepsWhatSheReturnedOnlyWhileSheCanUndoThat(t *testing.T) {
	w := contenttest.Open(t, true)
	w.ApplyCommand(invitationOf("cs"))
	w.SignIn(contenttest.Approver)
	w.Press("frame_awaited", "return")
	w.Type("note", "Brak daty")
	w.Press("return")
	equal(t, "after returning it", canFind(w, "Turniej"), true)

	w.ApplyCommand(signage.DeleteItem{Ref: w.Item("Turniej").Ref()})
	equal(t, "after its unit deleted it", canFind(w, "Turniej"), false)
}

func TestAWithdrawnItemSaysWhenItWasUpAndCanBeErased(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Klienci")
	published := w.Now
	equal(t, "erasing is offered while it is up", w.HasControl("erase_deleted"), false)

	w.Advance(time.Minute)
	w.Press("withdraw")
	clock := func(at time.Time) string { return strings.TrimPrefix(at.In(contenttest.Zone).Format("15:04"), "0") }
	w.WantText("Pierwsza publikacja", clock(published.Time()), "Zdjęto", clock(w.Now.Time()))

	w.SignIn(contenttest.Author)
	w.Pick("items", "Klienci")
	equal(t, "erasing is offered to an author", w.HasControl("erase_deleted"), false)

	w.SignIn(contenttest.Editor)
	w.Pick("items", "Klienci")
	w.Press("erase_deleted")
	w.WantText("Tego nie można cofnąć")
	w.Press("erase")
	equal(t, "stored items", len(w.State.Signage.Items), 0)
}
