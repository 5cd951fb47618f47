package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func TestTheTimeOfShowingIsAskedOnlyOnTheFirstTab(t *testing.T) {
	for kind, date := range map[signage.Kind]string{
		signage.Notice: "Termin wydarzenia", signage.Outage: "Termin awarii lub prac", signage.Countdown: "Odliczaj do",
		signage.Gallery: "", signage.Film: "", signage.Table: "", signage.Events: "", signage.Hours: "", signage.Map: "",
	} {
		w := as(t, contenttest.Editor)
		begin(w, kind)
		w.Type("title", "Ferie")
		w.WantText("Wyświetlaj od", "Wyświetlaj do", date)
		w.ChooseImportance("alone")
		w.Press("part_more")
		equal(t, string(kind)+": under More", w.HasControl("from") || w.HasControl("until"), false)
		w.Press("part_when")
		equal(t, string(kind)+": on the second tab", w.HasControl("from") || w.HasControl("until"), false)
	}
}

func TestOneWarningHasOnlyItsOwnTimesOnTheFirstTab(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Warnings)
	w.Type("title", "Silny wiatr")
	equal(t, "the first tab", []bool{w.HasControl("ends"), w.HasControl("until")}, []bool{true, false})
	w.Press("part_when")
	w.Type("from", "20.12", "until", "10.12")
	w.Press("part_content", "publish")
	equal(t, "the wrong field is shown", w.HasControl("until"), true)
}

func TestAnEndBeforeTheBeginningLeadsToItsField(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Zapisy", "from", "20.12", "until", "10.12")
	w.Press("part_when", "publish")
	w.WantText("Koniec musi być później")
	equal(t, "the field is shown", w.HasControl("until"), true)
}

func TestNoEndCanBeTyped(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.EndAnswer = ""
	publish(w, "Regulamin", "until", "Bezterminowo")
	equal(t, "endless", w.Item("Regulamin").Live.ForEver, true)
}
