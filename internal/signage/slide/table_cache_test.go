package slide

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/office/signage"
)

func pagerOfLongCells(rows, columns int) pager {
	g := signage.Grid{Header: slices.Repeat([]string{"Ulice"}, columns)}
	for i := range rows {
		g.Rows = append(g.Rows, slices.Repeat([]string{fmt.Sprint(strings.Repeat("Polna, ", 85), i)}, columns))
	}
	on := signage.Screen{Panel: signage.UsualPanel, Settings: signage.Settings{Layout: signage.ContentAlone}}
	return newPager(asTable(signage.Slide{}, g), on, time.UTC)
}

func TestATrialPageDoesNotMeasureTheOtherPagesRows(t *testing.T) {
	work := func(rows int) float64 {
		g := pagerOfLongCells(rows, 2)
		return testing.AllocsPerRun(1, func() { g.fits(0, 1) })
	}
	if few, many := work(2), work(signage.MaxRows); many > 2*few {
		t.Errorf("got %v allocations in a long table and %v in a short one, want about as many", many, few)
	}
}

func TestARowOfManyLongCellsIsNotMultiplied(t *testing.T) {
	for columns, want := range map[int]bool{3: true, signage.MaxWideColumns: false} {
		if _, got := pagerOfLongCells(2, columns).withTallRowsHalved(); got != want {
			t.Errorf("%d long cells: got halved %v, want %v", columns, got, want)
		}
	}
}
