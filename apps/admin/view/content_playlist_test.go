package view_test

import (
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/preview"
	"okienko/office/signage"
)

func TestPlaylistPages(t *testing.T) {
	const day = 24 * time.Hour
	w, all := contenttest.Open(t, true), map[string]flow.Model{}
	w.Templates = preview.Templates
	w.Restart()
	hang := func(id signage.ItemID, title string, when signage.Schedule) {
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: id}, Unit: "cs", Phase: signage.Published, Edition: signage.Edition{
			Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}},
			Audience: signage.Audience{Everywhere: true}, Schedule: when,
		}})
	}
	soon := signage.Schedule{Until: w.Now.Add(3 * day)}
	hang("a", "Bezpłatna mammografia, 28 listopada, parking przed urzędem gminy", soon)
	hang("b", "Zebranie wiejskie", soon)
	hang("c", "Nie daj się oszukać", soon)
	hang("d", "Turniej tenisa stołowego", soon)
	hang("e", "Zbiórka elektrośmieci", soon)
	hang("f", "Zapisy na ferie", signage.Schedule{From: w.Now.Add(5 * day), Until: w.Now.Add(30 * day)})
	w.SignIn(contenttest.Editor)
	w.ReportScreens("foyer", "library", "pool")
	w.Advance(2 * time.Minute)
	w.ReportScreens("foyer", "pool")
	w.Pick("items", "Bezpłatna")
	all["some"] = withPreview(t, w, "")
	w.Press("playlist:library")
	all["dead"] = withPreview(t, w, "")
	w.Pick("screen", "foyer")
	all["on"] = withPreview(t, w, "")
	w.Press("show_gap")
	all["empty"] = w.Model
	w.Press(string(section.Screens))
	all["screens"] = w.Model
	checkScenes(t, "playlist-", all, "on", "dead", "empty", "some", "screens")
}
