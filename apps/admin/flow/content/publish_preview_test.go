package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func TestAnAnswerThatChangesTheSlideShowsItBeforePublishing(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "text", "Zebranie\nZapraszamy 5 grudnia o godz. 17:00 do świetlicy.")
	w.StopsAtPreview = true
	w.Press("publish", "end_date0")
	w.WantText("Jeszcze nie opublikowano")
	equal(t, "items, and the preview's date", []any{len(w.State.Signage.Items), enlargedPage(w).Content.At}, []any{0, at(12, 5, 17)})

	w.Press("publish")
	equal(t, "the published date", w.Item("Zebranie").Live.Content.At, at(12, 5, 17))
}

func TestAnAnswerThatOnlyEndsTheItemPublishesAtOnce(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "text", "Stypendia\nPodania przyjmujemy do 15 grudnia.")
	w.StopsAtPreview = true
	w.Press("publish", "end_date0")
	equal(t, "the end", w.Item("Stypendia").Live.Schedule.Until, at(12, 16, 0))
}

func TestTheScreensAreChosenOnTheFirstTab(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Warnings)
	w.Pick("audience", "all")
	w.WantText("Na 3 ekranach")
}

func TestRoadworksAreNotOfferedAsABreakdown(t *testing.T) {
	w := pasting(t, signage.Notice, "text", "Ul. Szkolna będzie zamknięta dla ruchu.\nObjazd ul. Kielecką.")
	offer, _ := w.Model.Page().Item("pasted_look")
	equal(t, "the offer", offer.Label.Key, "pasted.look.road")
}
