package content

import (
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/screen"
	"okienko/office/signage"
)

// browser is the page on which files are chosen.
type browser struct {
	path   string
	typed  bool // the path; the focus stays in its field
	listed Listed
	ticked []string
}

func (m *Model) browse() {
	m.open(browsing)
	m.browser.ticked = nil
	m.listFolder(m.browser.path)
}

func (m *Model) listFolder(path string) {
	m.browser.path, m.browser.typed = path, false
	m.ask(ListFolder{path})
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
	several := slices.Contains(s.trail, editing) && s.work.Post.Content.Kind == signage.Gallery
	s.Page.Focus = "files"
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
	if len(b.ticked) > 0 {
		s.lead(s.labelled("add_ticked", phrase.Plural("editor.add_files", len(b.ticked)), "check", func() { s.beginImport(b.ticked) }), doKey)
	}
}

// fileKinds names the button that adds a file, for each kind that takes one.
var fileKinds = map[signage.Kind]string{
	signage.Notice: "picture", signage.Picture: "picture", signage.Map: "picture", signage.Gallery: "pictures", signage.Document: "document",
	signage.Film: "film", signage.Table: "table", signage.Chart: "table", signage.Events: "events", signage.Contacts: "contacts",
}

func (s *sheet) fileButtons() []screen.Item {
	c := &s.work.Post.Content
	name, takes := fileKinds[c.Kind]
	if !takes || s.work.Part != contentPart {
		return nil
	}
	choose := s.labelled("choose_file", phrase.T("editor.choose."+name), "plus", s.browse)
	choose.Value = otherKey
	buttons := []screen.Item{s.orStop(choose)}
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
	return buttons
}
