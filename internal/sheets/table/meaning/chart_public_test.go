package meaning_test

import (
	"slices"
	"testing"
	"time"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/noticetext"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAnEarlyChartPublishesOnlyTheColumnsThatScreensDraw(t *testing.T) {
	villages := signage.Grid{
		Header: []string{"Lp.", "Sołectwo", "Uwagi", "Fundusz (zł)"},
		Rows:   [][]string{{"1", "Lipno", "sołtys zalega z opłatą", "12500"}, {"2", "Dębe", "", "8000"}, {"3", "Borki", "", "9100"}},
	}
	years := signage.Grid{
		Header: []string{"Dział", "2023", "2024", "2025"},
		Rows:   [][]string{{"Drogi", "100", "120", "150"}, {"Szkoły", "300", "310", "330"}},
	}
	for name, c := range map[string]struct {
		grid  signage.Grid
		shape signage.Shape
		want  []string
	}{
		"bars omit ordinals and remarks": {villages, signage.Bars, []string{"Sołectwo", "Fundusz (zł)"}},
		"shares are of the latest year":  {years, signage.Shares, []string{"Dział", "2025"}},
		"a line runs through all years":  {years, signage.Line, years.Header},
	} {
		edition := &signage.Edition{
			Content:  signage.Content{Kind: signage.Chart, Shape: c.shape, Data: signage.Data{Table: c.grid}},
			Audience: signage.Audience{Web: []plan.UnitID{""}},
		}
		s := signage.State{WebUnits: edition.Audience.Web, Items: []signage.Item{{ID: "a", Version: signage.Version{Live: edition}}}}

		notices, _ := noticetext.Today(meaning.WithChartRoles(s), &queue.State{}, time.Date(2026, time.November, 23, 9, 0, 0, 0, time.UTC))
		if got := notices.Units[0].Items[0].Content.Data.Table.Header; !slices.Equal(got, c.want) {
			t.Errorf("%s: got the columns %q, want %q", name, got, c.want)
		}
		if len(edition.Content.Data.Table.Columns) > 0 {
			t.Errorf("%s: the stored chart was changed", name)
		}
	}
}
