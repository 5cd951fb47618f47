package framed

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"okienko/internal/text/textmatch"
	"okienko/internal/ui/page"
)

// table is a Table block as the user has arranged it. Its cursor counts in shown.
type table struct {
	cursor
	block   page.Block
	version int
	texts   [][]string // by row and column
	shown   []int      // the rows that pass the filter, in order
	on      string     // the selected row
	needs   []float32  // the widths of the columns' cells
	menus   bool       // some row has had one, so all leave room for its button
	area    rect
	pointed bool // the mouse is on it, and the page has changed by itself
	held    bool // the rows keep an old order meanwhile, so that none jumps from under a click

	filter   string
	cleared  int // counts how often the filter was emptied for the user
	sorted   int // the column, or -1 for the flow's order
	reversed bool
	head     int // the column where the keys are, or -1
	skipped  int // columns after the first that are scrolled away
}

// tableOf returns the state of a block, brought up to date.
func (w *Window) tableOf(b page.Block) *table {
	key := sectionOf(w.page) + " " + b.ID
	for _, tab := range w.page.Tabs {
		if tab.On {
			key += " " + tab.ID
		}
	}
	t := w.tables[key]
	if t != nil {
		t.pointed = !w.acted && w.Pointed(t.area)
	}
	if t != nil && t.version == w.version && (t.pointed || !t.held) {
		return t
	}
	if len(b.Columns) == 0 {
		b.Columns = []page.Column{{}}
	}
	if t == nil {
		t = &table{sorted: -1, head: -1}
		w.tables[key] = t
	}
	if t.held = t.pointed && reordered(t.block.Rows, b.Rows); t.held {
		b.Rows = inOrderOf(t.block.Rows, b.Rows)
	}
	texts := make([][]string, len(b.Rows))
	for i, r := range b.Rows {
		texts[i] = make([]string, len(b.Columns))
		for c := range b.Columns {
			texts[i][c] = w.say(cellOf(r, c).Text)
		}
	}
	t.set(b, texts)
	t.version, t.needs = w.version, w.measureColumns(t)
	return t
}

func reordered(old, rows []page.Row) bool {
	return len(old) == len(rows) && !slices.EqualFunc(old, rows, func(a, b page.Row) bool { return a.ID == b.ID })
}

// inOrderOf returns rows in the order of old, if both have the same IDs.
func inOrderOf(old, rows []page.Row) (ordered []page.Row) {
	byID := make(map[string]page.Row, len(rows))
	for _, r := range rows {
		byID[r.ID] = r
	}
	for _, o := range old {
		r, found := byID[o.ID]
		if !found || len(byID) < len(rows) {
			return rows
		}
		ordered = append(ordered, r)
	}
	return ordered
}

func cellOf(r page.Row, column int) page.Cell {
	switch {
	case column == 0:
		return page.Cell{Text: r.Text, Order: r.Order}
	case column <= len(r.Cells):
		return r.Cells[column-1]
	}
	return page.Cell{}
}

// set takes new rows. The same row stays at the top, unless another is selected.
func (t *table) set(b page.Block, texts [][]string) {
	top, at, was := t.idAt(t.top), t.idAt(t.row), t.on
	inSight := t.row >= t.top && t.row < t.top+t.seen
	if len(b.Columns) != len(t.block.Columns) {
		t.sorted, t.head, t.skipped = -1, -1, 0
	}
	t.block, t.texts, t.on = b, texts, ""
	if i := selected(b.Rows); i >= 0 {
		t.on = b.Rows[i].ID
	}
	t.arrange()
	fresh := t.on != "" && t.on != was
	if t.filter != "" && (!b.Filter || fresh && t.placeOf(t.on) < 0) {
		t.filter, t.cleared = "", t.cleared+1
		t.arrange()
	}
	if i := t.placeOf(top); i >= 0 && t.top > 0 && top != t.on {
		t.top = i
	} else if i < 0 && top != at && t.placeOf(at) < 0 { // these are other rows altogether
		t.top, t.row = 0, 0
	}
	before := t.row
	if t.row = t.placeOf(cmp.Or(t.on, at)); t.row < 0 && t.on == "" {
		t.row = max(0, min(before, len(t.shown)-1))
	}
	t.moved = t.moved || fresh || t.on != "" && inSight && t.row != before
}

func (t *table) idAt(place int) string {
	if place < 0 || place >= len(t.shown) {
		return ""
	}
	return t.block.Rows[t.shown[place]].ID
}

func (t *table) placeOf(id string) int {
	return slices.IndexFunc(t.shown, func(i int) bool { return id != "" && t.block.Rows[i].ID == id })
}

// total reports whether a row sums up the others.
func (t *table) total(row int) bool {
	return t.block.Rows[row].ID == page.TotalID
}

// arrange filters and sorts. The selected row is filtered like any other.
func (t *table) arrange() {
	words := strings.Fields(textmatch.Fold(t.filter))
	t.shown = t.shown[:0]
	var totals []int
	for i, r := range t.block.Rows {
		switch {
		case len(words) > 0 && !containsAll(r.Letter+" "+r.Number+" "+strings.Join(t.texts[i], " "), words):
		case t.sorted >= 0 && t.total(i):
			totals = append(totals, i)
		default:
			t.shown = append(t.shown, i)
		}
	}
	if t.sorted < 0 {
		return
	}
	polish := collate.New(language.Polish, collate.Numeric, collate.IgnoreCase)
	keys, buffer := make([][]byte, len(t.texts)), &collate.Buffer{}
	for _, i := range t.shown {
		text := t.texts[i][t.sorted]
		if t.sorted == 0 {
			text = t.block.Rows[i].Number + text
		}
		keys[i] = polish.KeyFromString(buffer, text)
	}
	order := func(row int) int64 { return cellOf(t.block.Rows[row], t.sorted).Order }
	slices.SortStableFunc(t.shown, func(a, b int) int {
		if t.reversed {
			a, b = b, a
		}
		return cmp.Or(cmp.Compare(order(a), order(b)), slices.Compare(keys[a], keys[b]))
	})
	if len(totals) > 0 && totals[0] == 0 {
		t.shown = append(totals, t.shown...)
	} else {
		t.shown = append(t.shown, totals...)
	}
}

func containsAll(text string, foldedWords []string) bool {
	text = textmatch.Fold(text)
	return !slices.ContainsFunc(foldedWords, func(word string) bool { return !strings.Contains(text, word) })
}

// sortBy goes from ascending to descending to the flow's order.
func (t *table) sortBy(column int) {
	switch {
	case t.sorted != column:
		t.sorted, t.reversed = column, false
	case !t.reversed:
		t.reversed = true
	default:
		t.sorted = -1
	}
	t.rearrange()
}

func (t *table) rearrange() {
	t.arrange()
	if t.top, t.row = 0, 0; t.on != "" {
		t.row = t.placeOf(t.on)
	}
}
