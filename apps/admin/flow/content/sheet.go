package content

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// sheet is a page under construction, with what each of its controls does to the model.
type sheet struct {
	*Model
	Page    page.Page
	column  *[]page.Block // that blocks are added to
	does    map[string]func(Msg)
	pickers map[string][]option
}

// The keys of buttons. Enter never changes what hangs.
const (
	newKey   = "F2"
	doKey    = "F7"
	otherKey = "F11"
	saveKey  = "Ctrl+S"
)

// sheet builds the page that is shown.
func (m *Model) sheet() *sheet {
	s := m.sheetOf(m.at())
	s.Page.Name += "_" + strconv.Itoa(m.turns)
	s.Page.Line = m.line
	if m.focus != "" {
		s.Page.Focus = m.focus
	}
	s.remark()
	s.progress()
	return s
}

func (m *Model) sheetOf(at place) *sheet {
	s := &sheet{Model: m, does: map[string]func(Msg){}, pickers: map[string][]option{}}
	s.Page = page.Page{Name: "content_" + string(at), Title: phrase.T("editor.page." + string(at))}
	s.column = &s.Page.Left
	map[place]func(){
		home: s.listPage, kinds: s.kindsPage, viewing: s.itemPage, returning: s.returnPage, erasing: s.erasePage, editing: s.editPage,
		editingRow: s.rowPage, picking: s.pickPage, browsing: s.filesPage, planning: s.calendarPage, asking: s.whyPage,
	}[at]()
	return s
}

// input passes the user's input to the control that it names.
func (m *Model) input(msg Msg) {
	var id string
	switch msg := msg.(type) {
	case page.Pressed:
		id = msg.ID
	case page.Typed:
		id = msg.ID
	case page.Chose:
		id = msg.ID
	case page.Picked:
		id = msg.ID
	case page.Pointed:
		id = msg.ID
	case page.Left:
		m.typing = ""
		return
	default:
		return
	}
	m.work = m.work.clone() // controls write into it
	if do := m.sheet().does[id]; do != nil {
		do(msg)
	}
}

// on sets what a control does with its kind of message.
func on[M any](s *sheet, id string, do func(M)) {
	s.does[id] = func(msg Msg) {
		if msg, ok := msg.(M); ok {
			do(msg)
		}
	}
}

// add adds a block. The result is valid until the next one is added.
func (s *sheet) add(b page.Block) *page.Block {
	*s.column = append(*s.column, b)
	return &(*s.column)[len(*s.column)-1]
}

func (s *sheet) right() { s.column = &s.Page.Right }

func (s *sheet) quiet(t phrase.Text) { s.add(page.Block{Kind: page.Quiet, Text: t}) }

func (s *sheet) caution(t phrase.Text) { s.add(caution(t)) }

func caution(t phrase.Text) page.Block {
	return page.Block{Kind: page.Note, Weight: page.Warning, Glyph: "warning", Text: t}
}

// button returns a button labelled after its ID.
func (s *sheet) button(id, glyph string, do func()) screen.Item {
	return s.labelled(id, phrase.T("editor.do."+id), glyph, do)
}

func (s *sheet) labelled(id string, label phrase.Text, glyph string, do func()) screen.Item {
	on(s, id, func(page.Pressed) { do() })
	return page.Button(id, label, glyph)
}

func (s *sheet) actions(id string, items ...screen.Item) {
	if len(items) > 0 {
		s.add(page.Block{Kind: page.Actions, ID: id, Items: items})
	}
}

// foot adds a button to the page's last row.
func (s *sheet) foot(it screen.Item, key string) {
	it.Value = key
	s.Page.Buttons = append(s.Page.Buttons, it)
}

// lead adds the page's main button.
func (s *sheet) lead(it screen.Item, key string) {
	it.Primary = true
	s.foot(it, key)
}

func (s *sheet) backButton() { s.foot(s.button("back", "arrow-left", s.back), page.BackKey) }

func (s *sheet) list(id string, rows []page.Row, pick func(row string)) *page.Block {
	on(s, id, func(p page.Picked) {
		if slices.ContainsFunc(rows, func(r page.Row) bool { return r.ID == p.Row }) {
			pick(p.Row)
		}
	})
	return s.add(page.Block{Kind: page.List, ID: id, Rows: rows})
}

// query adds a field whose text is not part of an item.
func (s *sheet) query(id string, text *string) *page.Block {
	on(s, id, func(t page.Typed) { *text = t.Text })
	return s.add(page.Block{Kind: page.Field, ID: id, Text: phrase.T("editor.field." + id), Value: *text})
}

// option is one answer of a choice.
type option struct {
	label   phrase.Text
	detail  phrase.Text
	chosen  bool
	several bool // it is ticked, and the others stay as they are
	choose  func()
}

// choice adds a choice of a few options.
func (s *sheet) choice(id string, options []option) *page.Block {
	b := page.Block{Kind: page.Choice, ID: id, Text: phrase.T("editor.field." + id), Chosen: chosenOf(options)}
	for _, o := range options {
		b.Options = append(b.Options, o.label)
	}
	on(s, id, func(c page.Chose) {
		if 0 <= c.Option && c.Option < len(options) {
			options[c.Option].choose()
		}
	})
	return s.add(b)
}

func chosenOf(options []option) int {
	return slices.IndexFunc(options, func(o option) bool { return o.chosen })
}

// picker is the control whose options are shown on a page of their own.
type picker struct {
	id   string
	from place
}

// opener adds a choice that is made on a page of its own.
func (s *sheet) opener(id string, options []option) *page.Block {
	pick := s.offer(id, options)
	on(s, id, func(page.Pressed) { pick() })
	b := page.Block{Kind: page.Opener, ID: id, Text: phrase.T("editor.field." + id)}
	if i := chosenOf(options); i >= 0 {
		b.Value = s.say(options[i].label)
	}
	return s.add(b)
}

// offer returns the function that shows a control's options.
func (s *sheet) offer(id string, options []option) func() {
	s.pickers[id] = options
	return func() {
		s.picker = picker{id, s.at()}
		s.open(picking)
	}
}

func (s *sheet) pickPage() {
	id := s.picker.id
	options := s.sheetOf(s.picker.from).pickers[id]
	var rows []page.Row
	for i, o := range options {
		row := page.Row{ID: strconv.Itoa(i), Glyph: "circle", Text: o.label, Detail: o.detail, On: o.chosen}
		if o.several {
			row.Glyph = tickGlyph(o.chosen)
		} else if o.chosen {
			row.Glyph = "circle-dot"
		}
		rows = append(rows, row)
	}
	several := len(options) > 0 && options[0].several
	done := func() {
		s.back()
		s.focus = id
	}
	s.Page.Title = phrase.T("editor.field." + id)
	s.list("options", rows, func(row string) {
		i, _ := strconv.Atoi(row)
		if !options[i].several {
			done()
		}
		options[i].choose()
	}).Ticks = several
	s.foot(s.button("back", "arrow-left", done), page.BackKey)
	if several {
		s.lead(s.button("done", "check", done), page.ForwardKey)
	}
}

func tickGlyph(ticked bool) string {
	if ticked {
		return "square-check"
	}
	return "square"
}
