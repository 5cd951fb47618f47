package content_test

import (
	"fmt"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/text/noticetext"
	"okienko/office/signage"
)

const posterWords = "Koncert kolęd, 5 grudnia o 17:00, sala widowiskowa."

func TestANewUprightPosterIsAskedWhatWhenAndWhere(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	drop(w, "Plakat.upright.jpg")
	w.Type("until", "5.12")
	w.Press("publish", "publish")
	w.WantText("Co, kiedy i gdzie?", "Wpisz kilka słów")

	w.Type("text", posterWords)
	equal(t, "the preview", enlargedPage(w).Content.Text.PL, posterWords)
	w.Press("publish")
	c := w.Item("Plakat").Live.Content
	equal(t, "kind, text and description", []any{c.Kind, c.Text.PL, c.Media[0].Description}, []any{signage.Picture, posterWords, signage.Text{}})
}

func TestAPosterThatIsShownAloneIsNotAskedAgain(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	drop(w, "Plakat.upright.jpg")
	w.Type("until", "5.12")
	w.Press("publish", "poster_alone")
	w.Type("description", "Plakat koncertu") // the web still asks for its blind readers
	w.Press("publish")

	w.Edit("Plakat")
	w.Type("until", "6.12")
	w.Press("publish")
	e := w.Item("Plakat").Live
	equal(t, "text and end", []any{e.Content.Text.PL, e.Schedule.Until}, []any{"", at(12, 7, 0)})
}

func TestOnlyAnUprightPosterWithoutWordsIsAsked(t *testing.T) {
	for name, write := range map[string]func(*window){
		"a wide poster": func(w *window) { drop(w, "Plakat.jpg") },
		"a poster with a text": func(w *window) {
			drop(w, "Plakat.upright.jpg")
			w.Type("text", "Wstęp wolny.")
		},
		"a notice's wide photograph": func(w *window) {
			w.Press("new")
			w.Type("title", "Plakat")
			drop(w, "Plakat.jpg")
		},
	} {
		w := as(t, contenttest.Editor)
		write(w)
		w.Press("publish")
		equal(t, name, w.ShownTitle("foyer"), "Plakat")
	}
}

func TestResidentsNeverGetAPostersFileName(t *testing.T) {
	for _, file := range []string{"skan_0012.jpg", "skan_0012.upright.jpg", "skan_0012.1.pdf", "skan_0012.pdf"} {
		w := withWeb(t, contenttest.Editor)
		drop(w, file)
		w.Type("until", "5.12", "text", posterWords)
		w.Press("publish")
		equal(t, file+": screens hide the title", w.Item("skan_0012").Live.Content.Untitled, true)

		now := w.Now.Time().In(contenttest.Zone)
		notices, _ := noticetext.Today(&w.State.Signage, &w.State.Queue, now)
		sent := fmt.Sprint(notices)
		equal(t, file+": the web and the kiosk get words and name", []bool{strings.Contains(sent, posterWords), strings.Contains(sent, "skan")}, []bool{true, false})
	}
}

func TestAnUprightPosterWithATitleIsAskedToo(t *testing.T) {
	for _, c := range []struct{ before, after string }{
		{"", "Koncert"}, {"Koncert", ""},
	} {
		w := as(t, contenttest.Editor)
		w.Press("new")
		if c.before != "" {
			w.Type("title", c.before)
		}
		drop(w, "skan.upright.jpg")
		if c.after != "" {
			w.Type("title", c.after)
		}
		w.Press("publish")
		w.WantText("Co, kiedy i gdzie?")

		w.Type("text", posterWords)
		w.Press("publish")
		equal(t, fmt.Sprint(c), w.Item("Koncert").Live.Content.Text.PL, posterWords)
	}
}

func TestAPosterWithAScannersNameIsCalledByItsWords(t *testing.T) {
	const firstWords = "Koncert kolęd, 5 grudnia o 17:00…"
	for file, want := range map[string]string{
		"SKM C224e26093009120": firstWords, "skan_0012": firstWords, "plakat A3 druk": firstWords,
		"Bal": "Bal", "Kolędy 2026": "Kolędy 2026", "Plakat dla szkół": "Plakat dla szkół",
	} {
		w := as(t, contenttest.Editor)
		drop(w, file+".upright.jpg")
		w.Press("publish")
		w.Type("text", posterWords)
		w.Press("publish")
		equal(t, "the list", namesIn(w, "items"), []string{want})
		equal(t, "the stored text", w.Item(file).Live.Content.Text.PL, posterWords)

		w.Press("call_off", "mark")
		w.WantText("„" + want + "”")

		w.Edit(want)
		w.Type("title", "Kolędowanie")
		w.Press("publish")
		equal(t, "after she has named it", namesIn(w, "items"), []string{"Kolędowanie"})
	}
}
