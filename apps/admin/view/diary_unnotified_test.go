package view_test

import (
	"testing"

	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
	"okienko/widgets"
)

func TestTheDiaryCountsWhoeverCannotBeTold(t *testing.T) {
	if _, isOffered := closedTomorrow(press("tab_appointments")).Page().Item("untold"); !isOffered {
		t.Error("the diary does not lead to the appointment without a contact")
	}
	if _, isOffered := inDiary().Page().Item("untold"); isOffered {
		t.Error("the diary has the note although nothing is called off")
	}
}

func TestOneClosureRaisesOneBannerInTheDiary(t *testing.T) {
	m := closedTomorrow(press("tab_appointments"))
	w := pagetest.Open(t, widgets.Day, 1366, 768)
	for _, lang := range pagetest.Languages {
		w.CheckGolden(t, "diary-closure-"+lang, inLanguage(m, lang).Page())
	}

	var banners []page.Block
	for _, b := range m.Page().Blocks() {
		if b.Kind == page.Note && b.Severity == page.Warning {
			banners = append(banners, b)
		}
	}
	if len(banners) != 1 || len(banners[0].Items) != 2 {
		t.Errorf("got %+v, want one banner that leads to the calls and to the appointment without a contact", banners)
	}
}

func TestOneClosureRaisesOneConcern(t *testing.T) {
	p := closedTomorrow(press("tab_attention")).Page()
	calls, _ := p.Block("to_ring")
	if _, hasSecond := p.Block("stranded"); hasSecond || len(calls.Items) != 2 {
		t.Errorf("got %+v, want one row that leads to the calls and to the appointment without a contact", p.Blocks())
	}
}
