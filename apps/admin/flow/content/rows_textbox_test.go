package content_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

func boxText(w *window, id string) string {
	b, _ := w.Model.Page().Block(id)
	return b.Value
}

func correctIn(w *window, id, old, with string) {
	w.Type(id, strings.Replace(boxText(w, id), old, with, 1))
}

// correctCell types over a cell of a table's box, whose line 0 has the headings.
func correctCell(w *window, line, cell int, text string) {
	lines := strings.Split(boxText(w, "table_lines"), "\n")
	cells := strings.Split(lines[line], ";")
	cells[cell] = text
	lines[line] = strings.Join(cells, ";")
	w.Type("table_lines", strings.Join(lines, "\n"))
}

// reopenDraft restarts the window with the only draft changed on the disk.
func reopenDraft(w *window, title string, change func(*content.EditBuffer)) {
	w.Press("back")
	w.Advance(time.Minute)
	change(&w.Saved[contenttest.Editor][0])
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Edit(title)
}

func TestAPastedProgrammeNamesItsUnclearLineAndKeepsIt(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Events)
	w.Type("title", "Zima", "event_lines", "5.12, godz. 17:00 – Jasełka\nwkrótce – Kulig")
	w.WantText("Wiersz 2: „wkrótce – Kulig”")
	w.Clipboard.Cells = "•\t3.01 Kolędy\n•\t4.01 Bal"
	w.Press("paste", "publish")
	w.WantText("Popraw zaznaczone")
	reopenDraft(w, "Zima", func(*content.EditBuffer) {})
	correctIn(w, "event_lines", "wkrótce", "6.12")
	w.Press("publish")
	w.Edit("Zima")
	equal(t, "lines", boxText(w, "event_lines"), "5.12.2026 17:00; Jasełka\n6.12.2026; Kulig\n3.01.2027; Kolędy\n4.01.2027; Bal")
}

func TestAnOldDraftWithAnOpenRowKeepsAllThroughCutAndPaste(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Events)
	w.Type("title", "Zima")
	old := signage.Event{Title: "Joga", From: at(12, 5, 10), Until: at(12, 5, 12), Continues: true}
	reopenDraft(w, "Zima", func(d *content.EditBuffer) {
		d.Edition.Content.Data.Events, d.List = []signage.Event{old}, "events"
		d.Typed["ends"] = content.TypedText{Text: "po obiedzie", Error: phrase.T("editor.fault.date"), Position: d.Position}
	})
	w.WantText("Joga\npo obiedzie", "niedokończona")
	w.Type("event_lines", "", "event_lines", "6.12 Kulig\n5.12.2026 10:00; Joga")
	w.Press("publish")
	equal(t, "event", w.Item("Zima").Live.Content.Data.Events[0], old)
}

func TestATypedEndIsMarkedAsReal(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Events)
	w.Type("title", "Zima", "event_lines", "5.12 10-11 Joga")
	w.Press("publish")
	equal(t, "real end", w.Item("Zima").Live.Content.Data.Events[0].RealEnd, true)
}

func TestAChartIsTypedLetterByLetterAndAFileReplacesItsLines(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Chart)
	w.Type("title", "Odpady")
	for _, letter := range "Szkło 12,5\nPapier: 30\nMetal - 4" {
		w.Type("table_lines", boxText(w, "table_lines")+string(letter))
	}
	w.Press("publish")
	equal(t, "figures", w.Item("Odpady").Live.Content.Data.Table.Columns[1].Values, []string{"12.5", "30", "4"})
	w.Edit("Odpady")
	correctIn(w, "table_lines", "30", "31")
	drop(w, "Sekcje.csv")
	equal(t, "the box has the file", strings.Contains(boxText(w, "table_lines"), "Teatr"), true)
}

func TestARowsButtonsStayAndRemovingIsUndone(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Gallery)
	drop(w, "a.jpg", "b.jpg")
	w.Pick("media", "Zdjęcie 1")
	buttons := func() (ids []string) {
		order, _ := w.Model.Page().Block("order")
		for _, b := range append(order.Items, w.Model.Page().Buttons...) {
			ids = append(ids, b.ID)
		}
		return ids
	}
	first := buttons()
	w.Press("next_slide", "next_slide")
	equal(t, "buttons of the last picture", buttons(), first)
	w.Type("caption", "Ola")
	w.Press("remove_row")
	w.WantText("Usunięto: Zdjęcie 2")
	w.Press("undo")
	w.WantText("Ola")
	w.Press("remove_row")
	w.Advance(20 * time.Second)
	w.Press("restore_row")
	w.WantText("Ola")
	w.Press("remove_row")
	w.Type("title", "Wiosna")
	equal(t, "undo, which would lose the title", w.HasControl("restore_row"), false)
}

func TestACancelledRowOutlastsCuttingPastingAndACorrectedTypo(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Events)
	w.Type("title", "Zima", "event_lines", "5.12 17:00 Kopcuiszek\n6.12 Kulig")
	w.Press("publish")
	rows := func() []signage.Event { return w.State.Signage.Rows(w.Item("Zima"), w.Now) }
	w.ApplyCommand(signage.Cancelling(signage.Announcement{Item: w.Item("Zima"), Row: rows()[0]}))
	w.Edit("Zima")
	w.Type("event_lines", "", "event_lines", "6.12 Kulig\n5.12 17:00 Kopciuszek\n4.12 Bal")
	w.Press("publish")
	marks := map[string]bool{}
	for _, e := range rows() {
		marks[e.Title] = e.Cancelled
	}
	equal(t, "marks", marks, map[string]bool{"Bal": false, "Kopciuszek": true, "Kulig": false})
}
