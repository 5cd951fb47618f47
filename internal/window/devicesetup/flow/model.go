package flow

import (
	"cmp"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/internal/ui/viewdistance"
	"okienko/office/machines"
	"okienko/office/signage"
)

// Config is the flow's initial configuration.
type Config struct {
	Languages         []string // selectable languages; the first is the default
	FollowsOfficeLang bool     // the office's language replaces that default
	Role              string   // kiosk or hall
	Machine           string   // its id in the office
	FromFile          Settings // from the machine file; takes precedence
	Saved             Settings // the record
	Version           string   // of the program
	NeedsPIN          bool     // the kiosk has no staff PIN
	Unattended        bool     // it has just been admitted, and nobody stands at it
	OwnsOutputs       bool     // there is no desktop to turn the picture and choose the loudspeaker
}

// Model is the state of the questions. It is a value: [Update] returns a new one.
//
// The step says which page is shown. The flow begins at stepConnecting. With complete settings it
// goes straight to stepNone, the program's own screen. Otherwise it waits there, or at stepNoPlan
// or stepNoHall, until decide can settle the rest or open the first question. The last answer leads
// to stepNone, and so does abandoning a question (see onWaited). [Change] opens the questions
// again.
//
// Settings exist in four forms. cfg.FromFile comes from the machine file, and takes precedence.
// draft holds the answers in progress. saved is the record, the device's own file of earlier
// answers. applied is what the program runs with. In addition the office has a copy of the record,
// from which a replacement computer inherits.
type Model struct {
	cfg          Config
	prefs        page.Preferences
	step         step
	office       office
	contact      feed.Contact
	saved        Settings // the record
	applied      Settings // the settings in effect
	hasApplied   bool     // applied is set
	isBeforeJoin bool     // the kiosk has no office yet; see NewBeforeJoin
	onlyPIN      bool     // only the staff PIN is asked for; see NewPINBeforeJoin

	copy     officeCopy
	reported machines.Setup // the last one sent to the office

	hasTakenPurpose bool // see takePurpose

	draft       Settings // answers in progress
	asksKiosk   bool     // the questions include which kiosk this is
	fields      page.Fields
	line        page.StatusLine
	monitors    int  // how many are connected
	isSuspended bool // see Suspend
	idleTicks   int  // Waited messages since the last input
	ticks       int  // Waited messages since the start

	guardsPrinter bool      // the record's printer is taken to work, so an untested one must not replace it
	found         []Printer // by the last search
	searching     bool      // more may come
	hasSearched   bool      // a search of the network has ended, so found is complete
	test          testPrint
	chosenBy      chooser // who has chosen the draft's printer on its page

	outputs        Outputs
	workingOutputs SetOutputs // the choices to which a failed one returns
	beforeOutputs  step       // the question from which their page was opened
}

// step is a page; stepNone is the program's own screen.
type step string

// The pages.
const (
	stepNone          step = ""
	stepConnecting    step = "connecting"
	stepNoPlan        step = "forming" // the office is being set up
	stepNoHall        step = "no-hall"
	stepSetByFile     step = "by-file" // the machine file has decided
	stepChooseKiosk   step = "kiosks"
	stepChoosePrinter step = "printers"
	stepDiagonal      step = "diagonal"
	stepHeight        step = "height"
	stepOutputs       step = "outputs"
	stepStaffPIN      step = "staff-pin"
	stepChooseHall    step = "halls"
	stepChooseLayout  step = "showing"
	stepChooseDesk    step = "desks"
	stepChooseUnit    step = "units"
)

// New returns the initial model, on the connecting page.
func New(cfg Config) Model {
	return Model{cfg: cfg, prefs: page.NewPreferences(cfg.Languages), saved: cfg.Saved, step: stepConnecting}
}

// IsAsking reports whether there is a page to show, in place of the program's own screen.
func (m Model) IsAsking() bool { return m.step != stepNone && !m.isSuspended }

