package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/signage"
)

// markUrgent opens a published notice of the culture centre, and chooses importances in turn.
func markUrgent(w *window, importances ...string) {
	hangIn(w, "gok", "Woda", signage.Content{Kind: signage.Notice})
	find(w, "Woda")
	w.Press("edit")
	for _, name := range importances {
		w.ChooseImportance(name)
	}
}

func urgentHint(w *window) string {
	choice, _ := w.Model.Page().Block("importance")
	return choice.Hint.Key
}

func TestUrgentProposesTheScreensOnWhichTheEditorMayPublish(t *testing.T) {
	own, urgent := []plan.UnitID{"gok"}, []string{"urgent"}
	for name, c := range map[string]struct {
		window *window
		chosen []string
		want   []plan.UnitID
	}{
		"an editor of one unit":   {as(t, contenttest.Editor), urgent, own},
		"a manager":               {as(t, "zofia"), urgent, []plan.UnitID{"gok", "", "cs"}},
		"a manager who goes back": {as(t, "zofia"), []string{"urgent", "often"}, own},
		"an office without PINs":  {contenttest.Open(t, false), urgent, own},
	} {
		markUrgent(c.window, c.chosen...)
		c.window.Press("publish")
		edition := c.window.Item("Woda").Live
		equal(t, name+": marked", edition.Urgent, len(c.chosen) == 1)
		equal(t, name+": units", edition.Audience.Units, c.want)
	}
}

func TestUrgentNeverTicksTheWebAndSaysHowFarTheItemGets(t *testing.T) {
	for who, want := range map[plan.PersonID]string{contenttest.Editor: "editor.urgent.needs_office", "zofia": "editor.urgent.first_page"} {
		w := withWeb(t, who)
		markUrgent(w, "urgent")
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
	w.ChooseImportance("urgent")
	w.Press("submit")
	equal(t, "phase", w.Item("Woda").Phase, signage.Submitted)

	w.SignIn(contenttest.Approver)
	w.Pick("items", "Woda")
	w.WantText("Pilne")
}

func TestAStoredItemKeepsItsImportanceThroughACorrection(t *testing.T) {
	for name, stored := range map[string]signage.Edition{
		"Pilne":                    {Urgent: true, Often: true},
		"Pilne i tylko to":         {Urgent: true, Priority: 2},
		"Gdy nie ma innych treści": {Urgent: true, Class: signage.Fallback},
	} {
		w := as(t, contenttest.Editor)
		stored.Content = signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Woda"}}
		stored.Audience.Units = []plan.UnitID{"gok"}
		stored.Schedule.Until = w.Now.Add(week)
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "water"}, Unit: "gok", Edition: stored, Phase: signage.Published})
		w.Pick("items", "Woda")
		w.WantText(name)

		w.Edit("Woda")
		w.Type("text", "Beczkowóz stoi przed szkołą.")
		w.Press("publish")
		stored.Content.Text.PL = "Beczkowóz stoi przed szkołą."
		equal(t, name, *w.Item("Woda").Live, stored)
	}
}

// urgentDraft opens a new urgent notice of the culture centre for the screens of some units.
func urgentDraft(t *testing.T, announcesOutages bool, units ...plan.UnitID) *window {
	w := as(t, contenttest.Editor)
	editor, _ := w.State.Queue.Plan.Person(contenttest.Editor)
	editor.Grants[0].Outages = announcesOutages
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "water"}, Unit: "gok", Phase: signage.Draft, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Brak wody"}},
		Audience: signage.Audience{Units: units},
		Urgent:   true,
	}})
	w.Edit("Brak wody")
	return w
}

func TestAnUrgentNoticeNamesTheUnitsThatMustApproveIt(t *testing.T) {
	w := urgentDraft(t, false, "gok", "cs")
	w.WantText("dopiero, gdy ją zatwierdzą: Centrum Sportu")
	equal(t, "the offer without the right", w.HasControl("as_outage"), false)
	w.Press("publish_here")
	equal(t, "the sports centre's screen", w.ShownTitle("pool"), "")

	w = urgentDraft(t, false, "gok")
	equal(t, "a word about a unit that is not asked", strings.Contains(w.Text(), "Centrum Sportu"), false)
}

func TestAnUrgentNoticeReachesOtherUnitsAsAnOutage(t *testing.T) {
	for _, units := range [][]plan.UnitID{{"gok"}, {"gok", "cs"}} {
		w := urgentDraft(t, true, units...)
		w.WantText("Centrum Sportu")
		w.Press("as_outage")
		equal(t, "the offer once it is taken", w.HasControl("as_outage"), false)

		w.Press("publish")
		published := w.Item("Brak wody").Live
		equal(t, "the sports centre's screen", w.ShownTitle("pool"), "Brak wody")
		equal(t, "topic", published.Content.Topic, signage.Water)
		equal(t, "urgent", published.Urgent, true)
	}
}
