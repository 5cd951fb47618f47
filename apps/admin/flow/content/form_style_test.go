package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestANoticesPhotographIsCroppedUntilOneClickKeepsItWhole(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Piknik")
	equal(t, "a choice without a picture", w.HasControl("crop"), false)
	drop(w, "a.jpg")
	w.Press("publish")
	equal(t, "cropped at first", w.Item("Piknik").Live.Content.Cropped, true)
	w.Edit("Piknik")
	w.Send(page.Chose{ID: "crop", Option: 1})
	equal(t, "cropped in the preview", w.Draws[len(w.Draws)-1].Slide.Content.Cropped, false)
	drop(w, "b.jpg")
	w.Press("publish")
	equal(t, "cropped after another picture", w.Item("Piknik").Live.Content.Cropped, false)
}

func TestANoticeThatBecomesATableIsLightUnlessItsStyleWasChosen(t *testing.T) {
	for _, want := range []signage.Style{signage.Light, signage.Night} {
		w := contenttest.Open(t, false)
		w.Templates = content.Templates{
			Styles: func(signage.Content) []signage.Style { return signage.Styles() },
			DefaultStyle: func(c signage.Content, _ plan.Colour) signage.Style {
				return map[signage.Kind]signage.Style{signage.Table: signage.Light}[c.Kind]
			},
		}
		w.Restart()
		drop(w, "a.jpg")
		w.Press("discard", "new")
		w.Type("text", "Zimą.")
		if want == signage.Night {
			w.Pick("style", "=night")
		}
		drop(w, "Północ.csv")
		w.Press("publish")
		w.Edit("Odśnieżanie")
		drop(w, "Południe.csv")
		w.Press("publish")
		equal(t, "style", w.Item("Odśnieżanie").Live.Content.Style, want)
	}
}

func TestADocumentHasNoHintAboutGalleries(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Uchwała.pdf")
	pages, _ := w.Model.Page().Block("media")
	equal(t, "hint", pages.Hint.Key, "editor.document_hint")
}
