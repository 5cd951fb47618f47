// Package builder builds a page together with what each of its controls does, so that a user can
// trigger only what the page offers.
//
// A flow runs the same building code for two purposes. To draw, it takes the page and ignores the
// handlers. To handle input, it builds the page on a private copy of its model and calls
// [Builder.Dispatch], which runs the control's handler on that copy. Package backups is a short
// example.
//
// Wherever a label is a string, it is a key of the text catalogue.
package builder

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Builder adds blocks to a page's left column, until UseColumn names another.
type Builder struct {
	page     *page.Page
	column   *[]page.Block
	handlers map[string][]func(any) bool // by control ID; each reports whether the message was of its type
}

// New returns the builder of a page.
func New(p *page.Page) *Builder {
	return &Builder{page: p, column: &p.Left, handlers: map[string][]func(any) bool{}}
}

// ControlID returns the ID of the control that a message comes from, or "".
func ControlID(msg any) string {
	switch msg := msg.(type) {
	case page.Pressed:
		return msg.ID
	case page.Typed:
		return msg.ID
	case page.TypedAhead:
		return msg.ID
	case page.Chose:
		return msg.ID
	case page.PickedDay:
		return msg.ID
	case page.PickedTime:
		return msg.ID
	case page.Stepped:
		return msg.ID
	case page.Picked:
		return msg.ID
	case page.Opened:
		return msg.ID
	case page.Moved:
		return msg.ID
	case page.Pointed:
		return msg.ID
	case page.FileChosen:
		return msg.ID
	}
	return ""
}

// On registers what a control does with messages of type M.
func (b *Builder) On[M any](id string, do func(M)) {
	b.handlers[id] = append(b.handlers[id], func(msg any) bool {
		m, ok := msg.(M)
		if ok {
			do(m)
		}
		return ok
	})
}

// Dispatch passes input to its control on the finished page, unless that is a disabled button.
func (b *Builder) Dispatch(msg any) {
	id := ControlID(msg)
	it, _ := b.page.Item(id)
	if it.Off {
		return
	}

	for _, do := range b.handlers[id] {
		if handled := do(msg); handled {
			return
		}
	}
}

// UseColumn makes the builder add to another column of the page.
func (b *Builder) UseColumn(column *[]page.Block) { b.column = column }

// UseRightColumn makes the builder add to the right column.
func (b *Builder) UseRightColumn() { b.UseColumn(&b.page.Right) }

// Add adds a block. The result is valid until the next one is added.
func (b *Builder) Add(block page.Block) *page.Block {
	*b.column = append(*b.column, block)
	return &(*b.column)[len(*b.column)-1]
}

// AddAll adds finished blocks.
func (b *Builder) AddAll(blocks ...page.Block) { *b.column = append(*b.column, blocks...) }

// Tab adds a tab. A rare tab goes into the page's MoreTabs.
func (b *Builder) Tab(id string, label phrase.Text, isShown, isRare bool, show func()) {
	tabs := &b.page.Tabs
	if isRare {
		tabs = &b.page.MoreTabs
	}
	*tabs = append(*tabs, b.Bind(screen.Item{ID: id, Role: screen.Tab, Label: label, On: isShown}, show))
}

// Heading adds a heading.
func (b *Builder) Heading(t phrase.Text) { b.Add(page.Block{Kind: page.Lead, Text: t}) }

// Body adds a paragraph.
func (b *Builder) Body(t phrase.Text) { b.Add(page.Block{Kind: page.Body, Text: t}) }

// Note adds a banner. The result is valid until the next block is added.
func (b *Builder) Note(severity page.Severity, t phrase.Text) *page.Block {
	return b.Add(page.Block{Kind: page.Note, Severity: severity, Text: t})
}

// SmallPrint adds small print, unless it is empty.
func (b *Builder) SmallPrint(t phrase.Text) {
	if !t.Empty() {
		b.Add(page.Block{Kind: page.SecondaryText, Text: t})
	}
}

// Warning adds a warning with buttons that remedy it, unless its text is empty.
func (b *Builder) Warning(t phrase.Text, buttons ...screen.Item) {
	if !t.Empty() {
		b.Add(page.Block{Kind: page.Note, Severity: page.Warning, Glyph: "warning", Text: t, Items: buttons})
	}
}

// LabelValue adds a row with a label and a value, unless the value is empty.
func (b *Builder) LabelValue(label string, value phrase.Text) {
	if !value.Empty() {
		b.LabelValues(page.Row{Text: phrase.T(label), End: value})
	}
}

// LabelValues appends rows to the column's last block if that is of kind LabelValues, or else to a
// new block.
func (b *Builder) LabelValues(rows ...page.Row) {
	if n := len(*b.column); n > 0 && (*b.column)[n-1].Kind == page.LabelValues {
		(*b.column)[n-1].Rows = append((*b.column)[n-1].Rows, rows...)
	} else {
		b.Add(page.Block{Kind: page.LabelValues, Rows: rows})
	}
}

// Field adds a text field. set receives its new text at each change.
func (b *Builder) Field(id string, label phrase.Text, value string, set func(string)) *page.Block {
	b.On(id, func(t page.Typed) { set(t.Text) })
	return b.Add(page.Block{Kind: page.Field, ID: id, Text: label, Value: value})
}

// Checkbox adds a tick box.
func (b *Builder) Checkbox(id, label string, on bool, set func(bool)) *page.Block {
	b.On(id, func(page.Pressed) { set(!on) })
	return b.Add(page.Block{Kind: page.Check, ID: id, Text: phrase.T(label), On: on})
}

// Rows adds a block whose rows can be picked. pick gets the row's index.
func (b *Builder) Rows(block page.Block, pick func(int)) *page.Block {
	b.On(block.ID, func(p page.Picked) {
		i := slices.IndexFunc(block.Rows, func(r page.Row) bool { return r.ID == p.Row })
		if i >= 0 && pick != nil {
			pick(i)
		}
	})
	return b.Add(block)
}

// Table adds a table whose columns are headed by keys of the catalogue.
func (b *Builder) Table(id string, rows []page.Row, pick func(int), heads ...string) *page.Block {
	columns := Map(heads, func(key string) page.Column { return page.Column{Header: phrase.T(key)} })
	return b.Rows(page.Block{Kind: page.Table, ID: id, Rows: rows, Columns: columns}, pick)
}

// PressOnOpen makes Enter or a double click on a table's selected row press a button, if that is offered.
func (b *Builder) PressOnOpen(table, button string) {
	b.On(table, func(page.Opened) { b.Dispatch(page.Pressed{ID: button}) })
}

// Cells returns plain cells.
func Cells(texts ...phrase.Text) []page.Cell {
	return Map(texts, func(t phrase.Text) page.Cell { return page.Cell{Text: t} })
}

// Map returns the results of f for each element of list, or nil if list is empty.
func Map[T, U any](list []T, f func(T) U) []U {
	all := slices.Grow([]U(nil), len(list)) // unlike make, it gives nil for an empty list
	for _, v := range list {
		all = append(all, f(v))
	}
	return all
}

// Setter returns a function that sets a variable.
func Setter[T any](to *T) func(T) { return func(v T) { *to = v } }
