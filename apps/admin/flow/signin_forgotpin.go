package flow

import (
	"strconv"
	"strings"
	"time"

	"okienko/apps/admin/flow/computers"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/signin"
	"okienko/office/feature"
	"okienko/office/people"
	"okienko/office/plan"
)

// Whoever has the office's recovery key can set a PIN without signing in: a manager who has
// forgotten the PIN, or a successor, who becomes a manager. The pages ask in turn for the key, the
// person, the new PIN and the PIN again. The key stays in memory only until the user is signed
// in, goes back to the sign-in, or leaves the window alone.

// SetPINWithKey asks to sign and send people.SetPINWithKey. The result is feed.Answered,
// signin.Unable, or signin.Checked if the digits are the old PIN.
type SetPINWithKey struct {
	Tag    string
	Key    string // the recovery key
	Person plan.PersonID
	Name   string // set only for a new person
	Pepper people.Secret
	Digits string
	Old    people.PIN // zero if the person has none
}

// forgotStep is a page on the way from the recovery key to a new PIN. The zero value means the ordinary sign-in.
type forgotStep string

const (
	forgotKey   forgotStep = "forgot_key"
	forgotWho   forgotStep = "forgot_who"
	forgotNew   forgotStep = "forgot_new"
	forgotAgain forgotStep = "forgot_again"
)

// forgotState is the state of those pages.
type forgotState struct {
	step       forgotStep
	typed      string // text of the page's only field
	key        string
	person     plan.Person
	isNew      bool        // the person is not in the plan
	firstPIN   string      // first entry of the PIN
	pendingTag string      // tag of the command in flight
	inputError phrase.Text // what is wrong with the typed text
	warning    phrase.Text // why the new PIN was not set
}

// recoveryKeyTimeout is how long the typed key stays in memory without input. The next person at
// the window could otherwise use it.
const recoveryKeyTimeout = 3 * time.Minute

// acceptsRecoveryKey reports whether the recovery key can admit a computer or give a PIN.
func (m Model) acceptsRecoveryKey() bool {
	return m.office.level >= feature.RecoveryKeyCommands && m.office.recovery != "" && !m.cfg.IsEditorComputer
}

// goTo shows a step with an empty field.
func (f *forgotState) goTo(step forgotStep) {
	f.step = step
	f.setTyped("")
}

func (f *forgotState) setTyped(text string) {
	f.typed = text
	f.inputError, f.warning = phrase.Text{}, phrase.Text{}
}

// reset forgets the key, and returns to the ordinary sign-in.
func (f *forgotState) reset() { *f = forgotState{} }

// name returns the typed name without stray spaces.
func (f *forgotState) name() string { return strings.Join(strings.Fields(f.typed), " ") }

// onKeyRead goes on to the next step if result, which was read from the typed text, is the office's
// recovery key. The argument recovery is that key's recipient (its public half).
func (f *forgotState) onKeyRead(result computers.KeyResult, recovery string) {
	switch {
	case result.Reason != "":
		f.inputError = phrase.T(result.Reason)
	case result.Recipient != recovery:
		f.inputError = phrase.T("rescue.why_key")
	default:
		f.goTo(forgotWho)
	}
}

// choosePerson selects the person of a row of candidates, and goes on to the new PIN.
func (f *forgotState) choosePerson(p *plan.Plan, row string) {
	person, known := p.Person(plan.PersonID(row))
	if !known { // The ID holds the plan's next revision, so that nobody who has left can have had it.
		person = plan.Person{ID: plan.PersonID("manager-r" + strconv.Itoa(p.Revision+1)), Name: f.name()}
	}
	f.person, f.isNew = person, !known
	f.goTo(forgotNew)
}

// choosePIN accepts the first entry of the PIN, unless it is malformed or too easy to guess.
func (f *forgotState) choosePIN() {
	switch {
	case !people.PINShape(f.typed):
		f.inputError = phrase.T("pin.short")
	case people.EasyPIN(f.typed):
		f.typed, f.inputError = "", phrase.T("pin.easy")
	default:
		f.firstPIN = f.typed
		f.goTo(forgotAgain)
	}
}

// sendKeyPIN sends the PIN if its second entry matches the first.
func (pb *pageBuilder) sendKeyPIN() {
	f := &pb.auth.forgot
	if f.typed != f.firstPIN {
		f.goTo(forgotNew)
		f.inputError = phrase.T("pin.differ")
		return
	}

	pb.seq++
	f.pendingTag = "key-pin-" + strconv.Itoa(pb.seq)
	set := SetPINWithKey{
		Tag:    f.pendingTag,
		Key:    f.key,
		Person: f.person.ID,
		Pepper: pb.office.pepper,
		Digits: f.firstPIN,
		Old:    pb.auth.PINOf(f.person.ID),
	}
	if f.isNew {
		set.Name = f.person.Name
	}
	pb.intents = []Intent{set}
}

// onKeyPINResult handles the result of SetPINWithKey, which also signs the person in.
func (m Model) onKeyPINResult(msg Msg) Model {
	f := &m.auth.forgot
	if f.pendingTag == "" {
		return m
	}

	switch msg := msg.(type) {
	case feed.Answered:
		if msg.Tag != f.pendingTag {
			break
		}
		if why := failure(msg); !why.Empty() {
			f.pendingTag, f.warning = "", why
			break
		}
		// The person is signed in now. Starting from a fresh state also forgets the key.
		session := sessionWatch{latest: m.auth.session.latest}
		m.auth = authState{Model: m.auth.Begin(f.person.ID), who: f.person.ID, lastInput: m.now, session: session}
	case signin.Unable:
		if msg.Tag == f.pendingTag {
			f.pendingTag, f.warning = "", phrase.T("pin.not_shared")
		}
	case signin.Checked: // the new PIN is the same as the old one
		if msg.Tag == f.pendingTag {
			f.goTo(forgotNew)
			f.pendingTag, f.inputError = "", phrase.T("pin.same")
		}
	}
	return m
}

// failure says why a command has not succeeded. It is empty if it has.
func failure(a feed.Answered) phrase.Text {
	switch {
	case a.TimedOut:
		return phrase.T("admin.line_lost")
	case a.Answer.Refusal != nil:
		return refusal.Text(a.Answer.Refusal)
	}
	return phrase.Text{}
}

// dropIdleRecoveryKey forgets the key once the window is left alone, or somebody is signed in.
func (m Model) dropIdleRecoveryKey() Model {
	if f := m.auth.forgot; f.step == "" || f.pendingTag != "" {
		return m
	}
	isLeftAlone := m.now.Since(m.auth.lastInput) >= recoveryKeyTimeout
	if isLeftAlone || !m.needsSignIn() {
		m.auth.forgot.reset()
	}
	return m
}
