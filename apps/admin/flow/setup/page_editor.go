package setup

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// Package planeditor has the pages with a table of items, such as services, beside the selected item's form.
// This file gives them the draft, carries out what they report, and adds the controls for the whole plan.

func (m *Model) editorPage(b *builder.Builder, p *page.Page, env section.Env, onlyFields bool) {
	facts := m.editorFacts()
	facts.OnlyFields = onlyFields
	exits := listform.Exits{
		Report:     m.onEditorResult,
		ImportList: m.chooseListFile,
		PasteList:  func() { m.awaitFile(ReadCopied{}) },
	}
	m.editor.Build(m.editor.Begin(b, p, facts, exits), m.beginDepartment)
	p.Menu = append(p.Menu, m.planActions(b)...)

	if m.draft.HasChanges() && !onlyFields {
		m.changesBar(b, p, m.reviewButton(b))
		p.Top = append(p.Top, refusalNotes(m.refusal(env))...) // she can still review what she may not apply
	}
}

func (m *Model) editorFacts() listform.Facts {
	return listform.Facts{Draft: m.draft, Office: m.office, Lang: m.lang, Folder: m.folder, TypingIn: m.typingIn}
}

// onEditorResult carries out the result of one of the editor's actions.
func (m *Model) onEditorResult(r listform.Result) {
	if r.Draft != nil {
		m.draft = *r.Draft
	}
	if r.IsNewView { // this clears the focus and the notice, so it comes before them
		m.openPage(homePageID)
	}
	if r.Focus != "" {
		m.focusOn(r.Focus)
	}
	if !r.Notice.Text.Empty() {
		m.nav.SetNotice(r.Notice)
	}
	if r.Intent != nil {
		m.request(r.Intent)
	}
}

// planActions returns the buttons for the whole plan: undo, import and export.
func (m *Model) planActions(b *builder.Builder) []screen.Item {
	undo := controls.Button(b, undoID, "setup.do_undo", "undo", m.beginUndo)
	undo.Off = !m.draft.CanUndo() || m.draft.HasChanges()
	return []screen.Item{
		undo,
		controls.Button(b, importID, "setup.do_import", "document", m.chooseOfficeFile),
		controls.Button(b, exportID, "setup.do_export", "save", m.chooseExportFile),
	}
}

// goTo opens the item or field at a path in the plan, such as "services[2].minutes".
func (m *Model) goTo(path string) { m.onEditorResult(m.editor.GoTo(m.draft.Plan(), path)) }

// NavItem returns the item of the sidebar that was shown last.
func (m Model) NavItem() section.NavItem { return m.editor.NavItem() }

// showNavItem switches to an item of the sidebar, as the user left it.
func (m *Model) showNavItem(item section.NavItem) {
	if item == m.editor.NavItem() || !forms.HasParts(item) {
		return
	}

	result := m.editor.ShowNavItem(m.draft.Plan(), item)
	if !m.draft.HasBase() { // every item shows the guide, which must stay open
		return
	}

	m.onEditorResult(result)
	if item == section.Departments && m.hasDepartment {
		m.beginDepartment()
	}
}

// AtHome reports whether the home page is shown, with no nested list open.
func (m Model) AtHome() bool { return m.nav.AtHome() && m.editor.Position().Depth() == 0 }

// showsPart reports whether the editor is shown at the top level of a part.
func (m *Model) showsPart(id string) bool {
	return m.editor.Position().Part == id && m.AtHome() && m.draft.HasBase()
}

// SelectedPerson reports whether the table of people is shown, and who is selected in it.
func (m Model) SelectedPerson() (_ plan.PersonID, shown bool) {
	if !m.showsPart(forms.PeoplePart) {
		return "", false
	}
	if _, i, exists := m.editor.Position().Selected(m.draft.Plan()); exists {
		return m.draft.Plan().People[i].ID, true
	}
	return "", true
}

// SelectPerson selects somebody, if the table of people is shown.
func (m Model) SelectPerson(id plan.PersonID) Model {
	if m.showsPart(forms.PeoplePart) {
		m.editor.SelectByKey(m.draft.Plan(), string(id))
	}
	return m
}

// DropMessage returns the message for files that are dropped on the window. It returns nil unless
// the page of brands is shown.
func (m Model) DropMessage(shown section.NavItem, paths []string) Msg {
	m.showNavItem(shown)
	if shown != section.Settings || !m.showsPart(forms.BrandPart) || len(paths) == 0 {
		return nil
	}
	return page.FileChosen{ID: planeditor.CrestID, Path: paths[0]}
}

// SampleFailed answers a preview.PlaySample: this computer has no voice for the language, or else no sound.
type SampleFailed struct{ NoVoice bool }

func (m *Model) onSampleFailed(n SampleFailed) {
	if n.NoVoice {
		m.nav.Warn(phrase.T("setup.line_no_voice"))
	} else {
		m.nav.Warn(phrase.T("setup.line_no_sound"))
	}
}
