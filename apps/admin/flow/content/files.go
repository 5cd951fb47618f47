package content

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/i18n"
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/screen"
	"okienko/office/signage"
)

// browser is the page on which files are chosen.
type browser struct {
	path   string // as typed
	listed Listed
	ticked []string
}

func (m *Model) browse() {
	m.open(browsing)
	m.browser.ticked = nil
	m.listFolder(m.browser.path)
}

func (m *Model) listFolder(path string) {
	m.browser.path = path
	m.ask(ListFolder{path})
}

func (m *Model) listed(l Listed) {
	if l.Asked == m.browser.path {
		m.browser.listed = l
	}
}

// filesPage takes a file at one touch. For a gallery, any number are ticked first.
func (s *sheet) filesPage() {
	b := &s.browser
	several := slices.Contains(s.trail, editing) && s.work.Post.Content.Kind == signage.Gallery
	s.Page.Focus = "files"
	s.query("path", &b.path)
	on(s, "path", func(t page.Typed) { s.listFolder(t.Text) })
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
			b.ticked = toggled(b.ticked, path)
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
	buttons := []screen.Item{choose}
	if c.Kind == signage.Notice && len(c.Media) > 0 {
		buttons = append(buttons, s.button("remove_picture", "cross", func() {
			c.Media = nil
			s.changed()
		}))
	}
	return buttons
}

// importing is the import under way.
type importing struct {
	Progress
	into signage.ItemID // the work that was open, if any
}

func (i importing) running() bool { return i.Tag != 0 }

func (m *Model) beginImport(paths []string) {
	if m.at() == browsing {
		m.back()
	}
	switch {
	case len(paths) == 0:
	case len(m.writable()) == 0:
		m.line = page.Warn("editor.line_may_not_write")
	case m.importing.running():
		m.line = page.Warn("editor.line_importing")
	case len(paths) > signage.MaxMedia:
		m.line = page.Warn("editor.line_many_files", "Most", strconv.Itoa(signage.MaxMedia))
	default:
		m.seq++
		m.importing, m.line, m.remarks = importing{Progress: Progress{Tag: m.seq}}, page.Line{}, nil
		if slices.Contains(m.trail, editing) {
			m.importing.into = m.work.Item
		}
		m.ask(Import{m.seq, paths})
	}
}

func (m *Model) stopImport() {
	if m.importing.running() {
		m.importing = importing{}
		m.ask(StopImport{})
	}
}

func (m *Model) progressed(p Progress) {
	if p.Tag == m.importing.Tag {
		m.importing.Progress = p
	}
}

// progress shows the import under way. The user may go on writing meanwhile.
func (s *sheet) progress() {
	if !s.importing.running() {
		return
	}
	if s.Page.Line.Text.Empty() {
		s.Page.Line.Text = phrase.T("editor.line_progress", "Name", s.importing.Name, "Percent", strconv.Itoa(s.importing.Percent))
	}
	s.Page.Header = append(s.Page.Header, s.button("stop", "cross", s.stopImport))
}

// imported puts the first file into the work that was open if it fits, and makes new items of the others.
func (m *Model) imported(done Imported) {
	if done.Tag != m.importing.Tag {
		return
	}
	target, open := m.unsaved(m.importing.into)
	if m.work.Item != "" && m.work.Item == m.importing.into {
		target, open = m.work, true
	}
	m.importing = importing{}
	typing := m.typing
	var remarks []page.Block
	for _, f := range done.Files {
		text := i18n.SayAll(m.user.Lang, f.Remarks)
		if text != "" && !strings.Contains(text, f.Name) {
			text = f.Name + ": " + text
		}
		if text != "" {
			remarks = append(remarks, caution(phrase.Words(text)))
		}
	}
	for _, f := range gathered(done.Files) {
		if target = target.clone(); open && takes(&target.Post.Content, f) {
			m.write(target)
		} else {
			m.begin(f.Kind)
		}
		open = false
		if left := fill(&m.work.Post.Content, f); left > 0 {
			remarks = append(remarks, caution(phrase.T("editor.left_out", "Most", strconv.Itoa(signage.MaxMedia))))
		}
		if c := &m.work.Post.Content; c.Title.PL == "" && m.work.Typed["title"].Text == "" && c.Kind != signage.Notice {
			setText(&c.Title.PL, f.Title, signage.MaxTitle)
			delete(m.work.Typed, "title")
		}
		if k := m.work.Post.Content.Kind; m.work.List != "" && k != signage.Gallery && k != signage.Map { // the open row has been replaced
			m.closeRow()
		}
		m.changed()
	}
	const mostRemarks = 3
	if len(remarks) > mostRemarks {
		remarks = append(remarks[:mostRemarks-1], caution(phrase.T("editor.more_remarks", "More", strconv.Itoa(len(remarks)-mostRemarks+1))))
	}
	m.line, m.remarks, m.typing = page.Line{}, remarks, typing
}

// gathered returns the files that were read, with all pictures as one gallery if there are several.
func gathered(files []File) (all []File) {
	gallery := -1
	for _, f := range files {
		switch {
		case f.Kind == "":
		case f.Kind == signage.Picture && gallery >= 0:
			all[gallery].Kind, all[gallery].Media = signage.Gallery, slices.Concat(all[gallery].Media, f.Media)
		case f.Kind == signage.Picture:
			gallery = len(all)
			fallthrough
		default:
			all = append(all, f)
		}
	}
	return all
}

// fits reports whether a kind can show a file as it is.
func fits(k signage.Kind, f File) bool {
	still := f.Kind != signage.Film && len(f.Media) > 0
	switch k {
	case signage.Notice, signage.Picture, signage.Map:
		return still && (len(f.Media) == 1 || k == signage.Map)
	case signage.Gallery:
		return still
	case signage.Chart:
		return f.Kind == signage.Table
	}
	return k == f.Kind
}

// takes reports whether a file can go into some content without anything being lost: it fits, or the
// content has only words and can change its kind.
func takes(c *signage.Content, f File) bool {
	return fits(c.Kind, f) || len(c.Media) == 0 && (c.Kind == signage.Notice || c.Kind == signage.Picture || c.Kind == signage.Document)
}

// fill puts a file into content that takes it, and returns for how many pictures there was no room.
func fill(c *signage.Content, f File) (left int) {
	if !fits(c.Kind, f) {
		c.Kind = f.Kind
	}
	switch c.Kind {
	case signage.Gallery:
		c.Media = append(c.Media, f.Media...)
	case signage.Map:
		c.Media = f.Media[:1]
	default:
		c.Media, c.Data = f.Media, f.Data
	}
	left = len(c.Media) - signage.MaxMedia
	c.Media = c.Media[:min(len(c.Media), signage.MaxMedia)]
	return left
}
