package setup

import (
	"strconv"
	"strings"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/holidayfile"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/apps/admin/flow/setup/sheetimport"
	"okienko/apps/admin/flow/tableform"
	"okienko/apps/admin/listimport"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// The section reads office files (a whole plan in YAML), spreadsheets, calendar files and crests. Like all
// I/O, reading is requested with an intent, and the result returns as a message. This file has what the
// kinds of files share. files_office.go, files_sheet.go and files_holidays.go have the rest.

// ReadFile is an intent to read an office file or a spreadsheet.
type ReadFile struct {
	Path     string
	Encoding string // chosen by the user, after a FileRead with a Sample
}

// FileRead is the result of ReadFile or ReadCopied: a plan, a list, or the errors found.
type FileRead struct {
	Path     string
	Plan     plan.Plan
	Sheets   []listimport.Sheet
	Sample   []byte // a few words of a list whose encoding the user has to choose
	Errors   []FileError
	Warnings []phrase.Text // about a plan that was read
}

// FileError is an error in a file.
type FileError struct {
	Line, Column int           // from 1; 0 means the whole file
	Messages     []phrase.Text // sentences: what is wrong, and what to do
	LineText     string        // text of that line
}

// fileState is the file that is being read, or else the last one that was read.
type fileState struct {
	awaited Intent // the request whose result is awaited; leaving the page drops the result

	// Reading sets the path, and one of the fields after it.
	path     string
	errors   []FileError
	sample   []byte // a few words of a file whose encoding the user has to choose
	sheets   sheetimport.Preview
	holidays holidayfile.Preview
}

// onFileChosen handles every chosen file. It is bound to no button, since a dialog may answer after its
// button has gone, and a crest's file may be dragged onto the window.
func (m *Model) onFileChosen(f page.FileChosen) {
	switch f.ID {
	case exportID:
		m.request(WriteFile{Path: f.Path, Plan: *m.draft.Base()})
	case importID, listform.ImportListID:
		m.readFile(f.Path, "")
	case planeditor.HolidayFileID:
		m.readHolidays(f.Path, "")
	case planeditor.CrestID:
		if m.showsPart(forms.BrandPart) {
			m.onEditorResult(m.editor.ReadCrest(m.draft.Plan(), f.Path))
		}
	}
}

func (m *Model) readFile(path, encoding string) {
	m.awaitFile(ReadFile{Path: path, Encoding: encoding})
}

// awaitFile requests that a file is read, and accepts the result while the page stays open.
func (m *Model) awaitFile(read Intent) {
	m.files.awaited = read
	m.request(read)
}

// onFileRead replaces the draft with a file's plan, or previews a spreadsheet. A file with errors changes
// nothing.
func (m *Model) onFileRead(f FileRead) {
	read, _ := m.files.awaited.(ReadFile) // the clipboard has no path
	if m.files.awaited == nil || f.Path != read.Path {
		return // the user has left the page, stopped, or chosen another file meanwhile
	}
	m.files.awaited = nil

	// A FileRead has only one of sheets, a sample, errors and a plan.
	switch {
	case len(f.Sheets) > 0:
		m.previewSheets(f)
	case len(f.Sample) > 0:
		m.files = fileState{path: f.Path, sample: f.Sample}
		m.openAboveHome(importPageID)
	case len(f.Errors) > 0:
		m.showFileErrors(f)
	default:
		m.importPlan(f)
	}
}

// readingLine says which file is being read, and offers to stop waiting for it. An old workbook goes
// through LibreOffice, which may take minutes.
func (m *Model) readingLine(b *builder.Builder, p *page.Page) {
	if read, isReading := m.files.awaited.(ReadFile); isReading {
		p.Line = page.StatusLine{
			Text:   phrase.T("editor.line_reading", "Name", baseName(read.Path)),
			Action: controls.Button(b, "stop_reading", "editor.do.stop", "", func() { m.files.awaited = nil }),
		}
	}
}

// encodingPage asks for the encoding of the file that was read, and passes the answer to readAgain.
func (m *Model) encodingPage(b *builder.Builder, p *page.Page, readAgain func(path, encoding string)) {
	path := m.files.path
	tableform.AskEncoding(b, baseName(path), m.files.sample, m.draft.Plan().Language, func(encoding string) { readAgain(path, encoding) })
	p.Buttons = []screen.Item{controls.Back(b, m.goBack)}
}

// baseName returns the last part of a path of any operating system.
func baseName(path string) string { return path[strings.LastIndexAny(path, `/\`)+1:] }

// showFileErrors opens the page with a file's errors. For the clipboard, a notice is enough.
func (m *Model) showFileErrors(f FileRead) {
	if f.Path == "" {
		m.nav.Warn(f.Errors[0].Messages[0])
		return
	}
	m.files.path = f.Path
	m.files.errors = f.Errors
	m.openPage(fileErrorsPageID)
}

// fileErrorsPage lists what is wrong with a file, each with its line and column.
func (m *Model) fileErrorsPage(b *builder.Builder, p *page.Page) {
	b.Heading(phrase.Plural("setup.mistakes", len(m.files.errors)))
	b.Body(phrase.T("setup.mistakes_how", "Path", m.files.path))

	for i, fileErr := range m.files.errors {
		text := i18n.LocalizeAll(m.lang, fileErr.Messages)
		if fileErr.Line > 0 {
			text = i18n.Localize(m.lang, phrase.T("setup.line_column", "Line", strconv.Itoa(fileErr.Line), "Column", strconv.Itoa(fileErr.Column))) + ": " + text
		}
		note := b.Note(page.Warning, phrase.Literal(text))
		note.ID = "mistake-" + strconv.Itoa(i)
		note.Hint = phrase.Literal(fileErr.LineText)
	}

	readAgain := func() { m.awaitFile(ReadFile{Path: m.files.path}) }
	p.Buttons = []screen.Item{controls.Back(b, m.goBack), controls.Next(b, "setup.do_read_again", readAgain)}
}
