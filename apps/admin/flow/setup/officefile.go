package setup

import (
	"strings"

	"okienko/apps/admin/listimport"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// An office file is a whole plan in YAML. Exporting writes the plan in force, and importing
// replaces the draft with the file's plan. Like all I/O, reading and writing are requested with an
// intent, and the result returns as a message.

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

// WriteFile is an intent to write a plan as an office file.
type WriteFile struct {
	Path string
	Plan plan.Plan
}

// FileWritten is the result of WriteFile. Path is empty on failure.
type FileWritten struct{ Path string }

// fileState is the state of reading a file: an office file, a spreadsheet, a crest or a calendar
// file.
type fileState struct {
	awaited Intent // the request that is reading a file for this page; leaving the page drops the result

	path   string // of the file that was read
	errors []FileError
	sample []byte // see FileRead.Sample

	sheets []listimport.Sheet
	lines  []listimport.RowResult // what importing them would do
	sheet  int                    // the index of the sheet whose columns are shown

	crest ReadCrest // the request whose result is awaited

	holidays    HolidaysRead
	unticked    []string // the names of the file's days that are not to be days off
	addsDaysOff bool     // the file's days add to the public holidays, and do not replace them

	isForCalendar bool // the draft has a file's days off, or entries lost in a restore; only the calendar shows those

	beforeLost, withLost *FileCalendar // the draft's calendar before and after WithLostChanges
}

// The IDs of the buttons that open a file dialog. The dialog's result has the same ID.
const (
	importID     = "import"
	importListID = "import_list"
	exportID     = "export"
)

var officeFileEndings = []string{".yaml", ".yml", ".txt"}

func (m *Model) chooseOfficeFile() {
	m.request(page.ChooseFile{ID: importID, Title: phrase.T("setup.title_import"), Folder: m.folder, Endings: officeFileEndings})
}

func (m *Model) chooseExportFile() {
	m.request(page.ChooseFile{
		ID:      exportID,
		Purpose: page.SaveFile,
		Title:   phrase.T("setup.title_export"),
		Folder:  m.folder,
		Name:    fileName(m.base),
		Endings: officeFileEndings,
	})
}

// onFileChosen handles every chosen file. It is bound to no button, since a dialog may answer after its button has
// gone, and a crest's file may be dragged onto the window.
func (m *Model) onFileChosen(f page.FileChosen) {
	switch f.ID {
	case exportID:
		m.request(WriteFile{Path: f.Path, Plan: m.base})
	case holidayFileID:
		m.readHolidays(f.Path, "")
	case crestID:
		m.readCrest(f.Path)
	case importID, importListID:
		m.awaitFile(ReadFile{Path: f.Path})
	}
}

// awaitFile requests that a file is read, and accepts the result while the page stays open.
func (m *Model) awaitFile(read Intent) {
	m.files.awaited = read
	m.request(read)
}

// readingLine says which file is being read, and offers to stop waiting for it. An old workbook
// goes through LibreOffice, which may take minutes.
func (pb *pageBuilder) readingLine() {
	read, isReading := pb.files.awaited.(ReadFile)
	if !isReading {
		return
	}
	pb.Page.Line = page.StatusLine{
		Text:   phrase.T("editor.line_reading", "Name", baseName(read.Path)),
		Action: pb.button("stop_reading", "editor.do.stop", "", func() { pb.files.awaited = nil }),
	}
}

// baseName returns the last part of a path of any operating system.
func baseName(path string) string { return path[strings.LastIndexAny(path, `/\`)+1:] }

func (m *Model) onFileWritten(f FileWritten) {
	switch {
	case f.Path == "":
		m.nav.Warn(phrase.T("setup.line_not_written"))
	case m.hasChanges():
		m.nav.Warn(phrase.T("setup.line_written_applied", "Path", f.Path))
	default:
		m.nav.Inform(phrase.T("setup.line_written", "Path", f.Path))
	}
}

// fileName returns the default name of an exported office file.
func fileName(p plan.Plan) string {
	name := edit.Slug(p.Name.Main())
	if name == "" {
		name = "office"
	}
	return name + "-" + itoa(p.Revision) + ".yaml"
}

// onFileRead replaces the draft with a file's plan, or previews a list. A file with errors changes
// nothing.
func (m *Model) onFileRead(f FileRead) {
	read, _ := m.files.awaited.(ReadFile) // the clipboard has no path
	if m.files.awaited == nil || f.Path != read.Path {
		return // the user has left the page, stopped, or chosen another file meanwhile
	}
	m.files.awaited = nil

	switch {
	case len(f.Sheets) > 0:
		m.previewList(f)
	case len(f.Sample) > 0:
		m.files = fileState{path: f.Path, sample: f.Sample}
		m.openPage(homePageID) // closes other pages, so that going back leads home
		m.openPage(importPageID)
	case len(f.Errors) > 0 && f.Path == "": // the clipboard holds no list
		m.nav.Warn(f.Errors[0].Messages[0])
	case len(f.Errors) > 0:
		m.files.path = f.Path
		m.files.errors = f.Errors
		m.openPage(fileErrorsPageID)
	default:
		m.importPlan(f)
	}
}

// importPlan makes a file's plan the draft, and opens the review if it differs from the plan in
// force.
func (m *Model) importPlan(f FileRead) {
	f.Plan.Rules = f.Plan.Rules.Filled()
	f.Plan = m.staff.KeepingManagers(&m.base, f.Plan)
	m.replaceDraft(edit.Clone(f.Plan))
	m.openPage(homePageID)
	if !m.validation.differs {
		m.nav.Inform(phrase.T("setup.line_same"))
		return
	}

	m.openReview()
	if len(f.Warnings) > 0 {
		m.nav.Warn(phrase.Literal(i18n.LocalizeAll(m.lang, f.Warnings)))
	}
}

// fileErrorsPage lists what is wrong with a file, each with its line and column.
func (pb *pageBuilder) fileErrorsPage() {
	pb.Heading(phrase.Plural("setup.mistakes", len(pb.files.errors)))
	pb.Body(phrase.T("setup.mistakes_how", "Path", pb.files.path))

	for i, fileErr := range pb.files.errors {
		text := i18n.LocalizeAll(pb.lang, fileErr.Messages)
		if fileErr.Line > 0 {
			text = localize(pb.lang, phrase.T("setup.line_column", "Line", itoa(fileErr.Line), "Column", itoa(fileErr.Column))) + ": " + text
		}
		note := pb.Note(page.Warning, phrase.Literal(text))
		note.ID = "mistake-" + itoa(i)
		note.Hint = phrase.Literal(fileErr.LineText)
	}

	readAgain := func() { pb.awaitFile(ReadFile{Path: pb.files.path}) }
	pb.Page.Buttons = []screen.Item{pb.backButton(pb.goBack), pb.nextButton("setup.do_read_again", readAgain)}
}
