package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/signage"
)

// markUrgent opens a published notice of the culture centre, and presses the tick box some times.
func markUrgent(w *window, presses int) {
	hangIn(w, "gok", "Woda", signage.Content{Kind: signage.Notice})
	find(w, "Woda")
	w.Press("edit")
	for range presses {
		w.Press("urgent")
	}
}

func urgentHint(w *window) string {
	check, _ := w.Model.Page().Block("urgent")
	return check.Hint.Key
}

func TestUrgentProposesTheScreensOnWhichTheEditorMayPublish(t *testing.T) {
	own := []plan.UnitID{"gok"}
	for name, c := range map[string]struct {
		window  *window
		presses int
		want    []plan.UnitID
	}{
		"an editor of one unit":  {as(t, contenttest.Editor), 1, own},
		"a manager":              {as(t, "zofia"), 1, []plan.UnitID{"gok", "", "cs"}},
		"a manager who unticks":  {as(t, "zofia"), 2, own},
		"an office without PINs": {contenttest.Open(t, false), 1, own},
	} {
		markUrgent(c.window, c.presses)
		c.window.Press("publish")
		edition := c.window.Item("Woda").Live
		equal(t, name+": marked", edition.Urgent, c.presses == 1)
		equal(t, name+": units", edition.Audience.Units, c.want)
	}
}

func TestUrgentNeverTicksTheWebAndSaysHowFarTheItemGets(t *testing.T) {
	for who, want := range map[plan.PersonID]string{contenttest.Editor: "editor.urgent.needs_office", "zofia": "editor.urgent.first_page"} {
		w := withWeb(t, who)
		markUrgent(w, 1)
		equal(t, "hint without the web", urgentHint(w), "editor.urgent.screens_only")

		w.Press("part_when", "web", "part_content")
		equal(t, "hint with the web", urgentHint(w), want)
	}
}

func TestTheEditorIsToldThatTheFirstPageNeedsTheOfficesApproval(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	edition := signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Woda"}},
		Audience: signage.Audience{Units: []plan.UnitID{"gok", ""}, Web: []plan.UnitID{"gok"}},
		Urgent:   true,
	}
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "water"}, Unit: "gok", Edition: edition, Phase: signage.Draft})
	w.Edit("Woda")
	equal(t, "hint", urgentHint(w), "editor.urgent.needs_approval")
}

func TestAManagerPutsAnotherUnitsOutageOnTheFirstPageByPublishingItAgain(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	editor, _ := w.State.Queue.Plan.Person(contenttest.Editor)
	editor.Grants[0].Outages = true
	edition := signage.Edition{
		Content:  signage.Content{Kind: signage.Outage, Topic: signage.Water, Title: signage.Text{PL: "Woda"}},
		Audience: signage.Audience{Units: []plan.UnitID{"gok", ""}, Web: []plan.UnitID{"gok"}},
		ForEver:  true,
		Urgent:   true,
	}
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "water"}, Unit: "gok", Edition: edition, Phase: signage.Published})
	isListed := func() bool {
		item := w.Item("Woda")
		return w.State.Signage.MayAppearOnFirstPage(item, item.WebEdition())
	}
	w.Edit("Woda")
	equal(t, "the editor's hint", urgentHint(w), "editor.urgent.needs_approval")
	equal(t, "listed by the grant", isListed(), false)

	w.SignIn("zofia")
	w.Edit("Woda")
	equal(t, "the manager's hint", urgentHint(w), "editor.urgent.first_page")
	w.Press("publish")
	equal(t, "listed by the manager", isListed(), true)

	w.SignIn(contenttest.Editor)
	w.Edit("Woda")
	equal(t, "the hint with the approved title", urgentHint(w), "editor.urgent.first_page")
	w.Type("title", "Brak wody")
	equal(t, "the hint with a new title", urgentHint(w), "editor.urgent.needs_approval")
}

func TestAnUrgentItemAwaitsApprovalLikeAnyOther(t *testing.T) {
	w := as(t, contenttest.Author)
	w.Press("new")
	w.Type("title", "Woda")
	w.Press("urgent", "submit")
	equal(t, "phase", w.Item("Woda").Phase, signage.Submitted)

	w.SignIn(contenttest.Approver)
	w.Pick("items", "Woda")
	w.WantText("Pilne")
}
