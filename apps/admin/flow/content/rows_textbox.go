package content

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"okienko/apps/admin/flow/listtext"
	"okienko/internal/sheets/table"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Programmes and tables are edited as text in one box, with a line for each row. Package listtext
// reads and writes that text. This file keeps it in step with the edited item, which has details
// that the text cannot show.

// The IDs of the boxes.
const (
	eventLines = "event_lines"
	tableLines = "table_lines"
)

// listState is an item's events or table, including what the box's text does not show, such as
// hidden (spare) columns.
type listState struct {
	Events    []signage.Event `json:"Events,omitempty"`
	Table     signage.Grid    `json:"Table,omitzero"`
	Spare     []table.Column  `json:"Spare,omitempty"`
	Highlight string          `json:"Highlight,omitempty"`
}

// listEdit is a session of typing in a list's box. Before is the list when the typing began, and
// After is the list now. Each text is read against Before, so a row that is cut and pasted back has
// lost nothing.
type listEdit struct {
	Before listState `json:"Before"`
	After  listState `json:"After"`
}

func (w *EditBuffer) list() listState {
	c := cloneEdition(&w.Edition).Content
	return listState{c.Data.Events, c.Data.Table, append([]table.Column(nil), w.HiddenColumns...), c.Highlight}
}

// withoutStaleLines ends the session of typing once something else, such as a file, has changed the
// list.
func (w EditBuffer) withoutStaleLines() EditBuffer {
	if w.Lines == nil {
		return w
	}

	current, typed := w.list(), w.Lines.After
	if !slices.Equal(current.Events, typed.Events) || listtext.WriteTable(current.Table) != listtext.WriteTable(typed.Table) {
		w.Lines = nil
		w.Typed = maps.Clone(w.Typed)
		delete(w.Typed, eventLines)
		delete(w.Typed, tableLines)
	} else if !reflect.DeepEqual(current, typed) { // only something outside the text has changed, such as the highlight
		w.Lines = &listEdit{Before: current, After: current}
	}
	return w
}

// listBox edits the events or the table of a buffer as text.
type listBox struct {
	work      *EditBuffer
	programme listtext.Programme
}

func (it editedItem) listBox() listBox {
	return listBox{it.buffer, listtext.Programme{Zone: it.office.zone, Today: it.office.dateOf(it.office.now)}}
}

// id returns the ID of the box's field, or "" if the item's kind has none.
func (b listBox) id() string {
	switch b.work.Edition.Content.Kind {
	case signage.Events:
		return eventLines
	case signage.Table, signage.Chart:
		return tableLines
	}
	return ""
}

func (b listBox) text() string {
	if typed, found := b.work.Typed[b.id()]; found {
		return typed.Text
	}
	if b.id() == eventLines {
		return b.programme.Write(b.work.Edition.Content.Data.Events)
	}
	return listtext.WriteTable(meaning.FromLegacy(b.work.Edition.Content.Data.Table))
}

// set keeps a text as it was typed, and puts what it says into the edition.
func (b listBox) set(text string) {
	before := b.work.list()
	if b.work.Lines != nil {
		before = b.work.Lines.Before
	}

	read := b.setTable
	if b.id() == eventLines {
		read = b.setEvents
	}
	text = listtext.NormalizePasted(text)
	problem := read(text, before)
	b.work.Typed[b.id()] = TypedText{text, problem, Position{Tab: contentTab}}
	b.work.Lines = &listEdit{before, b.work.list()}
}

func (b listBox) setEvents(text string, before listState) phrase.Text {
	b.programme.Known = before.Events
	events, problem := b.programme.Read(text)
	if problem.Empty() || len(events) > 0 {
		b.work.Edition.Content.Data.Events = events
	}
	return problem
}

func (b listBox) setTable(text string, before listState) phrase.Text {
	typed, problem := listtext.ReadTable(text)
	if problem.Empty() {
		after := withTypedCells(before, typed)
		b.work.Edition.Content.Data.Table = after.Table
		b.work.Edition.Content.Highlight = after.Highlight
		b.work.HiddenColumns = after.Spare
	}
	return problem
}

// takes reports whether something that is pasted outside the box belongs in it. Cells do not belong
// in a table's box, since they replace the table as a file does.
func (b listBox) takes(p Pasted) bool {
	if b.id() == "" || strings.TrimSpace(p.Cells+p.Text) == "" {
		return false
	}
	return b.id() == eventLines || p.Cells == "" || listtext.IsBulleted(p.Cells)
}

// paste adds lines at the end.
func (b listBox) paste(lines string) {
	*b.work = b.work.clone()
	had := strings.TrimSpace(b.text())
	added := listtext.NormalizePasted(lines)
	b.set(strings.Trim(had+"\n"+added, "\n"))
}

// clear removes all rows, and forgets that any were typed.
func (b listBox) clear() {
	b.set("")
	delete(b.work.Typed, b.id())
	b.work.Lines = nil
}
