package setup

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/legacydates"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/screenform"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/simulation"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/office/signage"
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

// Intent is a side effect that Update requests: feed.Send or a type of this package.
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

// Model is the state of the pages that edit the plan. It is a value type: [Update] returns a new
// one, so slices and maps must be copied before they are changed.
//
// The model is in one of these states:
//
//   - Loading (isLoaded is false), until the first feed.Update with the office's state.
//   - No plan (base.Revision is 0). The office is new, and the guide, the example or a file gives
//     it its first plan.
//   - Unchanged. The draft equals the plan in force, and the previous plan can be brought back.
//   - Changed (hasChanges). An edit, an import or a restored draft leads here. Discarding leads
//     back.
//   - Sending (nav.Busy). The next plan is on its way to the office. If it is adopted, it arrives
//     as the plan in force. If it is refused, the draft stays.
//
// In any state, a colleague may adopt another plan. [Model.rebase] then carries the draft over to
// it.
type Model struct {
	cfg     Config
	nav     nav.State[pageID, page.StatusLine] // each command sent carries the line to show if it succeeds
	intents []Intent                           // what Update will return
	now     queue.Moment
	lang    string
	folder  string // where file dialogs begin

	// These fields are copied from the office's state.
	isLoaded bool         // the office's state has arrived
	staff    people.State // only its PINs
	level    int          // the office's feature level, which limits what its plan may contain
	activity Activity
	calendar displaced.Calendar
	history  simulation.History
	displays []screenform.Display // those with hours of their own
	editions []*signage.Edition   // those that are published and have not ended

	base       plan.Plan // the plan in force
	previous   plan.Plan // the plan that undoing would bring back; revision 0 if there is none
	draftBase  plan.Plan // the plan that the draft is based on
	draft      plan.Plan // shares memory with the plans above: change it only through editDraft
	validation validation
	beforeEdit draftBeforeEdit

	plans        *queue.State  // the office's current and previous plans, as needed for merging; see plansOf
	fileCalendar *FileCalendar // the draft's own calendar entries, as from a file; nil if it has none

	changes      int    // the number of changes that the bar at the bottom shows
	countedField string // the field that was being edited when the changes were counted

	// These fields are the selection, and the editing state of the selected item's form.
	position
	visited       map[section.NavItem]position // where the user left each item of the sidebar
	langTab       int                          // index in tabLanguages of the names that forms show
	isUnfolded    bool                         // forms show their rare fields
	typed         []fieldText                  // texts as they were typed, valid or not
	editedField   string                       // the ID of the field being typed in, whose errors are deferred
	newItem       string                       // the path of the item just added, whose errors are deferred
	visitedFields []string                     // the IDs of the form's fields that the focus has left
	dayCopies     int                          // how many items copyDays has appended for the form's further days
	focus         string                       // the block that was last given the focus
	focusCount    int                          // how often that was done
	confirming    string                       // the button awaiting a second press

	untickedOffers []plan.OfferID // the offers that the shared horizon field leaves alone

	department    page.Fields // the form of a new department; nil if none is begun
	businessDay   plan.Today  // what staff have done to today's hours
	files         fileState
	guide         Guide
	displacedList displaced.Model
	simulation    simulation.Model

	// These fields are about stored drafts; see draft_store.go.
	owner       plan.PersonID // whose draft it is
	storedDraft Draft         // the owner's stored draft, until it can be restored
	otherDrafts Drafts
	savedDrafts Drafts // as last sent in SaveDrafts
	savedAt     queue.Moment
}

// fieldText is the raw text of a field.
type fieldText struct {
	id, text string
	errorKey string // catalogue key of the parse error; empty if valid
}

// draftBeforeEdit is the draft as it was before the first edit of a field that changes other items;
// see [Model.editField].
type draftBeforeEdit struct {
	field string
	draft *plan.Plan
}

