package content

import (
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// browser is the page on which files are chosen.
type browser struct {
	sought sought
	path   string
	typed  bool // the path; the focus stays in its field
	listed Listed
	ticked []string
}

func (m *Model) browse(what sought) {
	m.open(browsing)
	m.browser = browser{sought: what, path: m.browser.path}
	m.listFolder(m.browser.path)
}

func (m *Model) listFolder(path string) {
	m.browser.path, m.browser.typed = path, false
	m.ask(ListFolder{path, m.browser.sought.kinds})
}

func (m *Model) listed(l Listed) {
	if l.Asked != m.browser.path {
		return
	}
	if m.browser.listed = l; !m.browser.typed && m.at() == browsing {
		m.turns++
	}
}

// filesPage takes a file at one touch. For a gallery, any number are ticked first.
func (s *sheet) filesPage() {
	b := &s.browser
	several := b.sought.several
	s.Page.Title, s.Page.Focus = b.sought.label(), "files"
	s.query("path", &b.path)
	on(s, "path", func(t page.Typed) {
		s.listFolder(t.Text)
		b.typed = true
	})
	switch {
	case b.listed.Failed:
		s.quiet(phrase.T("editor.no_folder"))
	case b.listed.Asked == "":
		s.quiet(phrase.T("editor.newest_files"))
	}
	var rows []page.Row
	var unticked []string
	if b.listed.Parent != "" {
		rows = append(rows, page.Row{ID: b.listed.Parent, Glyph: "arrow-up", Text: phrase.T("editor.folder_above")})
	}
	for _, e := range b.listed.Entries {
		row := page.Row{ID: e.Path, Glyph: "arrow-right", Text: phrase.Words(e.Name), End: phrase.T("editor.folder")}
		if !e.Folder {
			row.Glyph, row.End, row.On = "document", phrase.Words(s.saidMoment(e.Changed, dayStart)), slices.Contains(b.ticked, e.Path)
			if several {
				row.Glyph = tickGlyph(row.On)
			}
			if !row.On {
				unticked = append(unticked, e.Path)
			}
		}
		rows = append(rows, row)
	}
	s.list("files", rows, func(path string) {
		switch {
		case !slices.ContainsFunc(b.listed.Entries, func(e Entry) bool { return e.Path == path && !e.Folder }):
			s.listFolder(path)
		case several:
			b.ticked = screenform.Toggled(b.ticked, path)
		default:
			s.beginImport([]string{path})
		}
	})
	s.backButton()
	if b.path != "" {
		s.foot(s.button("newest", "clock", func() { s.listFolder("") }), "")
	}
	if several && len(unticked) > 1 {
		s.foot(s.button("tick_all", "square-check", func() { b.ticked = slices.Concat(b.ticked, slices.Sorted(slices.Values(unticked))) }), "")
	}
	if len(b.ticked) > 0 {
		s.lead(s.labelled("add_ticked", phrase.Plural("editor.add_files", len(b.ticked)), "check", func() { s.beginImport(b.ticked) }), doKey)
	}
}

// sought is what a button for files looks for.
type sought struct {
	name    string
	kinds   []signage.Kind
	several bool
}

func (s sought) label() phrase.Text { return phrase.T("editor.choose." + s.name) }

func seek(name string, kinds ...signage.Kind) sought { return sought{name: name, kinds: kinds} }

var anyFile = seek("any")

// soughtBy has the kinds that take a file.
var soughtBy = map[signage.Kind]sought{
	signage.Notice:   seek("picture", signage.Picture),
	signage.Picture:  seek("poster", signage.Picture, signage.Document),
	signage.Map:      seek("poster", signage.Picture, signage.Document),
	signage.Gallery:  {name: "pictures", kinds: []signage.Kind{signage.Picture}, several: true},
	signage.Document: seek("document", signage.Document),
	signage.Film:     seek("film", signage.Film),
	signage.Table:    seek("table", signage.Table),
	signage.Chart:    seek("table", signage.Table),
	signage.Events:   seek("events", signage.Events),
	signage.Contacts: seek("contacts", signage.Contacts),
}

func (s *sheet) fileButtons() []screen.Item {
	c := &s.work.Post.Content
	what, takes := soughtBy[c.Kind]
	if !takes || s.work.Part != contentPart {
		return nil
	}
	choose := s.labelled("choose_file", what.label(), "plus", func() { s.browse(what) })
	choose.Value = otherKey
	buttons := append([]screen.Item{s.orStop(choose)}, s.columnsButton()...)
	if c.Kind == signage.Notice && len(c.Media) > 0 {
		buttons = append(buttons, s.button("remove_picture", "cross", func() {
			c.Media = nil
			s.changed()
		}))
	}
	if c.Kind == signage.Notice && c.Link == "" { // in a small window its field is out of sight
		buttons = append(buttons, s.button("add_link", "plus", func() {
			s.focus = "link"
			s.turns++
		}))
	}
	if len(c.Media) > 0 && c.Kind != signage.Map && consentPart(c.Kind) != contentPart {
		buttons = append(buttons, s.button("consent", "people", func() { s.point(Position{Part: morePart}, "consent", phrase.Text{}) }))
	}
	return buttons
}
