package flow

import (
	"testing"

	"okienko/internal/status/feed"
	"okienko/office/signage"
)

func TestCaptionsOfAnEarlierReleaseAreListedOnce(t *testing.T) {
	for answer, want := range map[string]string{"table_show_1": "Net prices", "table_hide_1": ""} {
		g := managingScreens(t)
		g.s.Signage.Sources = []signage.Source{{
			Origin: signage.Origin{ID: "s", Name: "Fees", Format: signage.Spreadsheet, Address: "https://gok.example/fees.csv"},
			Data:   signage.Data{Table: signage.Grid{Header: []string{"Fee", "Price"}, Rows: [][]string{{"Water", "5"}}, Caption: "Net prices"}},
		}}
		g.tell(feed.Update{State: g.s, Now: g.now})
		if got := g.m.screenWarnings(); len(got) != 1 {
			t.Errorf("got %v, want one warning", got)
		}
		g.press("sources")
		g.reads("Net prices")
		g.does(answer)
		if got, left := g.s.Signage.Sources[0].Data.Table.Caption, g.m.screenWarnings(); got != want || len(left) > 0 {
			t.Errorf("%s: got %q and the warnings %v, want %q and none", answer, got, left, want)
		}
	}
}
