package setup

import (
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
)

// The section shows one page at a time. This file names that page and has it built. A page is built both
// to draw it ([Model.Page]) and to handle input ([Model.onInput]), which runs the action of the control
// that was used.

// view names what the section shows.
type view int

const (
	beginView           view = iota // the ways in which an office without a plan can get one
	editorView                      // a table and its form
	guideView                       // a step of the guide for a new office
	departmentView                  // the form for a new department
	reviewView                      // what the draft changes
	undoView                        // what going back to the previous plan changes
	simulationView                  // what either would have done to waiting times
	displacedView                   // whose appointments either cancels
	fileErrorsView                  // the errors in an office file
	sheetEncodingView               // the question about a spreadsheet's encoding
	sheetView                       // the preview of a spreadsheet
	holidayEncodingView             // the question about a calendar file's encoding
	holidayView                     // the preview of a calendar file
)

// view derives what is shown from the open page.
func (m *Model) view(env section.Env) view {
	asksEncoding := len(m.files.sample) > 0
	switch m.nav.Current() {
	case guidePageID:
		return guideView
	case departmentPageID:
		return departmentView
	case reviewPageID, undoPageID, simulationPageID:
		if m.nav.Current() == simulationPageID && m.isSimulated(env) {
			return simulationView
		}
		if m.isUndo() {
			return undoView
		}
		return reviewView
	case displacedPageID:
		return displacedView
	case fileErrorsPageID:
		return fileErrorsView
	case importPageID:
		if asksEncoding {
			return sheetEncodingView
		}
		return sheetView
	case holidaysPageID:
		if asksEncoding {
			return holidayEncodingView
		}
		return holidayView
	default:
		if !m.draft.HasBase() {
			return beginView
		}
		return editorView
	}
}

// build builds the current page on p, with controls that act on m. onlyFields says that the page is
// needed just to handle a typed letter.
func (m *Model) build(p *page.Page, env section.Env, onlyFields bool) *builder.Builder {
	b := builder.New(p)
	switch m.view(env) {
	case beginView:
		m.beginPage(b, p)
	case editorView:
		m.editorPage(b, p, env, onlyFields)
	case guideView:
		m.guidePage(b, p)
	case departmentView:
		m.departmentPage(b, p)
	case reviewView:
		m.reviewPage(b, p, env)
	case undoView:
		m.undoPage(b, p, env)
	case simulationView:
		m.simulationPage(b, p, env)
	case displacedView:
		m.displacedPage(b, p, env)
	case fileErrorsView:
		m.fileErrorsPage(b, p)
	case sheetEncodingView:
		m.encodingPage(b, p, m.readFile)
	case sheetView:
		m.sheetPage(b, p)
	case holidayEncodingView:
		m.encodingPage(b, p, m.readHolidays)
	case holidayView:
		m.holidayPage(b, p)
	}

	m.readingLine(b, p)
	return b
}

// Page describes what is shown now.
func (m Model) Page(env section.Env) page.Page {
	m.showNavItem(env.NavItem)
	var p page.Page
	m.build(&p, env, false)
	p = m.nav.CompletePage(p, m.title)

	if m.focus != "" { // the view moves the focus only when the page's name changes, so the name gets a counter
		p.Name = p.Name + "-" + strconv.Itoa(m.focusCount)
		p.Focus = m.focus
	}
	if m.nav.Current() == guidePageID { // so that a click on the sidebar does not lead out of it
		p.Breadcrumbs = nil
	}
	return p
}

// title returns the title of a page.
func (m *Model) title(at pageID) phrase.Text {
	if at != homePageID {
		return phrase.T("setup.page." + string(at))
	}
	if !m.draft.HasBase() {
		return phrase.T("setup.title")
	}
	return forms.TitleOf(m.NavItem())
}

// onInput passes a message to its control, on the page as the user saw it.
func (m *Model) onInput(msg Msg, env section.Env) {
	typed, isTyped := msg.(page.Typed)
	b := m.build(new(page.Page), env, isTyped)

	isNoticeUndo := m.nav.StatusLine().Action.ID == undoID && msg == page.Pressed{ID: undoID}
	m.typingIn = typed.ID // empty unless the message is typing
	m.confirming = ""     // the page built above has already noted whether this is a second press
	m.nav.ClearNotice()
	if isNoticeUndo { // this button is in the notice line, so the page has no action for it
		m.beginUndo()
		return
	}
	b.Dispatch(msg)
}

// onFocusLost tells the page that the user has left a field, which may then show its error.
func (m *Model) onFocusLost(id string) {
	m.typingIn = ""
	if m.nav.Current() == departmentPageID {
		m.department = m.department.Left(id)
	} else {
		m.editor.LeaveField(id)
	}
}
