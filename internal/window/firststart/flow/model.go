package flow

import (
	"strconv"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/contrast"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Config is what the first start knows of the machine.
type Config struct {
	Languages []string // selectable languages; the first is the default
	Role      string   // what this program is for: kiosk, desk, hall or admin
	Machine   string   // suggested name
	Version   string   // of the program
	Belongs   bool     // there is another office's data on this machine, which must be moved aside (quarantined) first
	Removed   bool     // that office has removed the machine
	Stopped   bool     // the data is a copy of an office, restored while the original still worked, and then switched off
	Lost      bool     // the program runs, but has lost its office
	Damaged   bool     // it has lost its data too, so Management offers a restore
	Random    int      // selects the key groups to retype

	StartsOver bool // with Removed: the manager has given that office up
	WasMember  bool // with Removed: the machine stored the office's log
	Erased     bool // with Removed: its data has been erased

	WasJoining bool // the program ended while it waited to be admitted

	Contrast contrast.Choice // of the window that the pages cover

	AskDevice func(_ page.Preferences, onlyPIN bool) (DeviceSetup, []ForDevice) // only for a kiosk whose file names no printer

	// The name and new recovery key of an office whose creation was left unfinished.
	Office, Key string

	CheckPIN func(digits string) string            // the catalogue key of what is wrong with a new PIN, or ""; needed to create an office
	LongDate func(lang string, t time.Time) string // a date in words
}

// MayCreateOffice reports whether an office can be created here. Only the manager's machine qualifies,
// because it holds the office's own key.
func (c Config) MayCreateOffice() bool { return c.Role == "admin" }

// homeStep returns the page that Back finally leads to.
func (c Config) homeStep() step {
	switch {
	case c.Stopped:
		return stepStoppedCopy
	case c.MayCreateOffice() || c.Lost: // updateLost leaves the pages at stepStart
		return stepStart
	}
	return stepEnterCode
}

// Model is the state of the first start. It is a value: [Update] returns a new one.
//
// The step says which page is shown. From stepStart, four ways lead to the program. Only Management
// has that page, since the other programs can only join.
//
//   - Joining: stepEnterCode, stepJoining, stepCompareDigits.
//   - Creating: stepNameOffice, stepFounding, stepShowKey, stepConfirmKey, stepFinishing. If it
//     was resumed after a restart, stepManager follows.
//   - Restoring: stepChooseBackup, stepEnterBackupKey, stepReadingBackup, any warnings,
//     stepConfirmRestore, stepRestoring.
//   - The recovery key: stepEnterRecoveryKey, stepAdmitting.
//
// Buttons move between the pages that take input. A busy step (see isBusy) waits for the result of
// an intent. [Failed] leads from there to stepFailed, which goes back to returnTo. [New] may choose
// another first page.
type Model struct {
	cfg             Config
	prefs           page.Preferences
	extraZoom       int   // per cent
	start           Start // the intent to send at the end, with the user's language and contrast
	step            step
	line            page.StatusLine
	fieldError      fieldWarning
	refusals        int    // how often a field of this page was refused
	refusedField    string // the ID of the latest of them
	discovered      []Office
	hasDiscovered   bool   // a Discovered message has arrived
	selectedOffice  string // ID of the selected office
	fields          page.Fields
	digits          string // to compare with the manager's screen
	joined          Joined
	answerFile      AnswerFileChecked
	failureKey      string        // catalogue key of the failure
	failureDetails  []FileError   // of the failure
	returnTo        step          // page to return to after a failure
	planChoice      int           // planStepByStep, planExample or planFromFile
	quarantine      bool          // the user agreed to quarantine the old data
	keyCopy         keycopy.Model // recovery key of the pending office
	requestedOffice CreateOffice  // the latest request
	pendingOffice   CreateOffice  // the pending office, if created in this run
	keyReplaced     bool          // a key shown earlier is now invalid

	idleTicks int // counts the MembershipChecked messages since the last input or page; see closeIfIdle

	device      deviceSetup
	admission   admission
	restore     restoreState
	wasRestored bool // the office was restored
}

// step is a page.
type step string

// The pages.
const (
	stepStart         step = "start"
	stepClosed        step = "closed"
	stepEnterCode     step = "join"
	stepJoining       step = "joining"
	stepCompareDigits step = "digits"
	stepFailed        step = "failed"
	stepNameOffice    step = "found"
	stepFounding      step = "founding"
	stepFinishing     step = "finishing"
	stepShowKey       step = "key"
	stepConfirmKey    step = "check"
	stepDone          step = "done"

	stepChooseBackup   step = "restore" // a backup
	stepEnterBackupKey step = "restore-key"
	stepReadingBackup  step = "reading"
	stepOfficeRemains  step = "restore-remains"
	stepSilentMembers  step = "restore-silent"
	stepConfirmRestore step = "restore-agree"
	stepTrialRestore   step = "restore-trial"
	stepRestoring      step = "restoring"
)

// New returns the initial model.
func New(cfg Config) Model {
	if cfg.LongDate == nil {
		cfg.LongDate = func(_ string, t time.Time) string { return t.Format(time.DateOnly) }
	}
	m := Model{
		cfg:    cfg,
		prefs:  page.NewPreferences(cfg.Languages).WithSaved("", cfg.Contrast),
		fields: page.Fields{machineID: cfg.Machine},
	}

	// Choose the first page. If several of these cases hold, the last one decides.
	m.step = cfg.homeStep()
	if cfg.WasJoining {
		m.step = stepEnterCode
	}
	if cfg.Key != "" {
		m.step = stepShowKey
		m.fields[officeID] = cfg.Office
		m.keyCopy = keycopy.Model{Key: cfg.Key, Random: cfg.Random}
		m.keyReplaced = true
	}
	if cfg.StartsOver {
		m.quarantine = true
	} else if cfg.Removed {
		// A removed machine goes straight to joining. Its old data is no longer usable.
		m.step = stepEnterCode
		m.quarantine = true
	}
	if cfg.Lost {
		m.step = stepEnterCode
	}
	if cfg.Stopped {
		m.step = stepStoppedCopy
		m.quarantine = true
	}
	if cfg.facesResidents() {
		m.step = stepClosed
	}
	return m
}

// Update applies a message and returns the new model and its intents.
func Update(m Model, msg Msg) (Model, []Intent) {
	if system, is := msg.(contrast.System); is {
		m.prefs.Contrast.System = system
		return m, nil
	}
	if m.cfg.Lost {
		return updateLost(m, msg)
	}
	if m.cfg.AskDevice != nil && (m.step == stepCompareDigits || m.step == stepDeviceQuestions) {
		return m.updateWaitingKiosk(msg)
	}
	return update(m, msg)
}

// update is Update without the special cases of a lost office and a waiting kiosk.
func update(m Model, msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case page.Pressed:
		return m.onPressed(msg.ID)
	case page.Typed:
		// Enter adds a line in the field for the recovery key. After a complete key it presses Next
		// instead.
		if msg.ID == secretID && m.keyEntry().IsEndedBy(msg.Text) {
			return m.onPressed(nextID)
		}
		return m.onTyped(msg), nil
	case page.Picked:
		return m.onPicked(msg)
	case page.Chose:
		m.planChoice = msg.Option // the only Choice block of these pages
		m.line = page.StatusLine{}
	case Discovered:
		return m.onDiscovered(msg), nil
	case AnswerFileChecked:
		m.answerFile = msg
	case MembershipChecked:
		// The machine has joined by other means, so the program starts, unless the user is in the
		// middle of something.
		if msg.Belongs && m.isAwaitingInput() {
			return m, []Intent{m.start}
		}
		return m.closeIfIdle(), nil
	case Replaces:
		// The printer comes from the replaced kiosk, so only the PIN is left to ask for.
		m.device.onlyPIN = m.step == stepJoining
	case CompareDigits:
		if m.step == stepJoining {
			m = m.goTo(stepCompareDigits)
			m.digits = msg.Digits

			// Whoever has typed the code at a kiosk or display now walks to the manager, so the
			// program will start with nobody at its screen.
			m.start.Unattended = m.cfg.isPublic() && !m.cfg.Lost
			if m.hasDeviceQuestions() {
				return m.goTo(stepDeviceQuestions).showQuestions(m.cfg.AskDevice(m.prefs, m.device.onlyPIN))
			}
		}
	case Joined:
		return m.onJoined(msg)
	case page.ChooseFile:
		return m, []Intent{msg}
	case page.FocusLost:
		if m.step == stepChooseBackup { // only the file dialog sends this
			return m, []Intent{FindBackups{In: m.field(pathID)}}
		}
	case OfficeCreated:
		m = m.goTo(stepShowKey)
		m.keyReplaced = m.keyCopy.Key != ""
		m.keyCopy = keycopy.Model{Key: msg.Key, Random: m.cfg.Random}
		m.pendingOffice = m.requestedOffice
	case Finished:
		if m.step == stepFinishing {
			return m.onFinished()
		}
	case page.FileChosen, keycopy.Saved, keycopy.Deleted, keycopy.PrintersListed, keycopy.JobChanged:
		return m.updateSheet(msg)
	case BackupsFound:
		return m.onBackupsFound(msg), nil
	case Progress:
		return m.onProgress(msg), nil
	case BackupSummary:
		return m.onBackupSummary(msg), nil
	case Admitted, NoMajority, NeedsUpgrade:
		return m.onAdmitResult(msg), nil
	case Erased:
		m.cfg.Erased = true
		m = m.goTo(stepEnterCode)
	case Restored:
		return m.onRestored(), nil
	case Failed:
		// The restore has found that the office still works, or has newer data. Reading the backup
		// again leads to the page that explains this.
		if msg.Reason == RemainsAppeared && m.step == stepRestoring {
			return m.onEnterBackupKey(nextID)
		}
		if m.isBusy() { // otherwise the user has already cancelled the operation
			m = m.goTo(stepFailed)
			m.failureKey = msg.Reason
			m.failureDetails = msg.Details
		}
	}
	return m, nil
}

