package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

const (
	mailHeader = "Od: Jan Wrona <jan@zgk.example>\nDo: Ewa Lis\nTemat: PD: opony\n\n"
	quotedList = "\n\n> Lista: https://zgk.example/lista\n> Jan Kowalski, cukrzyca"
)

func TestAPastedMailLosesItsHeaderAndQuotation(t *testing.T) {
	const mail = mailHeader + "Zbiórka opon\nOpony przyjmuje PSZOK." + quotedList
	onList := as(t, contenttest.Editor)
	onList.Clipboard.Text = mail
	onList.Press("paste")

	for _, w := range []*window{onList, pasting(t, signage.Notice, "title", mail), pasting(t, signage.Notice, "text", mail)} {
		w.Press("first_line")
		c := enlargedPage(w).Content
		equal(t, "title, text and link", []string{c.Title.PL, c.Text.PL, c.Link}, []string{"Zbiórka opon", "Opony przyjmuje PSZOK.", ""})
		w.WantText("Pominięto nagłówki maila")
		equal(t, "a second way back", w.HasControl("whole_mail"), false)

		w.Press("as_pasted")
		equal(t, "as pasted", fieldValue(w, "text"), mail)
		equal(t, "the note afterwards", w.HasControl("mail_lines"), false)
	}
}

func TestAMailPastedBesideOtherTextCanBePutBack(t *testing.T) {
	const mail = mailHeader + "Zbiórka trwa." + quotedList
	for pasted, want := range map[string]string{
		"Opony.\n" + mail: "Opony.\nZbiórka trwa.",
		mail + "\nOpony.": "Zbiórka trwa.\nOpony.",
	} {
		w := as(t, contenttest.Editor)
		w.Press("new")
		w.Type("title", "Zbiórka", "text", "Opony.", "text", pasted)
		equal(t, "the text", fieldValue(w, "text"), want)

		w.Press("whole_mail")
		text := fieldValue(w, "text")
		equal(t, text, strings.Contains(text, mailHeader) && strings.Contains(text, "> Jan Kowalski"), true)
		w.Type("text", text+"!")
		equal(t, "after typing on", fieldValue(w, "text"), text+"!")
	}
}

func TestATableInAMailIsStillATable(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Clipboard = content.Pasted{Cells: "Od:\tjan@zgk.example\nTemat:\tceny\n\nOdpady\tCena\nOpony\t10\nGruz\t20"}
	w.Press("paste")
	equal(t, "the header", enlargedPage(w).Content.Data.Table.Header, []string{"Odpady", "Cena"})
	equal(t, "the sender is in the form", strings.Contains(w.Text(), "jan@"), false)
	w.WantText("Pominięto nagłówki maila")
	w.Press("as_pasted")
	equal(t, "as pasted", strings.Contains(fieldValue(w, "text"), "jan@zgk.example"), true)
}

func TestAMailedProgrammeLosesItsHeader(t *testing.T) {
	const rows = "5.12 17:00 Jasełka\n6.12 12:00 Mikołajki"
	for _, paste := range []func(*window){
		func(w *window) { w.Press("paste") },
		func(w *window) { w.Type("event_lines", w.Clipboard.Text) },
	} {
		w := as(t, contenttest.Editor)
		begin(w, signage.Events)
		w.Clipboard.Text = mailHeader + rows
		paste(w)
		equal(t, "the rows", fieldValue(w, "event_lines"), rows)
		w.Press("whole_mail")
		equal(t, "as pasted", fieldValue(w, "event_lines"), mailHeader+rows)
	}
}