// NeedsSetUp reports whether the page is one that somebody has to act on, unlike those that only wait
// for the office.
func (m Model) NeedsSetUp() bool {
	return m.IsAsking() && m.step != stepConnecting && m.step != stepNoPlan
}

// Update applies a message and returns the new model and its intents. Handlers only change m.saved:
// Update then adds the intents that store the record and report it to the office.
func Update(before Model, msg Msg) (Model, []Intent) {
	m, intents := before.update(msg)
	return reportSetup(m, append(m.changesSince(before), intents...))
}

func (m Model) update(msg Msg) (Model, []Intent) {
	switch msg.(type) {
	case Change, page.Pressed, page.Picked, page.Typed, page.Chose:
		m.idleTicks = 0
	}

	switch msg := msg.(type) {
	case Waited:
		m.ticks++
		return m.onWaited()
	case Monitors:
		m.monitors = msg.Count
	case Suspend:
		m.isSuspended = msg.On
	case Controls:
		m.saved.Controls = msg
		m.applied.Controls = msg // the kiosk uses them already
	case RemoteSetup:
		return m.onRemoteSetup(msg)
	case Begin:
		return m.onBegin()
	case Change:
		m.prefs = m.prefs.WithSaved(msg.Lang, m.prefs.Contrast.Choice)
		return m.onChange()
	case feed.Update:
		if m.cfg.FollowsOfficeLang {
			m.prefs = m.prefs.WithOfficeLanguage(msg.State.Queue.Plan.Language)
		}
		m.office = officeOf(&msg.State.Queue.Plan)
		m.copy = m.copyIn(&msg.State.Machines)
		return m.inherit().decide()
	case feed.Contact:
		m.contact = msg
		return m.inherit().decide()
	case feed.Answered:
		if msg.TimedOut {
			m.reported = machines.Setup{} // so that it is sent again
		}
	case page.Pressed:
		return m.onPressed(msg.ID)
	case page.Picked:
		return m.onPicked(msg)
	case page.Typed:
		return m.onTyped(msg), nil
	case page.Chose:
		// There are two Choice blocks: a display's viewing distance, and a kiosk's paper.
		if msg.ID == viewdistance.ID {
			m.draft.Distance = signage.Distances()[msg.Option]
			m.saved.Distance = m.draft.Distance
		} else {
			m.draft.Paper = paperWidths[msg.Option]
			m.test = testPrint{} // any test was of the previous paper
			m = m.savePrinter()
		}
	case Printers:
		return m.onPrinters(msg), nil
	case Tested:
		return m.onTested(msg), nil
	case Outputs:
		return m.onOutputs(msg), nil
	}
	return m, nil
}

// onBegin lets the program start with what is known, without waiting for the office.
func (m Model) onBegin() (Model, []Intent) {
	// A kiosk that was set up before it joined has a printer, but needs the plan to learn which kiosk it is.
	awaitsPlace := m.cfg.Unattended && m.saved.Printer != "" && m.saved.Kiosk == ""
	if awaitsPlace || !m.isComplete(m.settings()) {
		return m, nil
	}
	return m.apply()
}

// isComplete reports whether the program can run with these settings.
func (m Model) isComplete(a Settings) bool {
	if m.cfg.Role == "kiosk" {
		return a.Printer != ""
	}
	switch a.Layout {
	case layoutInformation:
		return true
	case layoutOverDesk:
		return a.Desk != 0
	}
	return a.Hall != ""
}

// decide checks the settings against the plan (the office's configuration) and asks for any that
// are missing. It does nothing while a question is open or the window is out of contact with the
// office.
func (m Model) decide() (Model, []Intent) {
	switch {
	case m.hasOpenQuestion() || m.office.state == planUnknown || !m.contact.Current:
		return m, nil
	case m.office.state == planMissing:
		return m.goTo(stepNoPlan), nil
	case m.cfg.Role == "kiosk":
		return m.decideKiosk()
	}
	return m.decideHall()
}

// abandonAfterTicks is the number of Waited messages without input after which a question counts as
// abandoned.
const abandonAfterTicks = 12

