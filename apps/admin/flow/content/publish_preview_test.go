package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAnAnswerThatChangesTheSlideShowsItBeforePublishing(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.StopsAtPreview = true
	publish(w, "Zebranie", "text", "Zapraszamy jutro.", "until", "5.12")
	w.Press("relative_yes")
	w.WantText("Jeszcze nie opublikowano")
	const want = "Zapraszamy we wtorek, 24 listopada."
	equal(t, "items, and the preview's text", []any{len(w.State.Signage.Items), enlargedPage(w).Content.Text.PL}, []any{0, want})

	w.Press("publish")
	equal(t, "the published text", w.Item("Zebranie").Live.Content.Text.PL, want)
}

func TestAnAnswerAboutTheEndPublishesThePreviewedSlideAtOnce(t *testing.T) {
	for text, want := range map[string]queue.Moment{
		"Podania przyjmujemy do 15 grudnia.":                                    at(12, 16, 0),
		"Zapraszamy 5 grudnia o godz. 17:00 do świetlicy.":                      at(12, 6, 0),
		"26\u00a0listopada, godz. 18.00":                                        at(11, 27, 0),
		"Kiermasz potrwa 5 grudnia w godz. 10-14.":                              at(12, 5, 14),
		"Dyżur 23 listopada w godz. 8-10.":                                      at(11, 24, 0), // its hours are over
		"Otwarcie 4 grudnia o godz. 18.00. Obrazy zostaną do końca grudnia.":    at(12, 32, 0),
		"W nocy z 3 na 4 grudnia, od godz. 22.00 do 6.00, spadnie ciśnienie.":   at(12, 4, 6),
		"Sesja zaplanowana na 18 grudnia odbędzie się 4 grudnia o godz. 18.00.": at(12, 5, 0),
	} {
		t.Run(text, func(t *testing.T) {
			w := pastingHeaded(t, signage.Notice, "text", "Komunikat\n"+text)
			w.StopsAtPreview = true
			previewed := enlargedPage(w).Content
			w.Press("publish")
			w.WantText("od razu opublikuje")

			w.Press("end_date0")
			e := w.Item("Komunikat").Live
			equal(t, "the end", e.Schedule.Until, want)
			equal(t, "date and text", []any{e.Content.At, e.Content.Until, e.Content.Text}, []any{previewed.At, previewed.Until, previewed.Text})
		})
	}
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

func TestAPastedDateIsOfferedForTheSlide(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "text", "Zebranie\nZapraszamy 5 grudnia o godz. 17:00 do świetlicy.")
	w.StopsAtPreview = true
	w.Press("pasted_date")
	equal(t, "the preview's date", enlargedPage(w).Content.At, at(12, 5, 17))

	w.Press("publish")
	equal(t, "the published date", w.Item("Zebranie").Live.Content.At, at(12, 5, 17))
}

func TestOnlyASureDateOfANoticeIsOfferedForTheSlide(t *testing.T) {
	for _, text := range []string{
		"Podania przyjmujemy do 15 grudnia.",
		"Zebrania odbędą się 5 grudnia o godz. 17:00 w Łazach oraz 12 grudnia o godz. 18:00 w Mrokowie.",
		"Otwarcie 4 grudnia o godz. 18.00. Obrazy zostaną do końca grudnia.",
		"Uchwałę podjęto 3 listopada 2026 r.",
		"5 grudnia w godz. 8-14 nastąpi przerwa w dostawie wody.", // the offer of an outage has the date
	} {
		w := pastingHeaded(t, signage.Notice, "text", "Komunikat\n"+text)
		if w.HasControl("pasted_date") {
			t.Errorf("%q: its date is offered", text)
		}
	}
}
