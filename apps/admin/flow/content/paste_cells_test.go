package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

const (
	programmeCells = "Lp.\tData\tDzień tygodnia\tGodzina\tWydarzenie\tMiejsce\n" +
		"1\t02.02.2027\twtorek\t17.00\tKlub Seniora: wieczór wspomnień\tSala kameralna\n" +
		"2\t5 i 12 lutego\tpiątek\t16.30\tWarsztaty ceramiczne dla dzieci\tPracownia\n" +
		"3\t06.02.2027\tsobota\t19.00\tBal karnawałowy\tSala widowiskowa\n"
	feeCells  = "Usługa\tCena\nSala\t100 zł\nRzutnik\t20 zł"
	weekHours = "Poniedziałek: 8.00 - 15.00\nWtorek: 8.00 - 20.00\nŚroda: 8.00 - 20.00\nSobota: 10.00 - 14.00\nNiedziela: nieczynne"
)

func pastingCells(t *testing.T, cells string) *window {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Clipboard = content.Pasted{Cells: cells}
	w.Press("paste")
	return w
}

func hasBlock(w *window, id string) bool {
	_, found := w.Model.Page().Block(id)
	return found
}

func TestCellsStayATableUnlessAProgrammeIsChosen(t *testing.T) {
	for presses, want := range map[string][]any{
		"":                   {signage.Table, 0, 3},
		"as_events":          {signage.Events, 4, 0},
		"as_events as_table": {signage.Table, 0, 3},
	} {
		w := pastingCells(t, "Luty w GOK\n"+programmeCells)
		w.Press("first_line")
		w.Press(strings.Fields(presses)...)
		w.Press("publish")
		c := w.Item("Luty w GOK").Live.Content
		equal(t, presses, []any{c.Kind, len(c.Data.Events), len(c.Data.Table.Rows)}, want)
		equal(t, "the text beside the title", c.Text.PL, "")
	}
}

func TestOnlyCellsOfComingEventsAreOfferedAsAProgramme(t *testing.T) {
	for _, cells := range []string{feeCells, "Data\tWydarzenie\n02.02.2026\tBal\n06.03.2026\tKoncert"} {
		w := pastingCells(t, cells)
		equal(t, cells, []bool{hasBlock(w, "table_lines"), w.HasControl("as_events")}, []bool{true, false})
	}
}

func TestTheWayBackFromCellsKeepsHerTitle(t *testing.T) {
	w := pastingCells(t, feeCells)
	w.Clipboard = content.Pasted{Text: "Cennik wynajmu sal"}
	w.Type("title", "Cennik wynajmu sal")
	w.Press("as_pasted")
	equal(t, "title and text", shownIn(w, "title", "text"), []string{"Cennik wynajmu sal", "Usługa; Cena\nSala; 100 zł\nRzutnik; 20 zł"})
}

func TestPastedHoursBecomeATable(t *testing.T) {
	for text, want := range map[string][]any{
		weekHours: {"", 5},
		"Biblioteka\npon. - pt. 8-16\nsobota 9-13":  {"Biblioteka", 2},
		"Kasa: 8.00 - 14.00\nCzytelnia: 9:00–17:00": {"", 2},
	} {
		w := pasting(t, signage.Notice, "title", text)
		w.Type("title", "Godziny")
		w.Press("publish", "end_week")
		c := w.State.Signage.Items[0].Live.Content
		equal(t, text, []any{c.Text.PL, len(c.Data.Table.Rows)}, want)
	}
}

func TestANoticeThatMentionsHoursStaysOne(t *testing.T) {
	for _, text := range []string{
		"Dyżur radnego\nWtorek: 15.00 - 17.00",
		"24 grudnia pracujemy krócej\nKasa: 8.00 - 11.00\nCzytelnia: 8.00 - 12.00",
		"Brak wody\nul. Polna: 8.00 - 12.00\nul. Leśna: 12.00 - 14.00",
		"Konkurs\nZapisy: 1.03 - 15.03\nGłosowanie: 5.10 - 12.10",
		"Grupy wiekowe\nMłodsza: 7-9\nStarsza: 10-12",
	} {
		equal(t, text, hasBlock(pasting(t, signage.Notice, "title", text), "table_lines"), false)
	}
}

func TestPastedHoursStayOffTheSlideOfTheCalendarsHours(t *testing.T) {
	w := pasting(t, signage.Hours, "text", weekHours)
	w.Press("publish")
	equal(t, "items and text", []any{len(w.State.Signage.Items), fieldValue(w, "text")}, []any{0, weekHours})
	w.Press("as_table", "publish", "end_week")
	equal(t, "rows", len(w.Item("Godziny otwarcia").Live.Content.Data.Table.Rows), 5)

	const till = "Kasa: 8.00 - 14.00\nCzytelnia: 9.00 - 15.00"
	w = pasting(t, signage.Hours, "text", till)
	w.Press("publish")
	equal(t, "hours that add to the calendar's", w.Item("Godziny otwarcia").Live.Content.Text.PL, till)
}

func TestCancellingNamesTheTablesThatAnnounceTheEvent(t *testing.T) {
	for row, isNamed := range map[string]bool{
		"05.12.2026;Teatr":               true,
		"2026-12-05;Teatr":               true,
		"05/12;Teatr":                    true,
		"5.12;Teatr":                     true,
		"5 December;Teatr":               true,
		"5 listopada i 12 grudnia;Teatr": false,
		"5 i 12 grudnia;Teatr":           true,
		"sobota;Koncert Noworoczny":      true,
		"15.12.2026;Koncert kolęd":       false,
		"Bilet na koncert;20 zł":         false,
		"05.12.2026;Koncert odwołany":    false,
	} {
		w := as(t, contenttest.Editor)
		grid := signage.Grid{Header: []string{"Kiedy", "Co"}, Rows: [][]string{strings.Split(row, ";")}}
		hangIn(w, "gok", "Grudzień", signage.Content{Kind: signage.Table, Data: signage.Data{Table: grid}})
		hangIn(w, "gok", "Godziny otwarcia", signage.Content{Kind: signage.Hours})
		publish(w, "Koncert Noworoczny", "at", "5.12 12:00")
		equal(t, row+" before", w.HasControl("edit_table0"), false)
		w.Press("call_off")
		equal(t, row+" in the form", []bool{w.HasControl("edit_table0"), hasBlock(w, "others")}, []bool{isNamed, false})
		w.Press("mark")
		equal(t, row+" afterwards", w.HasControl("edit_table0"), isNamed)
		if isNamed {
			w.Press("edit_table0")
			equal(t, "opened", fieldValue(w, "title"), "Grudzień")
		}
	}
}

func TestThePlaylistSaysWhichDayItUnderstood(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("round")
	field, _ := w.Model.Page().Block("moment")
	equal(t, "no hint for now", field.Hint.Empty(), true)
	w.Type("moment", "sobota")
	field, _ = w.Model.Page().Block("moment")
	equal(t, "hint", field.Hint.Literal, "sobota, 28 listopada 2026")
}

func TestTheTileForWarningsIsInTheFirstRow(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	tiles, _ := w.Model.Page().Block("kinds")
	equal(t, "second tile", tiles.Rows[1].ID, string(signage.Warnings))
}
