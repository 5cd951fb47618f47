package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func subtitlesField(w *contenttest.Window) string {
	b, _ := w.Model.Page().Block("subtitles")
	return b.Value
}

func TestSubtitlesComeAfterAFilmAndAreCorrected(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "napisy.srt")
	w.WantText("Otwórz film")
	drop(w, "Dożynki.mp4")
	w.Type("subtitles", "0:04-0:01 Dzień dobry")
	w.Press("publish")
	w.WantText("Popraw wiersz 1")
	w.Press("choose_subtitles")
	w.ChooseFile("napisy.srt")
	equal(t, "the field", subtitlesField(w), "0:00,05-0:02 Dzień dobry. | napisy.srt")
	w.Type("subtitles", subtitlesField(w)+"\n\n1:10.5 – 1:12 Do|widzenia")
	w.WantText("Film trwa 0:05")
	w.Press("publish")
	c := w.Item("Dożynki").Live.Content
	equal(t, "subtitles", c.Subtitles, []signage.Cue{{From: 50, Until: 2000, Text: "Dzień dobry.\nnapisy.srt"}, {From: 70_500, Until: 72_000, Text: "Do\nwidzenia"}})
	equal(t, "the film and its still", len(c.Media), 2)
	w.Edit("Dożynki")
	drop(w, "Inny.mp4")
	w.WantText("napisy poprzedniego filmu")
}

func TestSubtitlesFindTheirFilmAmongSeveral(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "bieg2_en.srt", "bieg2_pl.srt", "Bieg.mp4", "bieg.srt", "Bieg2.mp4")
	w.WantText("bieg2_en.srt: Film może mieć")
	equal(t, "the second film", subtitlesField(w), "0:00,05-0:02 Dzień dobry. | bieg2_pl.srt")
	w.Press("discard")
	w.Edit("Bieg")
	equal(t, "the first film", subtitlesField(w), "0:00,05-0:02 Dzień dobry. | bieg.srt")
}
