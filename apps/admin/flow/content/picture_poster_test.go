package content_test

import (
	"image"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestSeveralPicturesArePostersOrOneGallery(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Bal.jpg", "Kino.1.pdf")
	w.WantText("Osobne plakaty czy jedna galeria?")
	w.Press("posters")
	w.Type("until", "5.12")
	w.Press("publish")
	w.WantText("Opublikowano „Bal”. Na liście, jako niezapisane: Kino.")
	w.Edit("Kino")
	drop(w, "Poprawiony.jpg")
	w.Press("publish")
	for title, end := range map[string]queue.Moment{"Bal": at(12, 6, 0), "Kino": at(12, 24, 0)} {
		e := w.Item(title).Live
		equal(t, title, []any{e.Content.Kind, len(e.Content.Media), e.Content.Untitled, e.Schedule.Until}, []any{signage.Picture, 1, true, end})
	}
	drop(w, "a.jpg", "b.jpg")
	w.Press("one_gallery")
	drop(w, "c.jpg", "d.jpg")
	equal(t, "a gallery asks again", w.HasControl("posters"), false)
	w.Press("publish")
	w.Advance(time.Minute)
	equal(t, "pictures, items and unsaved work", []int{len(w.Item("a").Live.Content.Media), len(w.State.Signage.Items), len(w.Saved)}, []int{4, 3, 0})
}

func TestATurnedPictureKeepsItsPlaceItsWordsAndItsMarks(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg", "b.jpg")
	w.Press("publish", "edit")
	was := w.Item("a").Live.Content.Media
	w.Pick("media", "Zdjęcie 1")
	w.Type("caption", "Kot")
	w.Press("turn", "done", "publish")
	is := w.Item("a").Live.Content.Media
	equal(t, "a new file, its caption, the rest", []any{is[0].File != was[0].File, is[0].Caption.PL, is[1:]}, []any{true, "Kot", was[1:]})
	begin(w, signage.Map)
	drop(w, "Parter.jpg")
	w.Press("add_marks")
	w.Send(page.Pointed{ID: "spot", Point: image.Pt(100, 200)})
	w.Press("done", "turn", "publish")
	equal(t, "marks", w.Item("Parter").Live.Content.Marks, []signage.Mark{{X: 800, Y: 100}})
}

func TestAFileThatGivesNoNameAsksForOneFirst(t *testing.T) {
	for _, file := range []string{".jpg", ".mp4"} { // a telephone's IMG_2034 gives none either
		w := as(t, contenttest.Editor)
		drop(w, file)
		equal(t, file, w.Model.Page().Focus, "title")
	}
}
