package setup

import (
	"strconv"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// An office file is a whole plan in YAML. Exporting writes the plan in force, and importing replaces the
// draft, the user's unapplied changes, with the file's plan.

// WriteFile is an intent to write a plan as an office file.
type WriteFile struct {
	Path string
	Plan plan.Plan
}

// FileWritten is the result of WriteFile. Path is empty on failure.
type FileWritten struct{ Path string }

// The IDs of the buttons that open a file dialog. The dialog's result has the same ID.
const (
	importID = "import"
	exportID = "export"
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
		Name:    fileName(m.draft.Base()),
		Endings: officeFileEndings,
	})
}

// fileName returns the default name of an exported office file.
func fileName(p *plan.Plan) string {
	name := edit.Slug(p.Name.Main())
	if name == "" {
		name = "office"
	}
	return name + "-" + strconv.Itoa(p.Revision) + ".yaml"
}

func (m *Model) onFileWritten(f FileWritten) {
	switch {
	case f.Path == "":
		m.nav.Warn(phrase.T("setup.line_not_written"))
	case m.draft.HasChanges():
		m.nav.Warn(phrase.T("setup.line_written_applied", "Path", f.Path))
	default:
		m.nav.Inform(phrase.T("setup.line_written", "Path", f.Path))
	}
}

// importPlan makes a file's plan the draft, and opens the review if it differs from the plan in
// force.
func (m *Model) importPlan(f FileRead) {
	f.Plan.Rules = f.Plan.Rules.Filled()
	f.Plan = m.office.Staff.KeepingManagers(m.draft.Base(), f.Plan)
	m.replaceDraft(edit.Clone(f.Plan))
	m.openPage(homePageID)
	if !m.draft.Differs() {
		m.nav.Inform(phrase.T("setup.line_same"))
		return
	}

	m.openReview()
	if len(f.Warnings) > 0 {
		m.nav.Warn(phrase.Literal(i18n.LocalizeAll(m.lang, f.Warnings)))
	}
}