// isAwaitingInput reports whether the window is waiting for input with nothing under way. The pages
// of the recovery key and the last page count as under way, since the user must finish reading
// them.
func (m Model) isAwaitingInput() bool {
	return !m.isBusy() && m.step != stepDone && m.step != stepManager && m.step != stepShowKey && m.step != stepConfirmKey
}

// isBusy reports whether an operation is in progress.
func (m Model) isBusy() bool {
	switch m.step {
	case stepJoining, stepCompareDigits, stepDeviceQuestions, stepAdmitting, stepFounding, stepFinishing, stepReadingBackup, stepRestoring, stepErasing:
		return true
	}
	return false
}

// goTo opens a page, and clears the status line and the idle time.
func (m Model) goTo(to step) Model {
	if to == stepStart {
		to = m.cfg.homeStep()
	}
	if to == stepEnterCode || to == stepFailed {
		// Forget what an earlier attempt to join has set, but keep the user's language and contrast.
		m.device = deviceSetup{}
		m.start = Start{Lang: m.start.Lang, Contrast: m.start.Contrast}
	}
	m.step = to
	m.refusals = 0
	m.line = page.StatusLine{}
	m.idleTicks = 0
	return m
}

func (m Model) warn(key string, pairs ...string) Model {
	return m.warnAt("", key, pairs...)
}

