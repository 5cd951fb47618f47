package content_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

var kindsOfOneForm = []signage.Kind{signage.Notice, signage.Outage, signage.Picture, signage.Gallery, signage.Document}

func TestPicturesJoinTheOpenItemAndShareItsDates(t *testing.T) {
	for _, k := range kindsOfOneForm {
		w := as(t, contenttest.Editor)
		begin(w, k)
		w.Type("title", "Objazd", "text", strings.Repeat("Jedź ulicą Polną. ", 80), "at", "4-15 grudnia", "place", "Szkolna")
		equal(t, "consent before any picture", w.HasControl("shows_children"), k != signage.Notice && k != signage.Outage)
		drop(w, "Kursy.csv", "mapa.jpg", "rozkład.pdf")
		w.WantText("jako niezapisane: Kursy")
		w.Clipboard.Picture = []byte("picture")
		w.Press("paste", "choose_file")
		w.ChooseFile("znak.jpg")
		equal(t, "consent, and separate posters", []bool{w.HasControl("shows_children"), w.HasControl("posters")}, []bool{true, false})
		w.Pick("media", rowsIn(w, "media")[4].ID)
		w.Type("caption", "Znak")
		equal(t, "the preview", w.Draws[len(w.Draws)-1].Slide.Content.Media[0].Caption.PL, "Znak")
		w.Press("done", "publish", "edit")
		w.Type("at", "4-20 grudnia")
		w.Press("publish")
		e := w.Item("Objazd").Live
		equal(t, "kind, pictures, end, items", []any{e.Content.Kind, len(e.Content.Media), e.Schedule.Until, len(w.State.Signage.Items)}, []any{k, 5, at(12, 21, 0), 1})
	}
}

func TestADropIsChangedOrTakenBackByOnePress(t *testing.T) {
	for name, c := range map[string]struct {
		kind                signage.Kind
		first, next, button string
		pictures            int
		keepsFirst          bool
	}{
		"a corrected poster":        {signage.Picture, "a.jpg", "b.jpg", "", 1, false},
		"a poster's other side":     {signage.Picture, "a.jpg", "b.jpg", "old_too", 2, true},
		"a wrong poster":            {signage.Picture, "a.jpg", "b.jpg", "undo_file", 1, true},
		"a corrected document":      {signage.Document, "a.pdf", "b.pdf", "", 2, false},
		"a document's map":          {signage.Document, "a.pdf", "b.jpg", "", 3, true},
		"a second photograph":       {signage.Notice, "a.jpg", "b.jpg", "", 2, true},
		"the same photograph again": {signage.Notice, "a.jpg", "a.jpg", "", 1, true},
		"a corrected map":           {signage.Outage, "a.jpg", "b.jpg", "only_new", 1, false},
		"wrong pages":               {signage.Gallery, "a.jpg", "b.pdf", "undo_file", 1, true},
	} {
		w := as(t, contenttest.Editor)
		begin(w, c.kind)
		w.Type("title", "Bal")
		drop(w, c.first)
		w.Press("publish", "edit")
		equal(t, name+": undoing what is published", w.HasControl("undo_file"), false)
		first := w.Item("Bal").Live.Content.Media[0]
		drop(w, c.next)
		w.Type("text", "Dopisane")
		w.Press(strings.Fields(c.button + " publish")...)
		got := w.Item("Bal").Live.Content
		equal(t, name, []any{got.Kind, len(got.Media), got.Media[0] == first, got.Text.PL}, []any{c.kind, c.pictures, c.keepsFirst, "Dopisane"})
	}
}

func TestAWrongFileTakesItsNameAwayWithIt(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("text", "Zapraszamy.")
	drop(w, "Płace.pdf")
	w.Press("undo_file", "publish")
	w.WantText("Wpisz tytuł.")
}

// The counts are those of release 0.3.2201. They include publishing, and the answer about the end.
func TestTheCommonFormTakesNoMoreTouches(t *testing.T) {
	drag := func(w *window, paths ...string) { w.Touches++; drop(w, paths...) }
	for name, c := range map[string]struct {
		touches, pictures int
		task              func(*window)
	}{
		"a notice": {5, 0, func(w *window) { w.Press("new"); w.Type("title", "a", "text", "b", "at", "jutro") }},
		"an outage": {7, 0, func(w *window) {
			begin(w, signage.Outage)
			w.Touches++
			w.Send(page.Chose{ID: "topic"})
			w.Type("title", "a", "at", "jutro", "streets", "Polna")
		}},
		"a poster":              {3, 1, func(w *window) { drag(w, "a.jpg") }},
		"a document":            {3, 2, func(w *window) { drag(w, "a.pdf") }},
		"a PDF on a new notice": {4, 2, func(w *window) { w.Press("new"); drag(w, "a.pdf") }},
		"a gallery":             {3, 2, func(w *window) { drag(w, "a.jpg", "b.jpg") }},
		"separate posters":      {5, 1, func(w *window) { w.Press("new"); drag(w, "a.jpg", "b.jpg"); w.Press("posters") }},
		"a corrected poster":    {6, 1, func(w *window) { drag(w, "a.jpg"); w.Press("publish", "edit"); drag(w, "b.jpg") }},
		"another photograph": {7, 1, func(w *window) {
			w.Press("new")
			w.Type("title", "a")
			drag(w, "a.jpg")
			w.Press("replace_picture")
			w.ChooseFile("b.jpg")
		}},
	} {
		w := as(t, contenttest.Editor)
		w.Touches = 0
		c.task(w)
		w.Press("publish")
		equal(t, name, []int{w.Touches, len(w.Item("a").Live.Content.Media)}, []int{c.touches, c.pictures})
	}
}

