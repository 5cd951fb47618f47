package view_test

import (
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/preview"
	"okienko/internal/ui/page"
)

func TestTheCommonForm(t *testing.T) {
	w, all := contenttest.Open(t, true), map[string]flow.Model{}
	drop := func(paths ...string) { w.Send(content.FilesDropped{Paths: paths}) }
	w.Templates = preview.Templates
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Press("new")
	w.Pick("kinds", "outage")
	w.Send(page.Chose{ID: "topic", Option: 4})
	w.Type("title", "Utrudnienia w ruchu", "at", "4-15 grudnia", "streets", "ul. Szkolna od Polnej do Leśnej", "text", "Objazd prowadzi ulicami Polną i Ogrodową.")
	drop("objazd.jpg")
	all["outage"] = withPreview(t, w, "floor-plan")
	w.Press("publish", "new")
	w.Type("title", "Wystawa prac dzieci", "text", "Wstęp wolny.", "at", "19.12 18:00")
	drop("a.jpg")
	all["notice"] = withPreview(t, w, "drawings")
	drop("b.jpg", "c.jpg")
	all["joined"] = withPreview(t, w, "drawings")
	w.Press("publish")
	drop("Piknik.jpg")
	drop("Piknik poprawiony.jpg")
	all["replaced"] = withPreview(t, w, "picnic")
	checkScenes(t, "form-", all, "outage", "notice", "joined", "replaced")
}
