package view_test

import (
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/preview"
)

func TestAPastedText(t *testing.T) {
	w := contenttest.Open(t, true)
	w.Templates = preview.Templates
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Clipboard.Text = "UWAGA!!! W dniu 25.11.2026 r. (środa) w godz. 8:00 - 14:00 nastąpi PRZERWA W DOSTAWIE WODY\n" +
		"Łazy: ul. Polna, Kwiatowa\nBeczkowóz można zamówić do 24 listopada."
	w.Press("paste")
	checkScenes(t, "pasted-", map[string]flow.Model{"outage": withPreview(t, w, "")}, "outage")
}

func TestTheQuestionAboutAnUprightPoster(t *testing.T) {
	w := contenttest.Open(t, true)
	w.Templates = preview.Templates
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Send(content.FilesDropped{Paths: []string{"Koncert kolęd.upright.jpg"}})
	w.Press("publish")
	checkScenes(t, "question-", map[string]flow.Model{"poster": withPreview(t, w, "")}, "poster")
}
