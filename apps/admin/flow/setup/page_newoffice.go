package setup

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/guide"
	"okienko/apps/admin/flow/setup/newdepartment"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A new office has no plan. It gets its first from the guide (package guide), from the example, or from an
// office file. The form for a new department (package newdepartment) is here too, since it serves both the
// guide and an office that has a plan.

// beginPage builds the first page of an office without a plan. It offers three ways to get one: the
// guide, the example, or an office file.
func (m *Model) beginPage(b *builder.Builder, p *page.Page) {
	rows := []page.Row{
		{ID: "guide", Glyph: "arrow-right", Text: phrase.T("setup.begin_guide"), Detail: phrase.T("setup.begin_guide_detail")},
		{ID: "example", Glyph: "tiles", Text: phrase.T("setup.begin_example"), Detail: phrase.T("setup.begin_example_detail")},
		{ID: importID, Glyph: "document", Text: phrase.T("setup.begin_file"), Detail: phrase.T("setup.begin_file_detail")},
	}
	actions := []func(){ // in the order of rows
		func() { m.openPage(guidePageID) },
		func() { m.adoptFirst(edit.FromExample(m.cfg.Example, m.cfg.Office)) },
		m.chooseOfficeFile,
	}

	b.Heading(phrase.T("setup.begin_lead"))
	b.Body(phrase.T("setup.begin_how"))
	p.Focus = b.Rows(page.Block{Kind: page.List, ID: "ways", FullHeight: true, Rows: rows}, func(i int) { actions[i]() }).ID
}

func (m *Model) guidePage(b *builder.Builder, p *page.Page) {
	m.guide.Build(b, p, guide.Facts{Lang: m.lang, KnownName: m.cfg.Office, TypingIn: m.typingIn}, guide.Exits{
		Finish:        m.adoptFirst,
		Refuse:        m.nav.Warn,
		AddDepartment: m.beginDepartment,
		Leave:         m.goBack,
	})
}

// InGuide reports whether a step of the guide is shown.
func (m Model) InGuide() bool { return m.nav.Current() == guidePageID }

// adoptFirst sends p as the office's first plan, without a review.
func (m *Model) adoptFirst(p plan.Plan) {
	m.adopt(p, page.StatusLine{Text: guide.ReadyNotice(p, m.office.Time())})
}

// beginDepartment opens the form for a new department. An unfinished form keeps its answers.
func (m *Model) beginDepartment() {
	if m.hasDepartment {
		m.department = m.department.Reopened()
	} else {
		office := m.departmentOffice()
		site := office.Plan.Sites[0].ID
		if l, i, exists := m.editor.Position().Selected(m.draft.Plan()); exists && l.Kind == forms.DepartmentKind {
			site = m.draft.Plan().Departments[i].Site
		}
		m.department = newdepartment.New(office, site)
		m.hasDepartment = true
	}

	m.editor.ResetForm()
	m.openPage(departmentPageID)
}

// departmentOffice returns the office that a new department will join: the draft, or the guide's office.
func (m *Model) departmentOffice() newdepartment.Office {
	if !m.draft.HasBase() {
		return m.guide.Office()
	}
	return newdepartment.Office{Plan: m.draft.Plan(), Letters: m.draft.Plan()}
}

func (m *Model) departmentPage(b *builder.Builder, p *page.Page) {
	facts := newdepartment.Facts{Office: m.departmentOffice(), Lang: m.lang, TypingIn: m.typingIn}
	m.department.Build(b, p, facts, newdepartment.Exits{Add: m.addDepartment, Cancel: m.closeDepartment, Focus: m.focusOn})
}

func (m *Model) closeDepartment() {
	m.hasDepartment = false
	m.goBack()
}

// addDepartment adds a finished department to the guide's answers, or else to the draft.
func (m *Model) addDepartment(d newdepartment.Department) {
	m.closeDepartment()
	if !m.draft.HasBase() {
		m.guide.AddDepartment(d)
		return
	}

	m.draft.Edit(m.office.Time(), d.AddTo)
	m.goTo(forms.ItemPath("departments", len(m.draft.Plan().Departments)-1))
}
