package view_test

import (
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/preview"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestPagesAboutTheCodeOfTheNotices(t *testing.T) {
	s := townWithScreens()
	s.Machines.Level, s.Signage.WebUnits = office.Level, []plan.UnitID{"gok"}
	s.Queue.Plan.StatusAddress = "https://kolejka.gmina.example/t/"
	settings := amongScreens(s, page.Picked{ID: "screens", Row: "s-2"}, press("screen_settings"), press("web_code"))

	w := contenttest.Open(t, true)
	w.Templates = preview.Templates
	w.Restart()
	w.ApplyCommand(signage.SetWeb{Unit: "gok", On: true})
	w.ApplyCommand(signage.SetScreen{Screen: "foyer", Settings: signage.Settings{Unit: "gok", Layout: signage.ContentAlone, WebCode: true}})
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "a"}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Zebranie wiejskie"}},
		Audience: signage.Audience{Everywhere: true},
	}})
	w.SignIn(contenttest.Editor)
	w.ReportScreens("foyer", "library", "pool")
	w.Press("round")
	w.Pick("round", "Ogłoszenia w telefonie")
	checkScenes(t, "webcode-", map[string]flow.Model{"settings": settings, "playlist": withPreview(t, w, "")}, "settings", "playlist")
}
