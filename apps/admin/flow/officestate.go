package flow

import (
	"cmp"

	"okienko/apps/admin/flow/computers"
	"okienko/internal/status/feed"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/signage"
)

// officeState is the part of the office's state that the frame needs. It can share memory with that
// state, because the rules replace each of these parts as a whole and never change one in place.
type officeState struct {
	plan     plan.Plan
	level    int
	screens  []signage.Screen
	pepper   people.Secret
	recovery string // the recipient of the recovery key
	sources  []signage.Source
}

// officeStage says how much of an office the window has seen. It is officeUnknown until the first
// feed.Update with a state arrives. Each such update sets it to officeNew or officeSetUp.
type officeStage int

const (
	officeUnknown officeStage = iota // only the pages that work without an office are offered
	officeNew                        // the office has no plan yet, so the window starts in the set-up
	officeSetUp                      // the office has a plan
)

// hasState reports whether the office's state has been received.
func (m Model) hasState() bool { return m.stage != officeUnknown }

// updateFrame applies an event to the frame itself.
func (m Model) updateFrame(msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case feed.Update:
		return m.onOfficeUpdate(msg).afterFirstPlan(m.showsFirstSetup())
	case feed.Tick:
		m.now = msg.Now
		m.startedAt = cmp.Or(m.startedAt, msg.Now)
		if m.stage == officeNew { // the set-up is shown once that has lasted for emptyOfficeTimeout
			m = m.selectInitialTab()
		}
	case feed.Contact:
		m.contact = msg
	case ClientNamed:
		m.client = msg.Client
	case computers.KeyResult:
		if m.auth.forgot.step == forgotKey {
			m.auth.forgot.onKeyRead(msg, m.office.recovery)
		}
	}
	return m, nil
}

// onOfficeUpdate copies the time, and the office's state if the update has one, into the model.
func (m Model) onOfficeUpdate(update feed.Update) Model {
	m.now = update.Now
	m.cfg.Zone = update.In(m.cfg.Zone)
	state := update.State
	if state == nil {
		return m
	}

	m.prefs = m.prefs.WithOfficeLanguage(state.Queue.Plan.Language)
	m.stage = officeSetUp
	if state.Queue.Plan.Revision == 0 {
		m.stage = officeNew
	}
	m.office = officeState{
		plan:     state.Queue.Plan,
		level:    state.Machines.Level,
		recovery: state.Machines.Recovery,
		pepper:   state.People.Pepper,
		screens:  state.Signage.Screens,
		sources:  state.Signage.Sources,
	}
	return m.selectInitialTab()
}

// OfficeName returns the office's name in the window's language. It is empty until the office answers.
func (m Model) OfficeName() string { return m.office.plan.Name.In(m.prefs.Lang) }
