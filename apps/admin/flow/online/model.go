package online

import (
	"maps"
	"slices"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
)

// Intent is something that the section asks its window to do.
type Intent = any

// pageID identifies a page.
type pageID string

const (
	checklistPageID pageID = "online"
	trustPageID     pageID = "mail_trust"
)

// Model is the state of the section. It is a value: Update returns a new one.
//
// The checklist shows one step at a time, current. While the section is shown, testIfDue keeps the
// verdicts up to date. Most forms keep their edits in typed until they are saved. Saving sets
// savingStep if the settings go to the web computer. The answer clears it, and sets failedChange on
// failure.
type Model struct {
	nav nav.State[pageID, job]
	env section.Env

	intents []Intent // what Update will return

	plan             plan.Plan
	computers        []Computer
	running          RunningPrograms // only the web programs
	hasOnlineBooking bool            // the calendar has a booking that was made on-line

	current    stepID
	focusCount int                         // how often a step was opened from outside, which moves the focus to its form
	chosenID   machines.ID                 // the web computer that the user has picked
	typed      page.Fields                 // the edits that are not saved yet
	fieldError struct{ field, key string } // the invalid field's ID, and the catalogue key of its error
	showsLinks bool                        // the statement's rare fields are shown
	joinFile   string                      // the path of the last join file that was saved
	board      string                      // the board whose address is shown

	draft *plan.Plan // the settings with the changes that wait to be applied; nil without any

	tests        testState
	savingStep   stepID          // the step whose ChangeSettings awaits its result
	failedChange SettingsChanged // the last change, if it failed
	mail         mailState
	sms          smsState
}

// job describes what to do once a form is saved.
type job struct {
	notice phrase.Text
	saved  page.Fields // the texts that were saved; see onSaved
}

// RunningPrograms lists the programs that report to the office.
type RunningPrograms []remote.Status

// New returns the section at its first step.
func New() Model {
	return Model{nav: nav.New[pageID, job]("online", checklistPageID), current: computerStep}
}

// Page describes what the section shows.
func (m Model) Page(w section.Env) page.Page {
	m.env = w
	return m.nav.CompletePage(m.buildPage().Page, func(pageID) phrase.Text { return phrase.T("frame.online") })
}

// Update applies a message.
func Update(m Model, msg any, w section.Env) (Model, []Intent) {
	m.env = w
	outcome, next := m.nav.Update(msg)
	m.request(next...)
	if outcome != nil && outcome.Done {
		m.onSaved(outcome.Job)
	}

	switch msg := msg.(type) {
	case feed.Update:
		m.onState(msg.State)
	case RunningPrograms:
		m.running = slices.DeleteFunc(slices.Clone(msg), func(s remote.Status) bool { return s.Program != string(machines.Web) })
	case section.Open:
		m.onOpen(msg.Item)
	case page.Pressed, page.Typed, page.Chose, page.Picked, page.Opened:
		m.buildPage().Dispatch(msg)
	case page.FileChosen:
		m.onFileChosen(msg)
	case JoinFileSaved:
		m.onJoinFileSaved(msg)
	case ChecksDone:
		m.onChecksDone(msg)
	case SettingsChanged:
		m.onSettingsChanged(msg)
	case MailChecked:
		m.onMailChecked(msg)
	case MailProblem:
		m.mail.problem = msg
	case SMSChecked:
		m.onSMSChecked(msg)
	}

	if w.NavItem == section.Online && w.IsConnected {
		m.testIfDue()
		m.tryMailIfDue()
	}

	intents := m.intents
	m.intents = nil
	return m, intents
}

func (m *Model) request(intents ...Intent) { m.intents = append(m.intents, intents...) }

func (m *Model) send(j job, c office.Command) { m.request(m.nav.Send(j, c)...) }

// open asks the window to turn to another section.
func (m *Model) open(e section.NavItem, item string) { m.request(section.Open{NavItem: e, Item: item}) }

// onOpen shows a step or the boards. For any other item it stays where the user left.
func (m *Model) onOpen(item string) {
	m.retest()
	if stepID(item) == mailStep {
		m.recheckStuckMail()
	}

	switch {
	case item == boardsID:
		m.nav.GoHome()
		m.nav.Open(boardsPageID)
	case slices.ContainsFunc(steps(), func(s step) bool { return s.id == stepID(item) }):
		m.showStep(stepID(item))
		m.focusCount++
	}
}

func (m *Model) onState(s *office.State) {
	if s == nil {
		return
	}

	m.plan = s.Queue.Plan
	m.mail = m.mail.updated(&s.Bookings, m.env.Now)
	m.sms = m.sms.updated(&s.Bookings, m.env.Now)

	m.computers = nil
	m.hasOnlineBooking = false
	for i := range s.Machines.Machines {
		// A computer that is being replaced is left out, because its successor needs the settings.
		one := &s.Machines.Machines[i]
		if one.Role == machines.Web && one.Belongs() && !s.Machines.Outgoing(one.ID) {
			m.computers = append(m.computers, Computer{ID: one.ID, Name: one.Name, Key: one.Key})
			m.joinFile = ""
		}
	}

	for i := 0; i < len(s.Bookings.Bookings) && !m.hasOnlineBooking; i++ {
		b := &s.Bookings.Bookings[i]
		m.hasOnlineBooking = b.Made != 0 && b.Code != ""
	}
}

func (m *Model) showStep(id stepID) {
	m.current = id
	m.nav.GoHome()
}

// onSaved forgets the edits that were saved, but keeps any that were made since.
func (m *Model) onSaved(j job) {
	m.typed = maps.Clone(m.typed)
	maps.DeleteFunc(m.typed, func(id, text string) bool {
		saved, was := j.saved[id]
		return was && saved == text
	})
	m.nav.Inform(j.notice)
}

// WithoutSecrets returns the model without typed passwords, and without any running check that
// would save one.
func (m Model) WithoutSecrets() Model {
	if m.typed[keyPasswordID] != "" {
		m.typed = m.typed.With(page.Typed{ID: keyPasswordID})
	}
	m.forgetSMSToken()
	m.mail.form.password = ""
	m.mail.form.checkTag = 0
	m.nav.GoHome()
	return m
}
