package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func TestABudgetIsUnderstoodAgainAfterEachEdit(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Budżet.xlsx")
	w.WantText("a nie za części: Razem", "Wczytano „Wydatki”")
	correctCell(w, 3, 3, "1,5 mln zł")
	w.Press("publish")
	c := w.Item("Wydatki gminy").Live.Content
	equal(t, "shape", c.Shape, signage.Progress)
	equal(t, "footnote", c.Footnote.PL, "* dane wstępne")
	equal(t, "executed", c.Data.Table.Columns[3].Values, []string{"31900000", "112400000", "1500000", "144300000"})
	equal(t, "what the office learns of the file", c.Data.Table.Outline, signage.Outline{})
}

func TestAnotherSheetBringsItsTitleAndShape(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Budżet.xlsx")
	w.Pick("table_aside", "=3")
	equal(t, "rows, with that of the columns' numbers", strings.Count(boxText(w, "table_lines"), "\n"), 5)
	w.Pick("table_sheet", "Okładka")
	w.WantText("Nie ma tam tabeli")
	w.Pick("table_sheet", "Dochody")
	w.Pick("table_headings", "Bez nagłówków")
	w.Press("publish")
	c := w.Item("Dochody gminy").Live.Content
	equal(t, "kind", c.Kind, signage.Table)
	equal(t, "first row", c.Data.Table.Rows[0], []string{"Źródło", "Kwota"})
}

func TestACorrectionOutlastsPublishingAndRenaming(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Sekcje.csv")
	w.Pick("table_sums", "Teatr")
	w.Press("publish")
	w.Edit("Sekcje")
	correctIn(w, "table_lines", "Teatr", "Zapisani")
	w.Press("publish")
	equal(t, "sums", w.Item("Sekcje").Live.Content.Data.Table.Sums, []signage.Sum{{Row: 2}})
}

func TestALeagueHighlightsTheTownsTeam(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Liga.csv")
	w.Press("publish")
	c := w.Item("Liga").Live.Content
	equal(t, "league", []any{c.Shape, c.Highlight, len(c.Data.Table.Header)}, []any{signage.League, "FC Próbna", 8})
}

func TestPastedCellsBecomeATable(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Clipboard.Cells = "Przystanek\tOdjazd\r\nRynek\t7.05\r\n"
	w.Press("new", "paste")
	w.Type("title", "Autobus")
	w.Press("publish")
	equal(t, "cells", w.Item("Autobus").Live.Content.Data.Table.Rows, [][]string{{"Rynek", "7.05"}})
}

func TestTheLinesOfAFileGoWithItsTableOrAreNamed(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Północ.csv")
	drop(w, "Południe.csv")
	equal(t, "a warning of lines", strings.Contains(w.Text(), "znad tabeli"), false)
	w.Pick("highlight", "Jaworowa")
	w.Press("publish")
	c := w.Item("Odśnieżanie").Live.Content
	equal(t, "text and footnote", []string{c.Text.PL, c.Footnote.PL}, []string{"Rejon południowy", "Uwaga: przestaw auto."})
	equal(t, "the long cell is whole", strings.HasSuffix(c.Data.Table.Rows[0][0], "Zielna"), true)
	w.Edit("Odśnieżanie")
	drop(w, "Północ.csv")
	w.WantText("znad tabeli lub spod niej: „Rejon północny”")
}

func TestNextWeeksFileKeepsHerChoicesAndOffersItsTitle(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Grafik6.csv")
	w.Pick("shown_columns", "Tel. prywatny")
	w.Pick("table_series", "Stawka")
	w.Type("footnote", "", "until", "24.12")
	w.Press("publish")
	w.Edit("Grafik na 6")
	drop(w, "Grafik7.csv")
	w.WantText("inny tytuł: „Grafik na 7. tydzień”", "Tel. prywatny.")
	w.Press("table_title")
	drop(w, "Grafik7.csv")
	equal(t, "an offer of the same title", w.HasControl("table_title"), false)
	w.Press("publish")
	c := w.Item("Grafik na 7. tydzień").Live.Content
	equal(t, "first row", c.Data.Table.Rows[0], []string{"Joga", "14", "90"})
	equal(t, "figures to chart", c.Data.Table.Reading.Series, []string{"Miejsca"})
	equal(t, "text", c.Text.PL+c.Footnote.PL, "")
}
