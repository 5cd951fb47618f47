package setup

import (
	"cmp"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/guide"
	"okienko/apps/admin/flow/setup/live"
	"okienko/apps/admin/flow/setup/newdepartment"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/apps/admin/flow/setup/review"
	"okienko/apps/admin/flow/simulation"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// Config is the initial configuration of the pages.
type Config struct {
	Zone    *time.Location // of the office; nil is UTC
	Example plan.Plan      // example plan for a new office
	Office  string         // name of a newly founded office; starts the guide
	Drafts  Drafts         // unapplied changes from the last run
}

// Msg is an input to Update: feed.Update, feed.Tick, feed.Answered, or a message of package page or
// of this package.
type Msg = any

// Intent is a side effect that Update requests: feed.Send, or a type of this package or of a page.
type Intent = any

// pageID identifies a page. Open pages form a stack, with the home page at the bottom.
type pageID string

// The pages.
const (
	homePageID       pageID = "home"       // a table and its form; in an empty office, the ways to begin
	departmentPageID pageID = "department" // the form for a new department
	reviewPageID     pageID = "review"     // what the draft changes
	undoPageID       pageID = "undo"       // what going back to the previous plan changes
	displacedPageID  pageID = "displaced"  // whose appointments the next plan cancels
	simulationPageID pageID = "simulation" // what the next plan would have done to waiting times
	fileErrorsPageID pageID = "mistakes"   // the errors in an office file
	importPageID     pageID = "list"       // the preview of a spreadsheet
	guidePageID      pageID = "guide"      // the two steps that set up a new office
	holidaysPageID   pageID = "holidays"   // the days of a calendar file
)

// Model is the state of the section. It is a value: [Update] returns a new one.
type Model struct {
	cfg     Config
	nav     nav.State[pageID, page.StatusLine] // each command sent carries the line to show if it succeeds
	intents []Intent                           // what Update will return
	lang    string
	folder  string // where file dialogs begin

	office live.Office
	draft  draft.Draft
	store  draft.Store // the drafts that are kept on this computer

	// These fields hold the state of the pages.
	editor        planeditor.Model
	guide         guide.Answers
	department    newdepartment.Form
	hasDepartment bool // that form is begun, and neither finished nor cancelled
	files         fileState
	days          *review.Days // the review's costly comparison, kept from message to message
	displacedList displaced.Model
	simulation    simulation.Model

	// These fields are about the user's input, on any page.
	typingIn   string // the ID of the field that is being typed in
	confirming string // the ID of the button that awaits a second press
	focus      string // the ID of the control that was last given the focus on this page
	focusCount int    // how often that was done

	// leadsToCalendar is set if the draft changes days that only the calendar shows, so that the user is
	// taken there once it is applied.
	leadsToCalendar bool
}

// New returns the initial model.
func New(cfg Config) Model {
	m := Model{
		cfg:    cfg,
		nav:    nav.New[pageID, page.StatusLine]("setup", homePageID),
		lang:   "pl",
		office: live.Office{Zone: cmp.Or(cfg.Zone, time.UTC)},
		draft:  draft.New(),
		store:  draft.NewStore(cfg.Drafts),
		editor: planeditor.New(),
		guide:  guide.Answers{Name: cfg.Office},
	}

	// An unfinished guide is resumed, unless it was for another office.
	if stored := cfg.Drafts[""].Guide; stored.IsBegun() && (cfg.Office == "" || cfg.Office == stored.Name) {
		m.guide = stored
	}
	if m.guide.IsBegun() {
		m.nav.Open(guidePageID)
	}
	return m
}

// Update applies a message, and returns the new model with the side effects to perform.
func Update(m Model, msg Msg, env section.Env) (Model, []Intent) {
	m.lang = env.Lang
	m.folder = env.Folder
	m.showNavItem(env.NavItem)

	outcome, _ := m.nav.Update(msg) // a job has one command, so nothing more is to be sent
	if outcome != nil {
		m.onOutcome(*outcome, env.NavItem)
		return m.takeIntents()
	}

	navItem := m.NavItem()
	m.handle(msg, env)
	if m.NavItem() != navItem { // the message led to another item of the sidebar, which must follow
		m.request(section.Open{NavItem: m.NavItem()})
	}

	// What is costly is computed and kept here, since Page works on a copy of the model.
	m.draft.CountChanges(m.typingIn)
	if m.nav.Contains(reviewPageID) || m.isUndo() {
		m.days = m.review().Days(m.days)
	}
	m.simulate(msg, env)
	return m.takeIntents()
}

// takeIntents returns the model without its queued intents, and those intents.
func (m Model) takeIntents() (Model, []Intent) {
	intents := m.intents
	m.intents = nil
	return m, intents
}

// request queues intents for Update to return.
func (m *Model) request(intents ...Intent) { m.intents = append(m.intents, intents...) }

func (m *Model) handle(msg Msg, env section.Env) {
	switch msg := msg.(type) {
	case feed.Update:
		m.onUpdate(msg)
	case feed.Tick:
		m.office.Now = msg.Now
		if m.store.IsAutosaveDue(msg.Now) {
			m.saveDrafts()
		}
	case section.Open:
		m.onOpen(msg.Item, env)
	case page.Pressed, page.Typed, page.Chose, page.Picked, page.Opened:
		m.onInput(msg, env)
	case page.FocusLost:
		m.onFocusLost(msg.ID)
	case page.FileChosen:
		m.onFileChosen(msg)
	case FileRead:
		m.onFileRead(msg)
	case HolidaysRead:
		m.onHolidaysRead(msg)
	case planeditor.CrestRead:
		m.onEditorResult(m.editor.TakeCrest(m.editorFacts(), msg))
	case FileWritten:
		m.onFileWritten(msg)
	case SampleFailed:
		m.onSampleFailed(msg)
	case displaced.Contacts:
		if m.nav.Current() == displacedPageID {
			m.displacedList = m.displacedList.WithContacts(msg)
		}
	}
}

// openPage opens a page above the present one, or returns to it if it is open already.
func (m *Model) openPage(to pageID) {
	m.nav.Open(to)
	m.focus = ""
	m.displacedList = displaced.Model{}
	m.files.awaited = nil
}

// openAboveHome closes every page but the first and then opens another, so that going back leads home.
func (m *Model) openAboveHome(to pageID) {
	m.openPage(homePageID)
	m.openPage(to)
}

// goBack closes the current page.
func (m *Model) goBack() {
	if !m.draft.HasBase() { // an office without a plan drops a loaded file that was not applied
		m.replaceDraft(*m.draft.Base())
	}
	m.nav.Back()
	m.openPage(m.nav.Current()) // stays on this page, and clears what the closed one has left
}

// focusOn moves the keyboard focus to the block with an ID.
func (m *Model) focusOn(id string) {
	m.focus = id
	m.focusCount++
}
