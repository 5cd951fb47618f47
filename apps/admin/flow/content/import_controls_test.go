package content_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

func TestAGalleryOfAWholeFolderAsksForConsent(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Gallery)
	w.Press("choose_file")
	equal(t, "a PDF is listed", slices.Contains(w.Dialog.Endings, ".pdf"), true)
	w.Press("choose_folder")
	equal(t, "the dialog", w.Dialog.Purpose, page.OpenFolder)
	w.ChooseFile("/klasa")
	w.Press("shows_children")
	w.Type("title", "Rysunki", "consent", "Segregator 4", "consent_until", "1.01.2026")
	w.Press("publish")
	w.WantText("Zgoda wygasa, zanim", "Zdjęcie 2")
	w.Type("consent_until", "30.06")
	w.Press("publish")
	equal(t, "consent", w.Item("Rysunki").Live.Consent.Record, "Segregator 4")
	w.Press("new")
	drop(w, "a.jpg")
	equal(t, "a notice with a picture asks", w.HasControl("shows_children"), true)
}

func TestChoosingColumns(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Wyniki.xlsx")
	w.Pick("shown_columns", "Q")
	w.WantText("Limit kolumn to 16")
	for column := range strings.FieldsSeq("B C D E F G H I J K L M N O P A") {
		w.Pick("shown_columns", column)
	}
	w.WantText("co najmniej jedną")
	w.Type("table_lines", "", "table_lines", "A\na2", "table_lines", "A\na2\na1\na3")
	w.Press("back")
	w.Advance(time.Minute)
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Edit("Wyniki")
	w.Pick("shown_columns", "Q")
	w.Pick("shown_columns", "C")
	w.Press("publish")
	equal(t, "table", w.Item("Wyniki").Live.Content.Data.Table.Rows, [][]string{{"a2", "c2", "q2"}, {"a1", "c1", "q1"}, {"a3", "", ""}})
	equal(t, "omitted", len(w.Item("Wyniki").Live.Content.Data.Table.Omitted.Columns), 0)
}

func TestAColumnWithoutRoomIsStillNamedOnceItsFileIsGone(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Wyniki.xlsx")
	w.Press("publish")
	equal(t, "omitted", w.Item("Wyniki").Live.Content.Data.Table.Omitted.Columns, []string{"Q"})
	w.Edit("Wyniki")
	w.WantText("Kolumny poza ekranem: Q")
}

func TestASlowFileDoesNotDisturbOtherWork(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.DefersIntents = true
	drop(w, "Występ.mp4")
	w.Press("new")
	w.Type("title", "Pomyłka")
	w.Press("discard", "new")
	w.Type("title", "Brak wody", "at", "jutro")
	w.Press("publish")
	_, sent := w.PendingIntents()[len(w.PendingIntents())-1].(feed.Send)
	equal(t, "published during the import", sent, true)
	w.Press("back", "new")
	w.Type("title", "Koncert")
	w.RunPendingIntents()
	w.Type("place", "Sala")
	w.Press("publish")
	equal(t, "place", w.Item("Koncert").Live.Content.Place, "Sala")
	w.Pick("items", "Występ")
}

func TestALostFileIsToldAndCanBeAddedAgain(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg", "b.jpg")
	w.Press("publish")
	w.LostFiles = w.Item("a").Live.Content.Files()[1:]
	w.Advance(5 * time.Minute)
	w.WantText("brak pliku")
	w.Pick("items", "a")
	w.Press("why")
	w.WantText("Brakuje pliku")
	w.Press("back", "edit")
	drop(w, "b.jpg")
	w.Press("publish")
	w.WantText("opublikowane")
	equal(t, "pictures", len(w.Item("a").Live.Content.Media), 2)
}

func TestUnsavedWorkGetsItsFilesBackAtTheSignIn(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg")
	w.Advance(time.Minute)
	w.Press("sign_out")
	w.LostFiles = w.Saved.Files()
	w.Advance(60 * time.Hour)
	equal(t, "lost over the weekend", len(w.LostFiles), 1)
	w.SignIn(contenttest.Editor)
	w.Advance(time.Second)
	equal(t, "lost after the sign-in", len(w.LostFiles), 0)
}

func TestAnExportedListIsNotHeadedByItsFileName(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "00001.vcf")
	w.Press("publish")
	equal(t, "kind", w.Item("Kontakty").Live.Content.Kind, signage.Contacts)
}
