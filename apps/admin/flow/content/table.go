package content

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/builder"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// Column is a column of a table.
type Column struct {
	Place int // among all columns, shown or spare
	Name  string
	Cells []string
	shown bool
}

func columnsOf(g signage.Grid, from int, shown bool) (all []Column) {
	for i, name := range g.Header {
		all = append(all, Column{from + i, name, builder.Each(g.Rows, func(cells []string) string { return cells[i] }), shown})
	}
	return all
}

func spareOf(f File) []Column { return columnsOf(f.Spare, len(f.Data.Table.Header), false) }

// allColumns returns the columns of the work's table, with the spare ones in their places.
func (w *Work) allColumns() []Column {
	all := columnsOf(w.Post.Content.Data.Table, 0, true)
	for _, c := range w.Spare {
		all = slices.Insert(all, min(c.Place, len(all)), c)
	}
	return all
}

// setColumns is the reverse of allColumns.
func (w *Work) setColumns(all []Column) {
	g := &w.Post.Content.Data.Table
	*g, w.Spare = signage.Grid{Rows: make([][]string, len(g.Rows))}, nil
	for place, c := range all {
		if c.Place = place; !c.shown {
			w.Spare = append(w.Spare, c)
			continue
		}
		g.Header = append(g.Header, c.Name)
		for i := range g.Rows {
			g.Rows[i] = append(g.Rows[i], c.Cells[i])
		}
	}
}

func (m *Model) changeSpare(change func(cells []string) []string) {
	m.work.Spare = slices.Clone(m.work.Spare)
	for i, c := range m.work.Spare {
		m.work.Spare[i].Cells = change(slices.Clone(c.Cells))
	}
}

// columnChoice offers a table's columns to be ticked, each with its first cells.
func (s *sheet) columnChoice() {
	const examples = 3
	all := s.work.allColumns()
	if len(all) < 2 {
		return
	}
	var options []builder.Option
	for i, c := range all {
		first := slices.Clone(c.Cells[:min(len(c.Cells), examples)])
		options = append(options, builder.Option{ID: strconv.Itoa(i), Label: orUntitled(c.Name), Detail: dotted(first...), On: c.shown, Choose: func() { s.tickColumn(i) }})
	}
	s.dropDown("shown_columns", options).Ticks = true
}

func (m *Model) tickColumn(i int) {
	all, shown := m.work.allColumns(), len(m.work.Post.Content.Data.Table.Header)
	switch {
	case all[i].shown && shown == 1:
		m.nav.Warn(phrase.T("editor.line_last_column"))
	case !all[i].shown && shown == signage.MaxColumns:
		m.nav.Warn(phrase.T("editor.line_many_columns", "Most", strconv.Itoa(signage.MaxColumns)))
	default:
		all[i].shown = !all[i].shown
		m.work.setColumns(all)
		m.changed()
	}
}

// columns lists a table's header. Whatever happens to a column happens to its cells.
func (s *sheet) columns() listing {
	g := &s.work.Post.Content.Data.Table
	l := listingOf("columns", &g.Header, signage.MaxColumns, "",
		func(name string) page.Row {
			return page.Row{Text: orUntitled(name)}
		},
		func(name *string) { s.text("column", name, signage.MaxCell) })
	each := func(change func(cells []string) []string) {
		g.Header = change(g.Header)
		for i, cells := range g.Rows {
			g.Rows[i] = change(cells)
		}
		if len(g.Header) == 0 {
			g.Rows, s.work.Spare = nil, nil
		}
	}
	l.add = func() { each(func(cells []string) []string { return append(cells, "") }) }
	l.remove = func(i int) { each(removing(i)) }
	l.swap = func(i, j int) { each(swapping(i, j)) }
	return l
}

func (s *sheet) tableRows() listing {
	c := &s.work.Post.Content
	g := &c.Data.Table
	row := func(cells []string) page.Row {
		return page.Row{Text: orUntitled(cells[0]), Detail: dotted(slices.Clone(cells[1:])...)}
	}
	l := listingOf("rows", &g.Rows, signage.MaxRows, make([]string, len(g.Header)), row, func(cells *[]string) {
		for i, head := range g.Header {
			cell, numeric := &(*cells)[i], c.Kind == signage.Chart && i > 0
			b := s.field("cell:"+strconv.Itoa(i), *cell, func(text string) phrase.Text {
				switch n := plainNumber(text); {
				case numeric && n == "" && text != "":
					return phrase.T("editor.fault.number")
				case numeric || n != "" && strings.Contains(text, ","): // "600 100 200" may be a telephone
					text = n
				}
				return setText(cell, text, signage.MaxCell)
			})
			if b.Half = true; head != "" {
				b.Text = phrase.Words(head)
			}
		}
	})
	add, remove, swap := l.add, l.remove, l.swap // spare columns must keep in step
	l.add = func() {
		add()
		s.changeSpare(func(cells []string) []string { return append(cells, "") })
	}
	l.remove = func(i int) {
		remove(i)
		s.changeSpare(removing(i))
	}
	l.swap = func(i, j int) {
		swap(i, j)
		s.changeSpare(swapping(i, j))
	}
	return l
}

func removing(i int) func([]string) []string {
	return func(cells []string) []string { return slices.Delete(cells, i, i+1) }
}

func swapping(i, j int) func([]string) []string {
	return func(cells []string) []string {
		cells[i], cells[j] = cells[j], cells[i]
		return cells
	}
}
