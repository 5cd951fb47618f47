package slide

import (
	"slices"
	"strings"
	"testing"

	"okienko/internal/sheets/table/meaning"
	"okienko/office/signage"
)

func saysEach(p *page, words string) bool {
	return !slices.ContainsFunc(strings.Fields(words), func(word string) bool { return !saysAll(p, word) })
}

func TestATableInPlaceOfAChartHasOnlyItsColumns(t *testing.T) {
	for name, c := range map[string]struct {
		shape      signage.Shape
		rows, want string
	}{
		"shares of periods":       {signage.Shares, "Rok;Drogi;Szkoły;Uwagi|2024;10;771;spór|2025;20;772;|2026;45;900;", "Drogi 2026 45"},
		"a total among the codes": {signage.Bars, "Dział;Cel;Kwota;Uwagi|771;Drogi;10;spór|801;Szkoły;około 25;|900;Woda;5;|Razem;;40;", "Razem Szkoły 25"},
		"namesakes":               {signage.Bars, "Cel;Kwota;Uwagi|Drogi;10;spór|Drogi;25;aneks|Woda;7;|Park;4;", "Drogi 25"},
		"names of two columns":    {signage.Bars, "Rok;Cel;Kwota;Uwagi|2025;Drogi;10;spór|2026;Szkoły;około 25;|2027;Woda;7;", "2026 Szkoły około"},
	} {
		s := sample{content: sheetOf(signage.Chart, c.shape, "", "Wydatki", strings.Split(c.rows, "|")...)}
		p := pagesOf(s, landscape)[0]
		if p.Content.Kind != signage.Table || saysAll(p, "spór") || saysAll(p, "771") || !saysEach(p, c.want) {
			t.Errorf("%s: a %s says %q, want a table with %q and no other column", name, p.Content.Kind, said(p), c.want)
		}
	}
}

func TestAReshapedSourceShowsNoColumnThatItsChartLeftOut(t *testing.T) {
	for name, rows := range map[string]string{
		"a new total":             "Drogi;214;spór|Szkoły;182;|Razem;396;",
		"remarks as better names": "Drogi;214;spór|Drogi;182;aneks|Drogi;91;kara",
		"no figures":              "Drogi;brak;spór|Szkoły;brak;",
	} {
		c := sheetOf(signage.Chart, signage.Bars, "", "Wydatki", strings.Split("Cel;Kwota;Stan|"+rows, "|")...)
		source := signage.Source{Origin: signage.Origin{ID: "s", Format: signage.Spreadsheet}, Answered: at(23, 9, 0), SeenShape: []string{"cel|label|", "kwota|series|", "stan||"}}
		source.Data.Table, c.Source = meaning.Analysed(c.Data.Table), "s"
		state := signage.State{Sources: []signage.Source{source}}
		for _, pager := range []signage.Pager{Pages, nil} {
			slides := state.Slides(signage.Item{Version: signage.Version{Live: &signage.Edition{Content: c}}}, signage.Query{Screen: landscape, At: source.Answered, Pager: pager})
			if p := compose(slides[0], lookAt(landscape)); p.Content.Kind != signage.Table || saysAll(p, "spór") || !saysEach(p, "Drogi Kwota") {
				t.Errorf("%s: a %s says %q, want a table without the remarks", name, p.Content.Kind, said(p))
			}
		}
	}
}