// warnAt shows the warning with a catalogue key and its parameters. It goes under the field with
// the given ID if the page shows that field, and otherwise in the status line; see [Model.Page].
// That field also gets the focus.
func (m Model) warnAt(id, key string, pairs ...string) Model {
	m.line = page.Warn(key, pairs...)
	m.fieldError = fieldWarning{id, m.line.Text.Key}
	if id != "" {
		m = m.focusOn(id)
	}
	return m
}

// focusOn moves the focus to a field that the user must correct.
func (m Model) focusOn(id string) Model {
	m.refusals++
	m.refusedField = id
	return m
}

// fieldWarning says that the warning with this catalogue key belongs under the field with this ID.
type fieldWarning struct{ id, key string }

func (m Model) onTyped(t page.Typed) Model {
	m.keyCopy = m.keyCopy.WithTyped(t)
	m.fields = m.fields.With(t)
	m.line = page.StatusLine{}
	m.idleTicks = 0
	return m
}

func (m Model) onPressed(id string) (Model, []Intent) {
	if prefs, changed := m.prefs.Pressed(id); changed {
		m.prefs = prefs
		m.start.Lang = prefs.ChosenLanguage()
		m.start.Contrast = prefs.Contrast.Choice
		return m, nil
	}
	if zoomed, is := m.zoomed(id); is {
		return zoomed, nil
	}
	if handle := buttonHandlers[m.step]; handle != nil {
		return handle(m, id)
	}
	return m, nil
}