// New returns the initial model.
func New(cfg Config) Model {
	if cfg.Zone == nil {
		cfg.Zone = time.UTC
	}

	m := Model{
		cfg:         cfg,
		nav:         nav.New[pageID, page.StatusLine]("setup", homePageID),
		lang:        "pl",
		guide:       Guide{Name: cfg.Office},
		plans:       new(queue.State),
		otherDrafts: cfg.Drafts,
		savedDrafts: cfg.Drafts,
		storedDraft: cfg.Drafts[""],
	}
	m.position = m.startOf(parts()[0])

	// An unfinished guide is resumed, unless it was for another office.
	if stored := m.storedDraft.Guide; stored.isBegun() && (cfg.Office == "" || cfg.Office == stored.Name) {
		m.guide = stored
	}
	if m.guide.isBegun() {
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

	navItem := m.navItem
	m.handle(msg, env)
	if m.navItem != navItem { // the message led to another item of the sidebar, which must follow
		m.request(section.Open{NavItem: m.navItem})
	}

	m.validate()
	if m.nav.Contains(reviewPageID) || m.isUndo() {
		m.reviewDays() // computed and kept here, since Page works on a copy of the model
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
		m.now = msg.Now
		if m.now.Since(m.savedAt) >= savePeriod {
			m.request(m.saveDrafts()...)
		}
	case section.Open:
		m.onOpen(msg.Item, env)
	case page.Pressed, page.Typed, page.Chose, page.Picked, page.Opened:
		m.onInput(msg, env)
	case page.FocusLost:
		m.editedField = ""
		m.visitedFields = append(slices.Clone(m.visitedFields), msg.ID)
	case page.FileChosen:
		m.onFileChosen(msg)
	case FileRead:
		m.onFileRead(msg)
	case HolidaysRead:
		m.onHolidaysRead(msg)
	case CrestRead:
		m.onCrestRead(msg)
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

// onUpdate copies from the office's state what the pages need, and merges other people's changes of
// the plan into the draft.
func (m *Model) onUpdate(update feed.Update) {
	m.now = update.Now
	m.cfg.Zone = update.In(m.cfg.Zone)
	if update.State == nil {
		return
	}

	m.activity = ActivityIn(&update.State.Queue)
	m.calendar = m.calendar.WithState(update.State, update.Now)
	m.staff = people.State{PINs: slices.Clone(update.State.People.PINs)}
	m.level = update.State.Machines.Level
	m.history = simulation.HistoryOf(&update.State.History)
	m.displays = screenform.DisplaysWithHours(update.State)
	m.editions = currentEditions(&update.State.Signage, update.Now)
	m.businessDay = update.State.Queue.Days(update.Now, m.cfg.Zone).Today
	m.plans = plansOf(&update.State.Queue)
	m.rebase()
}

// rebase carries the draft's changes over to the office's current plan, and tells the user what
// became of them. It does nothing unless that plan has changed, or a stored draft has just been
// restored.
//
// It is a three-way merge: what the user has changed between draftBase and draft is applied to the
// current plan, which becomes the new base and draftBase.
func (m *Model) rebase() {
	current := m.plans.Plan
	previous := m.plans.Previous
	lacksAbsences := m.storedDraft.LacksAbsences // read first, since restoreDraft clears storedDraft
	isRestored := m.restoreDraft(current)
	if m.isLoaded && isSamePlan(&current, &m.base) && !isRestored {
		return
	}
	m.isLoaded = true
	m.confirming = ""

	// Two pages become outdated and are closed. The guide is of no use once the office has a plan,
	// which may come from a file while the guide is open. The list of residents whose appointments
	// the next plan cancels may be wrong now, unless that plan has been sent already.
	isFirstPlan := m.base.Revision == 0 && current.Revision > 0
	isListStale := m.nav.Current() == displacedPageID && !m.nav.Busy()
	if (isFirstPlan && !m.nav.AtHome()) || isListStale {
		m.openPage(homePageID)
	}

	// Undoing would merge the previous plan's calendar with the calendar in force, so the review of
	// an undo must show the merged plan.
	if previous.Revision > 0 {
		previous = m.plans.Merged(previous)
	}
	oldDraft := m.draft
	isOnlyCalendar := current.Revision == m.base.Revision // saving a calendar entry makes no new revision
	droppedBefore := m.droppedEntries()                   // the entries that applying the draft would have removed so far
	m.base = edit.Clone(current)
	m.previous = edit.Clone(previous)

	var conflicts []string
	m.draft = m.base
	if differ(m.draftBase, oldDraft) || m.fileCalendar != nil {
		m.draft, conflicts = edit.Merge(m.draftBase, oldDraft, m.base)
		m.draft = m.withCalendar(m.draft)
	}
	m.draftBase = m.base

	m.dayCopies = 0
	m.beforeEdit = draftBeforeEdit{}
	m.validation = validation{}
	m.countedField = ""
	// Only an invalid text and the one being edited stay. Other fields show what the plan has.
	m.forgetTyped(func(t fieldText) bool { return t.errorKey == "" && t.id != m.editedField })
	m.remapTyped(&oldDraft)
	m.keepSelection(&oldDraft)
	m.validate()

	// Only the most important message is shown. A change of the calendar alone is not mentioned,
	// unless it has closed the list of residents or the draft would now remove more entries.
	switch {
	case isRestored && lacksAbsences:
		m.nav.Warn(phrase.T("usual.absences_not_kept"))
	case !m.hasChanges(): // nothing to tell
	case len(conflicts) > 0:
		m.nav.Warn(phrase.T("setup.line_merged_both"))
	case isRestored:
		m.nav.Inform(phrase.T("setup.line_again"))
	case m.droppedEntries() > droppedBefore:
		m.nav.Warn(phrase.T("usual.entry_goes"))
	case !isOnlyCalendar, isListStale:
		m.nav.Inform(phrase.T("setup.line_merged"))
	}
}

// editDraft applies a change to a copy of the draft, adjusts the hours and dates that depend on it, and makes that
// copy the draft.
func (m *Model) editDraft(change func(*plan.Plan)) {
	p := edit.Clone(m.draft)
	change(&p)

	legacydates.PropagateWeek(&m.base, &m.draft, &p)
	legacydates.FitToWeeks(&m.base, &m.draft, &p, m.today())
	m.followOpeningHours(&p)
	m.storeSeasons(&p)

	m.draft = m.withCalendar(p)
	m.validation = validation{}
	m.beforeEdit = draftBeforeEdit{}
}

// replaceDraft makes p the draft, and drops all earlier changes and typed texts.
func (m *Model) replaceDraft(p plan.Plan) {
	m.fileCalendar = nil
	if differ(m.base, p) {
		m.fileCalendar = &FileCalendar{p.Calendar, p.CalendarVersion}
		p = m.withCalendar(p)
	}

	m.draft = p
	m.validation = validation{}
	m.beforeEdit = draftBeforeEdit{}
	m.typed = nil
	m.files.crest = ReadCrest{}
	m.resetForm()
	m.clampSelection()
	m.validate()
}

// openPage opens a page above the present one, or returns to it if it is open already.
func (m *Model) openPage(to pageID) {
	m.nav.Open(to)
	m.focus = ""
	m.displacedList = displaced.Model{}
	m.files.awaited = nil
}

// goBack closes the current page.
func (m *Model) goBack() {
	if m.base.Revision == 0 { // an office without a plan drops a loaded file that was not applied
		m.replaceDraft(m.base)
	}
	m.nav.Back()
	m.openPage(m.nav.Current()) // stays on this page, and clears what the closed one has left
}

// focusOn moves the keyboard focus to the block with an ID.
func (m *Model) focusOn(id string) {
	m.focus = id
	m.focusCount++
}

// askAgain shows a warning and requires a button to be pressed again, with no input in between.
func (m *Model) askAgain(button string, warning phrase.Text) {
	m.nav.Warn(warning)
	m.confirming = button
}

// HasChanges reports whether there are unapplied changes.
func (m Model) HasChanges() bool { return m.isLoaded && m.hasChanges() }

// Draft returns the plan with the unapplied changes, or nil if there are none. The caller must not
// modify it.
func (m Model) Draft() *plan.Plan {
	if !m.HasChanges() {
		return nil
	}
	return &m.draft
}
