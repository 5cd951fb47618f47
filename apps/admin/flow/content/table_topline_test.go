package content_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

const hireFees = "Wynajem;\nDla klubów;\nKort;40 zł\nHala;95 zł\nGoście;\nKort;60 zł\nHala;150 zł"

func pasteSheet(w *window, file string) {
	w.Clipboard.Cells = strings.ReplaceAll(file, ";", "\t")
	w.Press("paste")
}

func TestADoubtfulLineIsAskedAboutOnceAndCanBeMovedLater(t *testing.T) {
	w := as(t, contenttest.Editor)
	publishes := func(want ...string) {
		t.Helper()
		equal(t, "asked", w.HasControl("table_heads_section"), false)
		w.Press("publish")
		c := w.Item("Wynajem").Live.Content
		equal(t, "text, first row and last price", []string{c.Text.PL, c.Data.Table.Rows[0][0], c.Data.Table.Rows[len(c.Data.Table.Rows)-1][1]}, want)
		w.Edit("Wynajem")
	}
	pasteSheet(w, hireFees)
	w.Press("first_line")
	w.Press("publish")
	w.WantText("Najpierw wybierz", "„Dla klubów”")
	w.Press("table_heads_section")
	publishes("", "Dla klubów", "150 zł")
	pasteSheet(w, strings.Replace(hireFees, "150", "160", 1))
	publishes("", "Dla klubów", "160 zł")
	w.Pick("table_heads", "=table")
	publishes("Dla klubów", "Kort", "160 zł")
	pasteSheet(w, hireFees)
	publishes("Dla klubów", "Kort", "150 zł")
	w.Pick("table_heads", "=section")
	publishes("", "Dla klubów", "150 zł")
}

func TestAFullTableMakesRoomForItsFirstSection(t *testing.T) {
	w := as(t, contenttest.Editor)
	pasteSheet(w, hireFees+strings.Repeat("\nTor;7 zł", signage.MaxRows))
	w.Press("table_heads_section", "first_line", "publish")
	equal(t, "first row", w.Item("Wynajem").Live.Content.Data.Table.Rows[0][0], "Dla klubów")
}

func TestASourceKeepsTheAnswerAboutItsDoubtfulLine(t *testing.T) {
	for answer, want := range map[string]string{"section": "|Kluby", "table": "Kluby|Kort", "nothing": "|Kort"} {
		w := as(t, contenttest.Editor)
		shows := func(price, want string, asks bool) {
			t.Helper()
			w.ReportSheet("Kluby;\nKort;40 zł\nHala;95 zł\nInni najemcy;\nKort;60 zł\nHala;" + price)
			w.Advance(time.Second)
			g := w.State.Signage.Sources[0].Data.Table
			equal(t, answer, []any{g.Caption + "|" + g.Rows[0][0], w.HasControl("table_heads_table"), w.HasControl("table_show_1")}, []any{want, asks, false})
		}
		begin(w, signage.Table)
		w.Press("source_add")
		w.Type("address", "https://gok.example/cennik.csv")
		w.Press("source_save")
		shows("150 zł", "|Kort", true)
		w.Press("table_heads_" + answer)
		shows("150 zł", want, false)
		shows("170 zł", want, false)
		if answer == "section" {
			w.Press("source_edit")
			w.Pick("table_heads", "=table")
			w.Press("source_save")
			shows("170 zł", "Kluby|Kort", false)
		}
	}
}

func TestAStoredSourceKeepsItsReadingUntilSheAnswers(t *testing.T) {
	w := as(t, contenttest.Editor)
	agreed := &signage.Selection{Lines: signage.Choice{Shown: []string{"Wynajem Dla klubów"}}}
	w.ApplyCommand(signage.SetSource{Origin: signage.Origin{ID: "fees", Unit: "gok", Name: "Cennik", Format: signage.Spreadsheet, Address: "https://gok.example/a.csv", Selection: agreed}})
	caption := func() string {
		w.ReportSheet(hireFees)
		w.Advance(time.Second)
		return w.State.Signage.Sources[0].Data.Table.Caption
	}
	equal(t, "before", caption(), "Wynajem Dla klubów")
	begin(w, signage.Table)
	w.Pick("source", "Cennik")
	w.Press("table_heads_section")
	equal(t, "afterwards", caption(), "Wynajem")
}

func TestAnsweringAboutTheTopLineKeepsTypingThatHasAFault(t *testing.T) {
	w := as(t, contenttest.Editor)
	pasteSheet(w, hireFees)
	typed := boxText(w, "table_lines") + "\nSauna; 20 zł; za godzinę"
	w.Type("table_lines", typed)
	w.Press("table_heads_section")
	equal(t, "the box", boxText(w, "table_lines"), typed)
	correctIn(w, "table_lines", "; za godzinę", "")
	w.Press("table_heads_section", "first_line", "publish")
	rows := w.Item("Wynajem").Live.Content.Data.Table.Rows
	equal(t, "first and last row", []string{rows[0][0], rows[len(rows)-1][0]}, []string{"Dla klubów", "Sauna"})
}
