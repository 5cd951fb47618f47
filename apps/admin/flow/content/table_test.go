package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func TestABudgetIsUnderstoodAgainAfterEachEdit(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Budżet.xlsx")
	w.Says("Wykres pominie: Kultura: b.d.", "a nie za części: Razem", "Wczytano „Wydatki”")
	w.Pick("rows", "921")
	w.Type("cell:3", "1,5 mln zł")
	w.Press("done", "publish")
	c := w.Item("Wydatki gminy").Live.Content
	equal(t, "shape", c.Shape, signage.Progress)
	equal(t, "footnote", c.Text.PL, "* dane wstępne")
	equal(t, "executed", c.Data.Table.Columns[3].Values, []string{"31900000", "112400000", "1500000", "144300000"})
	equal(t, "what the office learns of the file", c.Data.Table.Outline, signage.Outline{})
}

func TestAnotherSheetBringsItsTitleAndShape(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Budżet.xlsx")
	w.Pick("table_aside", "=3")
	w.Says("Poza tabelą zostało: „Wydatki gminy (w tys. zł); * dane wstępne”")
	w.Pick("table_sheet", "Okładka")
	w.Says("Nie ma tam tabeli")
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
	w.Pick("rows", "Teatr")
	w.Type("cell:0", "Zapisani")
	w.Press("done", "publish")
	equal(t, "sums", w.Item("Sekcje").Live.Content.Data.Table.Sums, []signage.Sum{{Row: 2}})
}

func TestALeagueHighlightsTheTownsTeam(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Liga.csv")
	w.Press("publish")
	c := w.Item("Liga").Live.Content
	equal(t, "league", []any{c.Shape, c.Highlight, len(c.Data.Table.Header)}, []any{signage.League, "FC Lesznowola", 8})
}
