package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

func shownIn(w *window, ids ...string) (values []string) {
	for _, id := range ids {
		b, _ := w.Model.Page().Block(id)
		values = append(values, b.Value)
	}
	return values
}

func TestAWarningIsOneForm(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Warnings)
	w.Pick("level", "Drugi")
	w.Type("text", "Zamknij okna.", "ends", "jutro 6:00", "issuer", "Wójt")
	w.Press("publish")
	w.WantText("Wpisz tytuł.")
	w.Type("title", "Silny wiatr")
	w.Send(page.Chose{ID: "title", Option: 1})
	w.Type("title:en", "Strong wind", "text:en", "Close the windows.")
	w.Press("publish")
	c := w.Item("Silny wiatr").Live.Content
	got := c.Data.Warnings[0]
	equal(t, "the warning", got, signage.Warning{
		ID: got.ID, Title: signage.Text{PL: "Silny wiatr", EN: "Strong wind"}, Text: signage.Text{PL: "Zamknij okna.", EN: "Close the windows."},
		Level: signage.Orange, From: contenttest.Morning, Until: at(11, 24, 6), Issuer: "Wójt",
	})
	equal(t, "the item's title and text", []signage.Text{c.Title, c.Text}, []signage.Text{got.Title, {}})
}

func TestASecondWarningComesAndGoes(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Warnings)
	w.Type("title", "Wiatr", "text", "Zamknij okna.", "ends", "kiedyś")
	w.Press("add_warnings")
	w.WantText("Popraw zaznaczone pole")
	w.Type("ends", "jutro")
	w.Press("add_warnings")
	equal(t, "the second's fields", shownIn(w, "title:row", "ends"), []string{"", ""})
	w.Type("title:row", "Grad")
	w.Press("done")
	equal(t, "rows", namesIn(w, "warnings"), []string{"Wiatr", "Grad"})
	w.Type("title", "Burze", "text", "Śledź komunikaty.")
	w.Pick("warnings", "Wiatr")
	w.Press("remove_row")
	equal(t, "the one form", shownIn(w, "title", "text", "title:item", "text:item"), []string{"Grad", "", "Burze", "Śledź komunikaty."})
	w.Type("title", "Duży grad")
	w.Press("publish", "level0_no")
	equal(t, "the warning of an item with its own name", w.Item("Burze").Live.Content.Data.Warnings[0].Title.PL, "Duży grad")
}

func TestAnErasedWarningDoesNotStandInForASource(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Warnings)
	w.Type("title", "W", "title", "")
	w.Press("source_add")
	w.Type("place", "Sanok")
	w.Press("source_save")
	equal(t, "the title's field", shownIn(w, "title"), []string{"Ostrzeżenia"})
	equal(t, "a list of warnings", w.HasControl("warnings"), false)
}

func TestAWarningThatNamesNoLevelIsAskedForOne(t *testing.T) {
	for answer, want := range map[string]signage.Level{"level0_1": signage.Yellow, "level0_3": signage.Red, "level0_no": signage.Advice} {
		w := pastingHeaded(t, signage.Notice, "text", "Silny wiatr\nIMGW ostrzega: porywy do 110 km/h.")
		w.Press("pasted_look", "publish")
		w.WantText("Jaki stopień ma ostrzeżenie „Silny wiatr”?")
		w.Press(answer, "end_day")
		equal(t, answer, w.Item("Silny wiatr").Live.Content.Data.Warnings[0].Level, want)

		w.Edit("Silny wiatr")
		w.Type("text", "Zamknij okna.")
		w.Press("publish")
		equal(t, "a correction is not asked again", w.Item("Silny wiatr").Live.Content.Data.Warnings[0].Text.PL, "Zamknij okna.")
	}
}
