package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// withDraftedDetour returns the window of an editor of outages. The approver works for the pool.
func withDraftedDetour(t *testing.T) *window {
	w := as(t, contenttest.Editor)
	p := w.State.Queue.Plan
	editor, _ := p.Person(contenttest.Editor)
	editor.Grants[0].Outages = true
	approver, _ := p.Person(contenttest.Approver)
	approver.Grants[0].Units = []plan.UnitID{"cs"}
	p.Revision++
	w.ApplyCommand(queue.AdoptPlan{Plan: p})
	detour := signage.Media{File: signage.File{Sum: strings.Repeat("a", 64), Size: 1}, Width: 1600, Height: 900}
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "works"}, Unit: "gok", Phase: signage.Draft, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Outage, Title: signage.Text{PL: "Objazd"}, Media: []signage.Media{detour}},
		Audience: signage.Audience{Everywhere: true}, ForEver: true,
	}})
	return w
}

func TestAnOutageWithAMapIsPublishedByOnePress(t *testing.T) {
	w := withDraftedDetour(t)
	pool, _ := w.State.Signage.Screen("pool")
	publishAs := func(title, button string, pictures int) {
		t.Helper()
		w.Edit("Objazd")
		w.Type("title", title)
		w.Press(button)
		equal(t, "at the pool", []any{w.ShownTitle("pool"), len(w.Item(title).On(pool).Live.Content.Media)}, []any{title, pictures})
	}
	publishAs("Objazd w maju", "publish_words", 0)
	w.WantText("Inne jednostki pokażą nowe obrazy")
	publishAs("Objazd w czerwcu", "publish_words", 0)
	w.ApplyCommand(signage.ApproveItem{Ref: w.Item("Objazd w czerwcu").Ref(), For: signage.ListOf[plan.UnitID]("cs")})
	publishAs("Objazd w lipcu", "publish", 1)
}

func TestTheAuthorReadsThatOnlyPicturesWaitAndCanTakeTheOutageDown(t *testing.T) {
	w := withDraftedDetour(t)
	w.Edit("Objazd")
	w.Press("publish_words")
	w.WantText("opublikowane, obrazy czekają", "Tekst jest już opublikowany.")
	equal(t, "returning her own outage", w.HasControl("return"), false)
	w.Press("withdraw")
	equal(t, "at the pool", w.ShownTitle("pool") == "Objazd", false)
}

func TestTheApproversPreviewOpensOnThePictureThatAwaitsHer(t *testing.T) {
	w := withDraftedDetour(t)
	previewed := func() []signage.File { return w.Draws[len(w.Draws)-1].Slide.Content.Files() }
	w.Edit("Objazd")
	w.Press("publish_words")
	w.ApplyCommand(signage.ApproveItem{Ref: w.Item("Objazd").Ref(), For: signage.ListOf[plan.UnitID]("cs")})
	w.Edit("Objazd")
	drop(w, "mapa.jpg")
	w.Press("publish_words")
	w.Restart()
	w.SignIn(contenttest.Approver)
	equal(t, "the preview", previewed(), w.Item("Objazd").Draft.Content.Files()[1:])
	equal(t, "returning", w.HasControl("return"), true)
	w.Pick("pages", "0")
	equal(t, "pictures on the page she chose", len(previewed()), 0)
}

func TestWordsThatAwaitApprovalAreNotCalledPublished(t *testing.T) {
	w := withDraftedDetour(t)
	w.Edit("Objazd")
	w.Press("publish_words")
	item := w.Item("Objazd")
	corrected := *item.Draft
	corrected.Content.Place = "Polna"
	w.ApplyCommand(signage.SaveItem{Ref: item.Ref(), Unit: item.Unit, Phase: signage.Submitted, Edition: corrected})
	w.WantText("do zatwierdzenia")
	equal(t, "called published", strings.Contains(w.Text(), "już opublikowany"), false)
}
