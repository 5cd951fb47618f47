package framed

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// old draws the kinds that Select and Table replace.
func (w *Window) old(b page.Block, width float32) piece {
	if b.Kind == page.Opener {
		return w.labelled(b, width, fixed(rowHigh, func(r rect) {
			w.ring(r, w.Target(r, target{Key: b.ID, Stop: true, Press: func() { w.send(page.Pressed{ID: b.ID}) }}))
			w.Box(r, w.Card, w.Edge, radius)
			w.Text(r.Inset(near, 0), b.Value, bodyType.In(w.Ink).Cuttable())
		}))
	}
	b.Columns = make([]page.Column, 4)
	for _, d := range b.Watched {
		b.Rows = append(b.Rows, page.Row{ID: d.ID, Text: d.Name, Cells: []page.Cell{{Text: d.Word}, {Text: phrase.Words(strconv.Itoa(d.Count))}, {Text: d.Wait}}})
	}
	return w.table(b, width)
}
