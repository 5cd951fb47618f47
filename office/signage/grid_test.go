package signage_test

import (
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/signage"
)

func TestLongCellsNeedTheirLevel(t *testing.T) {
	for _, level := range []int{feature.LongCells - 1, feature.LongCells} {
		for _, length := range []int{signage.MaxCell, signage.MaxCell + 1, signage.MaxLongCell, signage.MaxLongCell + 1} {
			s := newScene(t)
			s.level = level
			save := signage.SaveItem{Ref: s.ref("Ulice"), Phase: signage.Published, Edition: notice("Ulice", func(e *signage.Edition) {
				e.Content.Kind = signage.Table
				e.Content.Data.Table = signage.Grid{Header: []string{"Ulice"}, Rows: [][]string{{strings.Repeat("ż", length)}}}
			})}
			if got, want := s.do(save), length <= signage.CellLengthAt(level); (got == nil) != want {
				t.Errorf("%d characters at level %d: got %v, want them taken: %t", length, level, got, want)
			}
			if got := office.Needs(save); (got == feature.LongCells) != (length > signage.MaxCell) {
				t.Errorf("%d characters need level %d, want the new one only for a long cell", length, got)
			}
		}
	}
}
