package paging

import (
	"fmt"
	"testing"
)

type row float32

func (r row) Height() float32 { return float32(r) }

func TestPagesAreFewAndEquallyFull(t *testing.T) {
	for _, c := range []struct {
		rows    []row
		height  float32
		columns int
		want    string
	}{
		{nil, 5, 2, "[]"},
		{[]row{1, 1, 1}, 3, 1, "[[[1 1 1]]]"},
		{[]row{1, 1, 1, 1, 1, 1}, 5, 1, "[[[1 1 1]] [[1 1 1]]]"},
		{[]row{1, 1, 1, 1, 1, 1, 1}, 3, 1, "[[[1 1]] [[1 1 1]] [[1 1]]]"},
		{[]row{3, 1, 1, 1}, 5, 1, "[[[3]] [[1 1 1]]]"},
		{[]row{2, 2, 1, 5, 1}, 5, 1, "[[[2 2 1]] [[5]] [[1]]]"},
		{[]row{9, 1}, 5, 1, "[[[9]] [[1]]]"},
		{[]row{1, 1, 1, 1, 1, 1}, 2, 2, "[[[1 1] [1]] [[1 1] [1]]]"},
		{[]row{1, 1, 1, 1}, 1, 3, "[[[1] [1]] [[1] [1]]]"},
		{[]row{1, 1, 1, 1, 1, 1, 1, 1}, 2, 3, "[[[1 1] [1 1]] [[1 1] [1 1]]]"},
	} {
		if got := fmt.Sprint(Divide(c.rows, c.height, c.columns)); got != c.want {
			t.Errorf("%v in %d columns of %v: got %s, want %s", c.rows, c.columns, c.height, got, c.want)
		}
	}
}