// buttonHandlers holds each page's button handler.
var buttonHandlers = map[step]func(Model, string) (Model, []Intent){
	stepEnterRecoveryKey: Model.onEnterRecoveryKey,
	stepNoMajority:       Model.onNoMajority,
	stepNeedsUpgrade:     Model.onNoMajority,
	stepStart:            Model.onStart,
	stepEnterCode:        Model.onEnterCode,
	stepJoining:          Model.onJoining,
	stepCompareDigits:    Model.onJoining,
	stepFailed:           Model.onFailed,
	stepNameOffice:       Model.onNameOffice,
	stepShowKey:          Model.onShowKey,
	stepConfirmKey:       Model.onConfirmKey,
	stepManager:          Model.onManager,
	stepDone:             Model.onDone,
	stepChooseBackup:     Model.onChooseBackup,
	stepEnterBackupKey:   Model.onEnterBackupKey,
	stepReadingBackup:    Model.onReadingBackup,
	stepConfirmRestore:   Model.onConfirmRestore,
	stepClosed:           Model.onClosed,
	stepOfficeRemains:    Model.onOfficeRemains,
	stepSilentMembers:    Model.onSilentMembers,
	stepTrialRestore:     Model.onTrialRestore,
	stepStoppedCopy:      Model.onStoppedCopy,
	stepConfirmErase:     Model.onConfirmErase,
}

// pageBuilders holds the function that builds each page.
var pageBuilders = map[step]func(Model) page.Page{
	stepEnterRecoveryKey: Model.enterRecoveryKeyPage,
	stepAdmitting:        Model.admittingPage,
	stepNoMajority:       Model.noMajorityPage,
	stepNeedsUpgrade:     Model.needsUpgradePage,
	stepStart:            Model.startPage,
	stepEnterCode:        Model.enterCodePage,
	stepJoining:          Model.joiningPage,
	stepCompareDigits:    Model.compareDigitsPage,
	stepFailed:           Model.failedPage,
	stepNameOffice:       Model.nameOfficePage,
	stepFounding:         Model.foundingPage,
	stepFinishing:        Model.foundingPage,
	stepShowKey:          Model.showKeyPage,
	stepConfirmKey:       Model.confirmKeyPage,
	stepManager:          Model.managerPage,
	stepDone:             Model.donePage,
	stepChooseBackup:     Model.chooseBackupPage,
	stepEnterBackupKey:   Model.enterBackupKeyPage,
	stepReadingBackup:    Model.readingBackupPage,
	stepConfirmRestore:   Model.confirmRestorePage,
	stepRestoring:        Model.restoringPage,
	stepClosed:           Model.closedPage,
	stepOfficeRemains:    Model.officeRemainsPage,
	stepSilentMembers:    Model.silentMembersPage,
	stepTrialRestore:     Model.trialRestorePage,
	stepStoppedCopy:      Model.stoppedCopyPage,
	stepConfirmErase:     Model.confirmErasePage,
	stepErasing:          Model.erasingPage,
}

// Page describes what the window shows now.
func (m Model) Page() page.Page {
	if m.step == stepDeviceQuestions {
		return m.questionsPage()
	}
	p := pageBuilders[m.step](m)
	p.Name = string(m.step)
	if m.refusals > 0 { // the view applies Focus whenever the name changes
		p.Name += "-" + strconv.Itoa(m.refusals)
		p.Focus = m.refusedField
	}
	if m.cfg.Lost && m.step == stepEnterCode {
		p.Left = append(m.lostNotes(), p.Left...)
	}

	p.Line = m.line
	// A warning about a field of this page moves from the status line to that field.
	for _, column := range [][]page.Block{p.Left, p.Right} {
		for i, b := range column {
			if b.Kind == page.Field && m.fieldError == (fieldWarning{b.ID, m.line.Text.Key}) {
				column[i].Error = m.line.Text
				p.Line = page.StatusLine{}
			}
		}
	}
	return m.withControls(p)
}

// The buttons.
const (
	backID     = "back"
	nextID     = "next"
	setAsideID = "set_aside"
)

func backButton() screen.Item {
	return page.Back(backID, phrase.T("welcome.do_back"), "arrow-left")
}

func nextButton(key, glyph string) screen.Item {
	return page.Forward(nextID, phrase.T(key), glyph)
}