func TestPicturesThatCannotJoinWaitInTheList(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Countdown)
	w.Type("title", "Objazd", "at", "4.12")
	equal(t, "a button for files", w.HasControl("choose_file"), false)
	drop(w, "Mapa.pdf")
	w.WantText("nie pokazuje zdjęć", "jako niezapisane: Mapa")
	w.Press("publish")
	w.Edit("Mapa")
	w.Press("publish")
	equal(t, "pictures", []int{len(w.Item("Objazd").Live.Content.Media), len(w.Item("Mapa").Live.Content.Media)}, []int{0, 2})
}

func TestErasingAPictureKeepsTheRestOfANoticeAndOfItsUnsavedEdition(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	drop(w, "a.jpg")
	w.Press("shows_children")
	w.Type("title", "Konkurs", "consent", "Teczka", "consent_until", "30.06")
	w.Press("publish", "edit")
	w.Type("text", "Dopisane", "alt", "Zosia")
	w.Press("back")
	w.Pick("items", string(w.Item("Konkurs").ID))
	w.Press("consent_withdrawn")
	w.Pick("works", "0")
	w.Press("erase_works")
	w.Advance(time.Minute)
	equal(t, "the screen, and files", []any{w.ShownTitle("foyer"), len(w.State.Signage.Files()), len(w.Saved.Files())}, []any{"Konkurs", 0, 0})
	disk, _ := json.Marshal(w.Saved)
	equal(t, "her text, the child's name", []bool{strings.Contains(string(disk), "Dopisane"), strings.Contains(string(disk), "Zosia")}, []bool{true, false})
}

func TestUndoBringsBackNoErasedPicture(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg", "b.jpg")
	w.Press("shows_children")
	w.Type("consent", "Teczka", "consent_until", "30.06")
	w.Press("publish", "edit")
	drop(w, "c.jpg")
	w.Press("only_new")
	equal(t, "undo before", w.HasControl("undo_file"), true)
	w.ApplyCommand(signage.EndConsent{Item: w.Item("a").ID, Files: w.Item("a").Live.Content.Files()[:1]})
	equal(t, "undo afterwards", w.HasControl("undo_file"), false)
}

func TestCroppingGoesWithTheFirstPicture(t *testing.T) {
	for _, way := range []string{"later", "remove_row", "drag"} {
		for n, want := range []bool{false, true} {
			w := as(t, contenttest.Editor)
			w.Press("new")
			w.Type("title", "Piknik")
			drop(w, "a.jpg", "b.jpg", "c.jpg")
			if row := rowsIn(w, "media")[n].ID; way == "drag" {
				w.Send(page.Moved{ID: "media", Row: row, To: 2})
			} else {
				w.Pick("media", row)
				w.Press(way)
			}
			if way == "later" {
				w.Press("done")
			}
			w.Press("publish")
			equal(t, "cropped after "+way, w.Item("Piknik").Live.Content.Cropped, want)
		}
	}
}

func TestTheFileButtonSaysThatItAddsOnceANoticeHasAPicture(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Koncert")
	for _, step := range []struct{ label, file string }{{"Wybierz zdjęcie", "scena.jpg"}, {"Dodaj zdjęcia", "mapa.jpg"}} {
		button, _ := w.Model.Page().Item("choose_file")
		equal(t, "the button", i18n.Localize("pl", button.Label), step.label)
		w.Press("choose_file")
		w.ChooseFile(step.file)
	}
	w.Press("publish")
	equal(t, "pictures", len(w.Item("Koncert").Edition().Content.Media), 2)
}

func TestARemovedPictureCannotBeRestoredOnceErased(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg", "b.jpg")
	w.Press("shows_children")
	w.Type("consent", "Teczka", "consent_until", "30.06")
	w.Press("publish", "edit")
	w.Pick("media", "Zdjęcie 1")
	w.Press("remove_row")
	w.Advance(20 * time.Second)
	equal(t, "offered before", w.HasControl("restore_row"), true)
	w.ApplyCommand(signage.EndConsent{Item: w.Item("a").ID, Files: w.Item("a").Live.Content.Files()[:1]})
	equal(t, "offered afterwards", w.HasControl("restore_row"), false)
}
