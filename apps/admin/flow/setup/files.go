package setup

import (
	"strings"

	"okienko/internal/sheets/lists"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// FindFiles asks for the office files in the user's usual folders.
type FindFiles struct{}

// File is a candidate office file.
type File struct {
	Path   string
	Name   string
	Folder string
}

// FilesFound is the answer to FindFiles.
type FilesFound struct{ Files []File }

// ReadFile asks for the plan of an office file.
type ReadFile struct{ Path string }

// FileRead is the result of ReadFile or ReadCopied: a plan, a list, or the errors found.
type FileRead struct {
	Path     string
	Plan     plan.Plan
	Sheets   []lists.Sheet
	Copied   string // raw text, if from the clipboard
	Mistakes []Mistake
}

// Mistake is an error in a file.
type Mistake struct {
	Line, Column int           // from 1; 0 means the whole file
	Says         []phrase.Text // sentences: what is wrong, and what to do
	Written      string        // text of that line
}

// WriteFile asks for a plan to be written as an office file.
type WriteFile struct {
	Path string
	Plan plan.Plan
}

// FileWritten is the result of WriteFile. Path is empty on failure.
type FileWritten struct{ Path string }

// files is the state of the import and export pages.
type files struct {
	path     string
	found    []File
	looked   bool
	mistakes []Mistake
	sheets   []lists.Sheet
	lines    []lists.Line // preview of importing sheets
	from     place        // where the list was pasted
}

const pathID = "path"

// fileName returns the default name of an exported office file.
func fileName(p plan.Plan) string {
	name := edit.Slug(p.Name.PL)
	if name == "" {
		name = "office"
	}
	return name + "-" + itoa(p.Revision) + ".yaml"
}

// handleFileResult handles the results of file operations.
func (m Model) handleFileResult(msg Msg) Model {
	switch msg := msg.(type) {
	case FilesFound:
		m.files.found, m.files.looked = msg.Files, true
	case FileRead:
		return m.read(msg)
	case FileWritten:
		if m.at != exporting {
			return m
		}
		if msg.Path == "" {
			return m.say(page.Warning, phrase.T("setup.line_not_written"))
		}
		return m.turn(home).say(page.Info, phrase.T("setup.line_written", "Path", msg.Path))
	}
	return m
}

// read replaces the draft with a file's plan, or previews a list. A file with errors changes
// nothing.
func (m Model) read(f FileRead) Model {
	l, copies := m.copiesInto()
	switch {
	case m.at == things && f.Path == "" && copies:
		return m.copied(l, f)
	case m.at != importing && m.at != mistaken:
		return m
	case len(f.Sheets) > 0:
		return m.listRead(f)
	case len(f.Mistakes) > 0 && f.Path == "": // the clipboard holds no list
		return m.say(page.Warning, f.Mistakes[0].Says[0])
	case len(f.Mistakes) > 0:
		m.files.path, m.files.mistakes = f.Path, f.Mistakes
		return m.turn(mistaken)
	}
	m.draft, m.typed, m.copies = edit.Clone(f.Plan), nil, 0
	m.draft.Rules = m.draft.Rules.Filled()
	m = m.turn(home)
	if !m.differs() {
		return m.say(page.Info, phrase.T("setup.line_same"))
	}
	return m.say(page.Info, phrase.T("setup.line_read"))
}

func (m Model) importingPage() page.Page {
	p := page.Page{
		Title: phrase.T("setup.title_import"),
		Left: []page.Block{
			{Kind: page.Body, Text: phrase.T("setup.import_how")},
			{Kind: page.Body, Text: phrase.T("setup.import_list")},
			{Kind: page.Field, ID: pathID, Text: phrase.T("setup.field.path"), Value: m.files.path},
		},
		Buttons: []screen.Item{back(), pasteButton(), onward("setup.do_read", "arrow-right")},
	}
	var rows []page.Row
	for _, f := range m.files.found {
		rows = append(rows, page.Row{ID: f.Path, Glyph: "document", Text: phrase.Words(f.Name), Detail: phrase.Words(f.Folder), On: f.Path == m.files.path})
	}
	if rows != nil {
		p.Left = append(p.Left, page.Block{Kind: page.List, ID: "files", Rows: rows})
	} else if m.files.looked {
		p.Left = append(p.Left, page.Block{Kind: page.Quiet, Text: phrase.T("setup.import_none")})
	}
	return p
}

func onward(key, glyph string) screen.Item {
	return page.Forward(nextID, phrase.T(key), glyph)
}

// mistakenPage lists what is wrong with a file, each with its line and column.
func (m Model) mistakenPage() page.Page {
	p := page.Page{
		Title: phrase.T("setup.title_import"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.Plural("setup.mistakes", len(m.files.mistakes))},
			{Kind: page.Body, Text: phrase.T("setup.mistakes_how", "Path", m.files.path)},
		},
		Buttons: []screen.Item{back(), onward("setup.do_read_again", "repeat")},
	}
	for i, one := range m.files.mistakes {
		text := i18n.SayAll(m.lang, one.Says)
		if one.Line > 0 {
			text = say(m.lang, phrase.T("setup.line_column", "Line", itoa(one.Line), "Column", itoa(one.Column))) + ": " + text
		}
		p.Left = append(p.Left, page.Block{Kind: page.Note, ID: "mistake-" + itoa(i), Weight: page.Warning, Text: phrase.Words(text)})
		if one.Written != "" {
			p.Left = append(p.Left, page.Block{Kind: page.Quiet, Text: phrase.Words(one.Written)})
		}
	}
	return p
}

func (m Model) exportingPage() page.Page {
	p := page.Page{
		Title: phrase.T("setup.title_export"),
		Left: []page.Block{
			{Kind: page.Body, Text: phrase.T("setup.export_how")},
			{Kind: page.Field, ID: pathID, Text: phrase.T("setup.field.path"), Value: m.files.path},
			{Kind: page.Quiet, Text: phrase.T("setup.export_where")},
		},
		Buttons: []screen.Item{back(), onward("setup.do_write", "save")},
	}
	if m.differs() {
		p.Left = append(p.Left, page.Block{Kind: page.Note, Text: phrase.T("setup.export_applied")})
	}
	return p
}

func (m Model) filesDo(id string) (Model, []Intent) {
	path := strings.TrimSpace(m.files.path)
	switch {
	case m.at == listing:
		return m.listDoes(id), nil
	case id == pasteID:
		return m, []Intent{ReadCopied{}}
	case id == backID && m.at == mistaken:
		m = m.turn(importing)
		return m, []Intent{FindFiles{}}
	case id == backID:
		return m.turn(home), nil
	case id != nextID:
		return m, nil
	case path == "":
		return m.say(page.Warning, phrase.T("setup.line_no_path")), nil
	case m.at == exporting:
		return m, []Intent{WriteFile{Path: path, Plan: m.base}}
	}
	return m, []Intent{ReadFile{Path: path}}
}