// onWaited returns to the program's own screen when a question is abandoned. A kiosk leaves even
// its first set-up, if need be without a printer. Otherwise a resident could answer the questions,
// and choose the staff PIN.
func (m Model) onWaited() (Model, []Intent) {
	if m.hasOpenQuestion() {
		m.idleTicks++
	} else {
		m.idleTicks = 0
	}

	isKiosk := m.cfg.Role == "kiosk"
	switch {
	case m.idleTicks < abandonAfterTicks:
		return m, nil
	case !m.hasApplied && !isKiosk: // a new display has no screen to return to
		return m, nil
	// This question stays open, since only a person can answer it and a later set-up does not ask
	// it. WasAbandoned makes the following questions skip the staff PIN.
	case m.step == stepChooseKiosk:
		m.saved.WasAbandoned = true
		return m, nil
	case isKiosk && m.settings().Printer == "":
		m.saved.Printer = NoPrinter
	}

	m, applied := m.apply()
	m, decided := m.decide()
	return m, append(applied, decided...)
}

// hasOpenQuestion reports whether the step is a question, as opposed to the program's own screen or
// a page that waits for the office.
func (m Model) hasOpenQuestion() bool {
	switch m.step {
	case stepNone, stepConnecting, stepNoPlan, stepNoHall:
		return false
	}
	return true
}

// goTo opens a page, and clears the status line.
func (m Model) goTo(to step) Model {
	if to == stepStaffPIN {
		m.fields = m.fields.With(page.Typed{ID: pinID}) // empties the field
	}
	m.step = to
	m.line = page.StatusLine{}
	return m
}

func (m Model) warn(key string, pairs ...string) Model {
	m.line = page.Warn(key, pairs...)
	return m
}

func (m Model) onTyped(t page.Typed) Model {
	if t.ID == addressID {
		m.test = testPrint{} // any test was of another printer
	}
	m.fields = m.fields.With(t)
	m.line = page.StatusLine{}
	return m
}

// onChange restarts the questions with the current answers selected.
func (m Model) onChange() (Model, []Intent) {
	if m.hasOpenQuestion() || !m.hasApplied || m.office.state != planReady {
		return m, nil
	}
	m.draft = m.applied
	m.guardsPrinter = m.applied.hasPrinter()
	m.fields = nil
	m.asksKiosk = false

	switch {
	case m.isSetByFile():
		return m.goTo(stepSetByFile), nil
	case m.cfg.Role == "kiosk" && m.cfg.FromFile.Printer != "":
		return m.askAfter(stepChoosePrinter)
	case m.cfg.Role == "kiosk":
		return m.askPrinter()
	}
	return m.askHall(), nil
}

// isSetByFile reports whether the machine file leaves nothing to choose.
func (m Model) isSetByFile() bool {
	if m.cfg.Role == "kiosk" {
		return m.cfg.FromFile.Printer != "" && len(m.laterSteps()) == 0
	}
	isHallSettled := m.fileNamesHall() || m.cfg.FromFile.Layout == layoutInformation
	return isHallSettled && m.cfg.FromFile.Layout != "" && !m.asksUnit()
}

func (m Model) onPressed(id string) (Model, []Intent) {
	if prefs, changed := m.prefs.Pressed(id); changed {
		m.prefs = prefs
		return m, nil
	}

	switch id {
	case backID:
		return m.goBack()
	case outputsID:
		return m.openOutputs()
	case monitorID:
		return m.changeMonitor()
	}
	if handle := buttonHandlers[m.step]; handle != nil {
		return handle(m, id)
	}
	return m, nil
}

func (m Model) onPicked(p page.Picked) (Model, []Intent) {
	if handle := listHandlers[m.step]; handle != nil {
		return handle(m, p.Row)
	}
	return m, nil
}

