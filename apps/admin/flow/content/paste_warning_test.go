package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/queue"
	"okienko/office/signage"
)

const pastedCells = "Przystanek\tOdjazd\nRynek\t7.05\nSzkoła\t7.15"

func TestAWarningAsPastedKeepsNoOldName(t *testing.T) {
	for _, field := range []string{"title", "text"} {
		w := pastingHeaded(t, signage.Warnings, field, pastedWarning)
		w.Press("as_pasted")
		equal(t, field, shownIn(w, "title", "text", "title:item"), []string{"", pastedWarning, ""})
	}
}

func TestALongWarningStaysInItsForm(t *testing.T) {
	advice := strings.TrimSpace(strings.Repeat("Nie parkuj pod drzewami. ", 30))
	for _, field := range []string{"title", "text"} {
		w := pastingHeaded(t, signage.Warnings, field, "Silny wiatr\n"+advice)
		equal(t, field, shownIn(w, "title", "text", "title:item"), []string{"Silny wiatr", advice, ""})
		w.Press("publish")
		w.WantText("Popraw zaznaczone pole")
	}
}

func TestASecondPastedWarningDoesNotNameTheItem(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Warnings)
	w.Type("title", "Grad")
	w.Press("add_warnings")
	w.Clipboard.Text = pastedWarning
	w.Type("title:row", pastedWarning)
	w.Press("first_line", "done")
	equal(t, "rows and name", append(namesIn(w, "warnings"), fieldValue(w, "title")), []string{"Grad", "Silny wiatr", ""})
}

func TestAWarningsLookKeepsTheTranslation(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "title", pastedWarning)
	w.Send(page.Chose{ID: "title", Option: 1})
	w.Type("title:en", "Strong wind", "text:en", "Do not park under trees.")
	w.Send(page.Chose{ID: "title:en", Option: 0})
	w.Press("pasted_look", "publish")
	c := w.Item("Silny wiatr").Live.Content
	got := c.Data.Warnings[0]
	equal(t, "English", []string{got.Title.EN, got.Text.EN, c.Text.EN}, []string{"Strong wind", "Do not park under trees.", ""})
}

func TestTheWayBackLosesNoFieldOfALook(t *testing.T) {
	for field, text := range map[string]string{"issuer": pastedWarning, "streets": pastedOutage} {
		w := pasting(t, signage.Notice, "title", text)
		w.Press("pasted_look")
		w.Type(field, "Łazy")
		equal(t, field, w.HasControl("as_pasted"), false)
	}
}

func TestTheWayBackKeepsAWarningsTimes(t *testing.T) {
	w := pasting(t, signage.Notice, "title", pastedWarning)
	w.Press("pasted_look")
	keepAsPasted(w)
	w.Press("publish")
	c := w.State.Signage.Items[0].Live.Content
	equal(t, "times", []queue.Moment{c.At, c.Until}, []queue.Moment{onNovember(23, 18), onNovember(24, 6)})
}

func TestTheWayBackLeavesNoFaultInAHiddenField(t *testing.T) {
	w := pasting(t, signage.Notice, "title", pastedWarning)
	w.Press("pasted_look")
	w.Type("ends", "kiedyś")
	keepAsPasted(w)
	w.Press("publish")
	equal(t, "text", w.State.Signage.Items[0].Live.Content.Text.PL, pastedWarning)
}

func TestAPastedClosureIsNotMadeTodays(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "title", "Biblioteka nieczynna\nRemont zaplanowano na 25 listopada.")
	w.Press("closes")
	equal(t, "the date", fieldValue(w, "at"), "")
	w.Press("publish")
	equal(t, "published or asked for an end", []bool{len(w.State.Signage.Items) > 0, w.HasControl("end_week")}, []bool{false, false})
}

func TestOneClickGivesCellsAsText(t *testing.T) {
	fromList := as(t, contenttest.Editor)
	fromList.EndAnswer = ""
	fromList.Clipboard.Cells = pastedCells
	fromList.Press("paste")
	for _, w := range []*window{fromList, pasting(t, signage.Notice, "text", pastedCells)} {
		keepAsPasted(w)
		w.Press("publish", "end_none")
		c := w.State.Signage.Items[0].Live.Content
		equal(t, "content", []any{c.Kind, c.Text.PL, len(c.Data.Table.Rows)}, []any{signage.Notice, "Przystanek; Odjazd\nRynek; 7.05\nSzkoła; 7.15", 0})
	}
}

func TestCellsStayInTheTextOfADatedNotice(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Clipboard.Cells = pastedCells
	w.Type("title", "Dowóz", "at", "25.11", "text", pastedCells)
	equal(t, "title and date", shownIn(w, "title", "at"), []string{"Dowóz", "25.11"})
}

func TestPastedCellsAskAboutADoubtfulFirstRow(t *testing.T) {
	w := pasting(t, signage.Notice, "text", "Łazy\tJan Nowak\nWola\tAnna Lis\nBrody\tEwa Maj")
	w.Type("title", "Sołtysi")
	w.Press("publish")
	w.WantText("Najpierw wybierz")
	w.Press("table_first_row", "publish", "end_week")
	equal(t, "rows", len(w.Item("Sołtysi").Live.Content.Data.Table.Rows), 3)
}

func TestAWarningsFormShowsABegunConsent(t *testing.T) {
	w := pasting(t, signage.Notice, "title", pastedWarning)
	w.Press("part_more")
	w.Type("consent", "Segregator 3")
	w.Press("part_content", "pasted_look")
	equal(t, "the consent", fieldValue(w, "consent"), "Segregator 3")
}
