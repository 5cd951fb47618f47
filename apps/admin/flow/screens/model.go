package screens

import (
	"reflect"
	"slices"
	"strconv"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/sourceform"
	"okienko/internal/status/feed"
	"okienko/internal/status/screenhours"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Msg is an input to Update: a message of package feed, page or saving, section.Open,
// computers.Ordered or [AlertDrawn].
type Msg = any

// Intent is a side effect that Update requests: feed.Send, section.Open, section.OpenPlaylist,
// computers.Order, [DrawAlert], or an intent of package saving.
type Intent = any

// Inputs is what the pages need besides the office's state.
type Inputs struct {
	Computers    *computers.Model
	HasComputers bool // the person at the window may open the list of computers
}

// Model is the state of the pages. It is a value type.
//
// It has two independent stacks of pages: nav for the section, and emergency for raising and ending
// alerts. isAlerting says which one is shown. [Model.OpenAlert] and opening an alert's status set
// it, and leaving the first emergency page or the status page clears it.
//
// Some buttons take two presses. The first press sets confirming and shows a warning. Using another
// control, or the end of that warning, clears it again.
type Model struct {
	env    section.Env
	inputs Inputs
	plan   *plan.Plan
	hours  screenhours.Hours
	state  signage.State // its lists are replaced, and never changed in place
	setups []machines.Setup
	level  int // the office's feature level

	nav        nav.State[pageID, job]
	emergency  nav.State[pageID, job] // separate, so that an alert waits for no other command
	isAlerting bool                   // the emergency pages cover the window
	confirming string                 // the ID of the button that must be pressed once more
	isPicked   bool                   // the user has picked a table's row, so firstKey acts on that row
	idCount    int                    // the number of IDs generated

	screen           signage.ScreenID // the selected screen
	awaitedPicture   signage.ScreenID // the screen from which a screenshot is expected
	awaitedSoundTest signage.ScreenID // the screen that has been asked to play a test call
	screenshot       screenshot
	settings         settingsForm
	source           signage.SourceID // the selected source
	sourceForm       sourceform.Form
	report           report
	draft            alertDraft
	preview          preview
	alert            signage.AlertID // the selected alert

	intents []Intent // what Update will return
}

// job says what to do after some commands have succeeded. Most jobs have only a notice.
type job struct {
	notice phrase.Text

	// A form that was sent closes, unless the user has edited it since.
	settings *settingsForm
	source   *sourceform.Form

	soundTest *soundTest     // to play next
	setup     machines.Setup // to send to a display next, unless it is zero
}

// New returns the initial model.
func New() Model {
	return Model{
		plan:      &plan.Plan{},
		nav:       nav.New[pageID, job]("screens", atHome),
		emergency: nav.New[pageID, job]("alert", atAlertChoice),
	}
}

// WithInputs prepares the model for one call of Update, Page or Hits.
func (m Model) WithInputs(inputs Inputs) Model {
	m.inputs = inputs
	return m
}

// AtHome reports whether the section shows its first page.
func (m Model) AtHome() bool { return m.nav.AtHome() }

// Reset returns to the first page, and discards what the previous user has selected and typed.
func (m Model) Reset() Model {
	m.nav.Reset()
	m.emergency.Reset()
	return Model{
		nav:       m.nav,
		emergency: m.emergency,
		plan:      m.plan,
		hours:     m.hours,
		state:     m.state,
		setups:    m.setups,
		level:     m.level,
		idCount:   m.idCount,
		preview:   preview{isDrawing: m.preview.isDrawing},
	}
}

// shownNav returns the stack of pages that the user sees.
func (m *Model) shownNav() *nav.State[pageID, job] {
	if m.isAlerting {
		return &m.emergency
	}
	return &m.nav
}

// Page returns the emergency page if one is open, and otherwise the section's page.
func (m Model) Page(w section.Env) page.Page {
	m.env = w
	return m.buildPage().Page
}

// Update applies a message, and returns the new model and the side effects that it requests.
func Update(m Model, msg Msg, env section.Env) (Model, []Intent) {
	m.env = env
	m.updateNav(&m.nav, msg)
	m.updateNav(&m.emergency, msg)

	switch msg := msg.(type) {
	case feed.Update:
		m.onUpdate(msg)
	case section.Open:
		m.onOpen(msg.Item)
	case computers.Ordered:
		m.onOrdered(msg)
	case saving.Saved:
		if msg.ID == saveID {
			m.nav.SetNotice(msg.StatusLine())
		}
	case AlertDrawn:
		m.preview = m.preview.withResult(msg)
	default:
		m.onInput(msg)
	}

	if m.shownNav().StatusLine().Severity == page.Info { // The warning that asked for a second press is gone.
		m.confirming = ""
	}
	m.checkRaised()
	m.requestPreview()

	intents := m.intents
	m.intents = nil

	// These refer to the window's previous model, which must not be kept alive.
	m.env = section.Env{}
	m.inputs = Inputs{}
	return m, intents
}

func (m *Model) request(intents ...Intent) { m.intents = append(m.intents, intents...) }

// onInput dispatches the user's input to the control that it is for.
func (m *Model) onInput(msg Msg) {
	id := builder.ControlID(msg)
	if open, ok := saving.OpenIntent(saveID, id); ok {
		m.request(open)
	} else if id != "" {
		m.shownNav().ClearNotice()
		if id != m.confirming {
			m.confirming = ""
		}
		m.buildPage().Dispatch(msg)
	}
}

// updateNav passes a message to a stack of pages. If that stack's commands have now succeeded, it
// finishes their [job].
func (m *Model) updateNav(n *nav.State[pageID, job], msg Msg) {
	outcome, next := n.Update(msg)
	m.request(next...)
	if outcome == nil || !outcome.Done {
		return
	}

	done := outcome.Job
	showsSentSettings := n.Current() == atSettings && reflect.DeepEqual(done.settings, &m.settings)
	showsSentSource := n.Current() == atSourceForm && reflect.DeepEqual(done.source, &m.sourceForm)
	if showsSentSettings || showsSentSource {
		n.Back()
	}
	n.Inform(done.notice)

	if done.soundTest != nil {
		m.orderSoundTest(*done.soundTest)
	}
	if done.setup.Machine != "" {
		m.orderSetup(done.setup)
	}
}

// onUpdate copies what the pages need from a new state, and leaves a page whose screen or alert is
// gone.
func (m *Model) onUpdate(update feed.Update) {
	if update.State == nil {
		return
	}

	playsBefore := m.state.Plays
	p := update.State.Queue.Plan
	m.plan = &p
	m.state = update.State.Signage
	m.hours = screenhours.Of(update.State, m.env.Zone)
	m.setups = slices.Clone(update.State.Machines.Setups)
	m.level = update.State.Machines.Level

	if m.nav.Current() == atPlays && !isSameSlice(playsBefore, m.state.Plays) {
		m.recount()
	}
	if _, known := m.state.Screen(m.screen); !known && m.nav.Current() == atSettings {
		m.nav.GoHome()
	}
	if _, known := m.state.Alert(m.alert); !known && m.ShowsRaisedAlert() {
		m.isAlerting = false
	}
}

// isSameSlice reports whether the list of plays is still the same one. Comparing addresses is enough, since the rules
// make a new list for every change.
func isSameSlice(a, b []signage.Record) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}

func (m *Model) open(p pageID) {
	m.isPicked = false
	m.nav.Open(p)
	if p == atPlays {
		if m.report.item != "" { // the last report was about one item
			m.report = report{}
		}
		m.recount()
	}
}

func (m *Model) back() {
	m.isPicked = false
	m.shownNav().Back()
}

// onSecondPress calls do if the button id has been pressed for the second time in a row. At the first
// press, it shows prompt as a warning instead.
func (m *Model) onSecondPress(id string, prompt phrase.Text, do func()) {
	if m.confirming != id {
		m.confirming = id
		m.shownNav().Warn(prompt)
		return
	}
	m.confirming = ""
	do()
}

// newID returns an identifier that no other window generates.
func (m *Model) newID() string {
	m.idCount++
	return m.env.Client + "-" + strconv.FormatInt(int64(m.env.Now), 36) + "-" + strconv.Itoa(m.idCount)
}
