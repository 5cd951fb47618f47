package content_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func invitationOf(unit plan.UnitID) signage.SaveItem {
	return signage.SaveItem{Ref: signage.Ref{Item: "a"}, Unit: unit, Phase: signage.Submitted, Edition: signage.Edition{
		Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Turniej"}}, Audience: signage.Audience{Everywhere: true}, ForEver: true,
	}}
}

func TestAnApproverDecidesForHerScreensAboutAnotherUnitsItem(t *testing.T) {
	w := contenttest.Open(t, true)
	hangs := func(inFoyer bool) {
		t.Helper()
		if (w.ShownTitle("foyer") == "Turniej") != inFoyer || w.ShownTitle("pool") == "Turniej" {
			t.Fatalf("the foyer shows %q, the pool %q, want the item only where it is approved", w.ShownTitle("foyer"), w.ShownTitle("pool"))
		}
	}
	badge := func() int { return w.Model.Page().Frame.NavItems[0].Badge }
	w.ApplyCommand(invitationOf("cs"))
	w.SignIn(contenttest.Approver)
	w.WantText("1 treść czeka na Twoje zatwierdzenie")
	w.Press("frame_awaited")
	w.WantText("Gminny Ośrodek Kultury (Redakcja, Dyrekcja lub ", "; Centrum Sportu (Zofia")
	w.WantText("Po zatwierdzeniu")
	before := badge()
	w.Press("approve_here")
	hangs(true)
	if before != 1 || badge() != 0 || w.HasControl("approve_here") || w.HasControl("delete") {
		t.Errorf("the badge goes from %d to %d:\n%s", before, badge(), w.Text())
	}
	w.WantText("Zatwierdzone dla: Gminny Ośrodek Kultury. Ma zatwierdzić: Centrum Sportu")
	w.Press("undo")
	hangs(false)
	w.Press("approve_here", "withdraw_here")
	hangs(false)
	w.ApplyCommand(signage.ApproveItem{Ref: w.Item("Turniej").Ref(), For: signage.ListOf[plan.UnitID]("cs")})
	if w.HasControl("revert") {
		t.Error("she can undo another unit's approval")
	}
}

func TestAnEditorPublishesOnHerScreensAndSubmitsToTheOthers(t *testing.T) {
	w := contenttest.Open(t, true)
	w.ApplyCommand(invitationOf("gok"))
	w.SignIn(contenttest.Editor)
	w.Edit("a")
	w.Type("title", "Finał")
	w.Press("publish_here")
	w.WantText("Ma zatwierdzić: Centrum Sportu")
	if w.ShownTitle("foyer") != "Finał" || w.ShownTitle("pool") == "Finał" {
		t.Errorf("the foyer shows %q, the pool %q, want the item only where it still is approved", w.ShownTitle("foyer"), w.ShownTitle("pool"))
	}
	w.Press("undo")
	if w.ShownTitle("foyer") == "Finał" {
		t.Error("it is not undone")
	}
}

func TestAnEditorIsToldWhatOtherUnitsStillShow(t *testing.T) {
	w := withInvitation(t)
	w.Edit("a")
	w.Press("publish_here")
	equal(t, "warned of the same words", strings.Contains(w.Text(), "nadal pokazuje"), false)
	retitle(w, "publish_here")
	w.Press("keep_earlier")
	w.WantText("nadal pokazuje poprzednią wersję: Pływalnia", "Tak będzie wyglądać po zatwierdzeniu")
	w.Press("withdraw")
	w.Edit("a")
	w.Press("publish_here")
	equal(t, "still warned", strings.Contains(w.Text(), "nadal pokazuje"), false)
	equal(t, "the other unit shows the old one", w.ShownTitle("pool") == "Turniej", false)
	w.WantText("Na 2 ekranach: Foyer, Biblioteka.")
}

func TestAnAuthorTakesDownOnlyHerOwnItem(t *testing.T) {
	w := as(t, contenttest.Author)
	w.Press("new")
	w.Type("title", "Jej")
	w.Press("submit")
	w.SignIn(contenttest.Editor)
	w.Press("approve")
	publish(w, "Cudze")
	w.SignIn(contenttest.Author)
	w.Edit("Cudze")
	w.Press("save")
	equal(t, "she may take down what she has only edited", w.HasControl("withdraw"), false)
	w.Pick("items", "Jej")
	w.Press("withdraw")
	equal(t, "on the screen", inFoyer(w), []string{"Cudze"})
	equal(t, "she may put it back", w.HasControl("hang_again") || w.HasControl("undo"), false)
}

func TestTheManagerLetsOnlyOutagesSkipApproval(t *testing.T) {
	w := as(t, contenttest.Editor)
	everywhere := func(k signage.Kind) {
		begin(w, k)
		w.Type("title", string(k))
		w.TickScreens("all")
	}
	everywhere(signage.Outage)
	w.WantText("Ma zatwierdzić: Centrum Sportu.")
	p := w.State.Queue.Plan
	editor, _ := p.Person(contenttest.Editor)
	editor.Grants[0].Outages = true
	p.Revision++
	w.ApplyCommand(queue.AdoptPlan{Plan: p})
	w.ChooseImportance("alone")
	equal(t, "she may hide other units' items", w.HasControl("publish"), false)
	w.ChooseImportance("normally")
	w.Press("publish")
	equal(t, "the other unit's screen", w.ShownTitle("pool"), "outage")
	everywhere(signage.Notice)
	equal(t, "she may publish a notice there", w.HasControl("publish"), false)
}

func TestWhatIsForNoneOfHerScreensIsOnlySubmitted(t *testing.T) {
	w := contenttest.Open(t, true)
	w.State.Signage.Screens = slices.DeleteFunc(slices.Clone(w.State.Signage.Screens), func(v signage.Screen) bool { return v.ID != "pool" })
	invitation := invitationOf("gok")
	invitation.Edition.Audience = signage.Audience{Units: []plan.UnitID{"gok", "cs"}}
	w.ApplyCommand(invitation)
	w.SignIn(contenttest.Editor)
	retitle(w, "submit")
	w.WantText("„Finał” czeka na zatwierdzenie.")
}

func TestAnApprovalForNoneOfHerScreensOnlyPassesTheItemOn(t *testing.T) {
	w := contenttest.Open(t, true)
	c := invitationOf("gok")
	c.Edition.Audience = signage.Audience{Units: []plan.UnitID{"cs"}}
	c.Phase = signage.Published
	w.ApplyCommand(c)
	w.SignIn(contenttest.Approver)
	w.Press("withdraw", "hang_again")
	w.WantText("„Turniej” czeka na zatwierdzenie.")
	equal(t, "the phase", w.Item("Turniej").Phase, signage.Submitted)
}

func TestTheWaitingNoteLeavesOutNoApprover(t *testing.T) {
	w := contenttest.Open(t, true)
	w.ApplyCommand(invitationOf("gok"))
	w.SignIn(contenttest.Author)
	w.Pick("items", "Turniej")
	w.WantText("(Redakcja, Dyrekcja lub ")
}

func TestWhatNoScreenShowsIsNotCalledPublished(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Joga")
	w.WantText("Opublikowano „Joga”.")
	w = contenttest.Open(t, true)
	w.State.Signage.Screens = nil
	w.Restart()
	w.SignIn(contenttest.Editor)
	publish(w, "Koncert")
	w.WantText("Zapisano „Koncert”, ale")
}
