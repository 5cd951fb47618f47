package setup

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

const (
	applyKey = "F7" // opens the review from a form, and applies the draft from the review
	addKey   = "F2" // adds an item to the page's first list
)

// nextID is the button that Enter presses.
const nextID = "next"

// pageBuilder builds a page, and binds each of its controls to an action on the model. The page is
// built both to draw it ([Model.Page]) and to handle input ([Model.onInput]), which runs the action
// of the control that was used.
type pageBuilder struct {
	*Model
	*builder.Builder
	Page page.Page
	env  section.Env

	isForTyping bool // only its fields matter, so what is costly to build for each letter is left out
}

func (m *Model) newPageBuilder(env section.Env) *pageBuilder {
	pb := &pageBuilder{Model: m, env: env}
	pb.Builder = builder.New(&pb.Page)
	return pb
}

// build builds the current page.
func (pb *pageBuilder) build() {
	switch pb.nav.Current() {
	case departmentPageID:
		pb.departmentPage()
	case reviewPageID, undoPageID, simulationPageID:
		pb.changesPage()
	case displacedPageID:
		pb.displacedPage()
	case fileErrorsPageID:
		pb.fileErrorsPage()
	case importPageID:
		pb.importPage()
	case holidaysPageID:
		pb.holidaysPage()
	case guidePageID:
		pb.guidePage()
	default:
		pb.homePage()
	}
	pb.readingLine()
}

// Page describes what is shown now.
func (m Model) Page(env section.Env) page.Page {
	m.showNavItem(env.NavItem)
	pb := m.newPageBuilder(env)
	pb.build()
	p := m.nav.CompletePage(pb.Page, m.title)

	if m.focus != "" { // the view moves the focus only when the page's name changes, so the name gets a counter
		p.Name = p.Name + "-" + itoa(m.focusCount)
		p.Focus = m.focus
	}
	if m.nav.Current() == guidePageID { // so that a click on the sidebar does not lead out of it
		p.Breadcrumbs = nil
	}
	return p
}

// title returns the title of a page.
func (m Model) title(at pageID) phrase.Text {
	switch {
	case at != homePageID:
		return phrase.T("setup.page." + string(at))
	case m.base.Revision == 0:
		return phrase.T("setup.title")
	}
	return phrase.T(titles[m.navItem])
}

// onInput passes a message to its control, on the page as the user saw it.
func (m *Model) onInput(msg Msg, env section.Env) {
	typed, isTyped := msg.(page.Typed)
	pb := m.newPageBuilder(env)
	pb.isForTyping = isTyped
	pb.build()

	isNoticeUndo := m.nav.StatusLine().Action.ID == undoID && msg == page.Pressed{ID: undoID}
	m.editedField = typed.ID // empty unless the message is typing
	m.confirming = ""        // the page built above has already noted whether this is a second press
	m.nav.ClearNotice()
	if isNoticeUndo { // this button is in the notice line, so the page has no action for it
		m.beginUndo()
		return
	}
	pb.Dispatch(msg)
}

// button returns a button that calls do. label is a key in the catalogue of texts.
func (pb *pageBuilder) button(id, label, glyph string, do func()) screen.Item {
	return pb.Bind(page.Button(id, phrase.T(label), glyph), do)
}

func (pb *pageBuilder) backButton(do func()) screen.Item {
	return pb.Bind(page.Back(builder.BackID, phrase.T("admin.do_back"), ""), do)
}

func (pb *pageBuilder) nextButton(label string, do func()) screen.Item {
	return pb.Bind(page.Forward(nextID, phrase.T(label), ""), do)
}
