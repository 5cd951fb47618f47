package tableform

import (
	"fmt"
	"testing"

	"okienko/internal/sheets/table"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

func TestASourceIsReadAsItWasCorrected(t *testing.T) {
	var o signage.Origin
	read := func() signage.Grid {
		found, err := table.ReadSource([]byte("Wieś;Sołtys;Ha\nŁazy;Lis;1.250\nWola;Kot;2\nLipowo;Rak;9"), o)
		if err != nil {
			t.Fatal(err)
		}
		return found.Table
	}
	first := read()
	do := func(msg any) {
		b := builder.New(&page.Page{})
		AddSourceControls(b, first, &o)
		b.Dispatch(msg)
	}

	do(page.Picked{ID: "table_columns", Row: "=Sołtys"})
	do(page.Picked{ID: "table_decimal", Row: "=."})
	do(page.Picked{ID: "table_sums", Row: "=Lipowo"})
	if g := read(); fmt.Sprint(g.Header, g.Columns[1].Values, g.Sums) != "[Wieś Ha] [1.25 2 9] [{2 }]" {
		t.Errorf("corrected: %+v", g)
	}

	do(page.Pressed{ID: "table_guess"})
	if g := read(); fmt.Sprint(g.Columns[1], g.Sums) != fmt.Sprint(first.Columns[2], first.Sums) {
		t.Errorf("guessed afresh: %+v", g)
	}
}

func TestTheEditorIsToldOfASourceThatIsNotCharted(t *testing.T) {
	shows := func(kind signage.Kind, shape signage.Shape) []signage.Item {
		return []signage.Item{{Version: signage.Version{Live: &signage.Edition{Content: signage.Content{Kind: kind, Shape: shape, Source: "gok"}}}}}
	}
	doubtful := signage.Source{Origin: signage.Origin{ID: "gok"}}
	doubtful.Data.Table = signage.Grid{Header: []string{"Sekcja", "Osoby"}, Rows: [][]string{{"Chór", "10"}, {"Teatr", "20"}, {"Taniec", "30"}}}
	reshaped := doubtful
	reshaped.SeenShape = []string{"sekcja"}
	got := fmt.Sprint(
		IsChartUnconfirmed(doubtful, shows(signage.Chart, signage.Shares)), IsChartUnconfirmed(doubtful, shows(signage.Chart, signage.Bars)),
		IsChartUnconfirmed(reshaped, shows(signage.Chart, signage.Bars)), IsChartUnconfirmed(reshaped, shows(signage.Table, "")),
	)
	if want := "true false true false"; got != want {
		t.Errorf("told of doubtful shares and bars, and of reshaped bars and a table: got %s, want %s", got, want)
	}
}
