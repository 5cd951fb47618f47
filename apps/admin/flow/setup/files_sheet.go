package setup

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/sheetimport"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The user can import services, people or departments from a spreadsheet, as a file or from the clipboard.
// Package sheetimport is its preview. This file opens that page, and puts its result into the draft.

// ReadCopied is an intent to read a spreadsheet's cells from the clipboard. The result is a
// [FileRead] without a path.
type ReadCopied struct{}

func (m *Model) chooseListFile() {
	endings := []string{".xlsx", ".xls", ".ods", ".csv", ".tsv", ".txt"}
	m.request(page.ChooseFile{ID: listform.ImportListID, Title: m.title(importPageID), Folder: m.folder, Endings: endings})
}

// previewSheets opens the preview of a spreadsheet.
func (m *Model) previewSheets(f FileRead) {
	p := m.draft.Plan()
	l, i, isSelected := m.editor.Position().Selected(p)
	from := sheetimport.Origin{Subject: l.ImportSubject, IsPasted: f.Path == ""}
	if isSelected && l.Kind == forms.ServiceKind {
		from.Department = p.Services[i].Department
	}

	m.files = fileState{path: f.Path, sheets: sheetimport.New(p, f.Sheets, from)}
	m.openAboveHome(importPageID)
}

func (m *Model) sheetPage(b *builder.Builder, p *page.Page) {
	facts := sheetimport.Facts{Plan: m.draft.Plan(), Lang: m.lang}
	m.files.sheets.Build(b, p, facts, sheetimport.Exits{Import: m.importSheets, Leave: m.goBack})
}

// importSheets applies an import to the draft, and opens the review. Enter then applies the draft, or
// leads to the first error.
func (m *Model) importSheets(change func(*plan.Plan)) {
	m.draft.Rearrange(m.office.Time(), change)
	m.openReview()
	if !m.draft.HasProblems() {
		m.focusOn(applyID)
	}
}