// buttonHandlers and listHandlers hold each page's button and list handlers.
var (
	buttonHandlers = map[step]func(Model, string) (Model, []Intent){
		stepChoosePrinter: Model.onChoosePrinter,
		stepChooseLayout:  Model.onChooseLayout,
		stepNoHall:        Model.onNoHall,
		stepStaffPIN:      Model.onStaffPIN,
		stepDiagonal:      Model.onMeasure,
		stepHeight:        Model.onMeasure,
		stepOutputs:       Model.onTurn,
	}
	listHandlers = map[step]func(Model, string) (Model, []Intent){
		stepChooseKiosk:   Model.pickKiosk,
		stepChoosePrinter: Model.pickPrinter,
		stepChooseHall:    Model.pickHall,
		stepChooseLayout:  Model.pickLayout,
		stepChooseDesk:    Model.pickDesk,
		stepChooseUnit:    Model.pickUnit,
		stepOutputs:       Model.pickLoudspeaker,
	}
)

// pageBuilders holds the function that builds each page.
var pageBuilders = map[step]func(Model) page.Page{
	stepConnecting:    Model.connectingPage,
	stepNoPlan:        Model.noPlanPage,
	stepNoHall:        Model.noHallPage,
	stepSetByFile:     Model.setByFilePage,
	stepChooseKiosk:   Model.chooseKioskPage,
	stepChoosePrinter: Model.choosePrinterPage,
	stepStaffPIN:      Model.staffPINPage,
	stepDiagonal:      Model.measurePage,
	stepHeight:        Model.measurePage,
	stepOutputs:       Model.outputsPage,
	stepChooseHall:    Model.chooseHallPage,
	stepChooseLayout:  Model.chooseLayoutPage,
	stepChooseDesk:    Model.chooseDeskPage,
	stepChooseUnit:    Model.chooseUnitPage,
}

// Page returns the current page, or the zero Page if there is none.
func (m Model) Page() page.Page {
	build := pageBuilders[m.step]
	if build == nil {
		return page.Page{}
	}

	p := build(m)
	p.Name = cmp.Or(p.Name, string(m.step))
	p.Line = m.line
	p.Narrow = true
	if p.Title.Empty() {
		p.Title = phrase.T("welcome.program." + m.cfg.Role)
	}
	p.Subtitle = phrase.Literal(m.office.name.In(m.prefs.Lang))
	p.Buttons = m.withScreenButton(p.Buttons)
	if m.step == stepChooseLayout || m.step == stepSetByFile {
		p.Left = append(p.Left, page.Version(m.cfg.Version)...)
	}
	return m.prefs.ApplyTo(p)
}

// The buttons.
const (
	backID = "back"
	nextID = "next"
)

// buttons returns the given buttons, preceded by Back if going back is possible.
func (m Model) buttons(others ...screen.Item) []screen.Item {
	canGoBack := m.previousStep() != stepNone || m.hasApplied
	if !canGoBack {
		return others
	}
	b := page.Back(backID, phrase.T("welcome.do_back"), "arrow-left")
	return append([]screen.Item{b}, others...)
}

// previousStep returns the previous question, or stepNone for the program's own screen.
func (m Model) previousStep() step {
	switch {
	case m.step == stepOutputs:
		return m.beforeOutputs
	case m.step == stepDiagonal || m.step == stepHeight || m.step == stepStaffPIN:
		return m.previousKioskStep()
	case m.step == stepChooseDesk || m.step == stepChooseUnit:
		return stepChooseLayout
	case m.step == stepChoosePrinter && m.asksKiosk:
		return stepChooseKiosk
	case m.step == stepChooseLayout && m.asksHall():
		return stepChooseHall
	}
	return stepNone
}

// goBack goes to the previous question, or leaves the questions.
func (m Model) goBack() (Model, []Intent) {
	switch to := m.previousStep(); {
	case to != stepNone:
		return m.goTo(to), nil
	case m.hasApplied:
		return m.apply()
	}
	return m, nil
}

func nextButton(key, glyph string) screen.Item {
	return page.Forward(nextID, phrase.T(key), glyph)
}
