package signin

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/refusal"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The window never sends a PIN to the office. It asks for a proof of the PIN to be made and sent
// (the intent Prove), which needs the pepper: a secret of the office that is mixed into every PIN.
//
// Only one request is under way at a time. Model.pendingTag holds its tag, and an answer with any
// other tag is out of date and ignored. Model.Begin clears the tag and all typed digits, so the
// code also calls it to clean up after a successful sign-in.

// Outcome is the result of an update, for the window to act on.
type Outcome int

// The outcomes.
const (
	Nothing   Outcome = iota
	SignedIn          // the person is signed in, or has a new PIN
	Cancelled         // the person cancelled the PIN change
)

// Update applies a message and returns the new model, its intents and the outcome.
func (m Model) Update(msg Msg) (Model, []Intent, Outcome) {
	switch msg := msg.(type) {
	case feed.Answered:
		return m.onAnswered(msg)
	case feed.Tick:
		return m.Tick(msg.Now, m.inContact).resumeHeldPIN()
	case Unable:
		if msg.Tag == m.pendingTag {
			m.pendingTag = ""
			m.digits = ""
			return m.warn(phrase.T("pin.not_shared")), nil, Nothing
		}
	case Checked:
		return m.onChecked(msg)
	}

	if m.IsBusy() || m.plan == nil {
		return m, nil, Nothing // one request at a time
	}

	switch msg := msg.(type) {
	case Typed:
		m = m.typeName(msg.Text)
	case Moved:
		if !m.showsHighlight {
			msg.By = 0 // the first key press only shows the highlight
		}
		m.highlight = max(0, min(m.highlight+msg.By, len(m.Names())-1))
		m.showsHighlight = true
		m.status = Status{}
	case Chose:
		return m.choose(msg.Person).continueWithName()
	case Digit:
		return m.addDigit(msg.Rune), nil, Nothing
	case PINTyped:
		m.digits = ""
		for _, r := range msg.Digits {
			m = m.addDigit(r)
		}
	case Erase:
		if n := len(m.digits); n > 0 {
			m.digits = m.digits[:n-1]
		}
	case Enter:
		return m.onEnter()
	case Back:
		return m.onBack()
	case Later:
		if m.step == New || m.step == RepeatNew {
			return m.Begin(m.who), nil, SignedIn
		}
	}
	return m, nil, Nothing
}

// hiddenDigit stands for a digit of a PIN that is typed into the name field by habit.
const hiddenDigit = "•"

// typeName takes the name field's text. People type their PIN into this field by habit, where
// others could read it. So if the text has only digits and matches no name, each digit is shown as
// hiddenDigit. The field sends those dots back with the next change, and they are dropped as soon
// as a letter is typed.
func (m Model) typeName(text string) Model {
	m.typed = strings.ReplaceAll(text, hiddenDigit, "")
	m.highlight = 0
	m.status = Status{}
	hasOnlyDigits := strings.Trim(m.typed, "0123456789") == ""
	hadHiddenDigits := m.typed != text
	if m.NeedsPIN() && hasOnlyDigits && (hadHiddenDigits || len(m.Names()) == 0) {
		m.typed = strings.Repeat(hiddenDigit, utf8.RuneCountInString(text))
		m = m.warn(phrase.T("pin.choose"))
	}
	m.showsHighlight = strings.ContainsFunc(m.typed, textmatch.IsWordRune)
	return m
}

func (m Model) warn(texts ...phrase.Text) Model {
	m.status = Status{Warn: true, Texts: texts}
	return m
}

func (m Model) choose(id plan.PersonID) Model {
	if _, known := m.plan.Person(id); known {
		m = m.Begin(id)
	}
	return m
}

// continueWithName continues with the chosen name. If no PIN is required, it signs the person in.
func (m Model) continueWithName() (Model, []Intent, Outcome) {
	switch {
	case m.who == "":
		return m, nil, Nothing
	case !m.NeedsPIN():
		m, intents := m.send(people.SignIn{Person: m.who})
		return m, intents, Nothing
	}
	if _, has := m.staff.PIN(m.who); !has {
		return m.warnNoPIN(), nil, Nothing
	}
	return m, nil, Nothing
}

// warnNoPIN warns that the chosen person has no PIN and names who can set one.
func (m Model) warnNoPIN() Model {
	p, _ := m.ChosenPerson()
	m = m.Begin("")
	m.withoutPIN = p.ID
	if names := m.pinAdmins(p.ID); names != "" {
		return m.warn(phrase.T("pin.none", "Name", p.Name), phrase.T("pin.who_gives", "Names", names))
	}
	return m.warn(phrase.T("pin.none", "Name", p.Name))
}

// send asks to send a command, and makes the model busy.
func (m Model) send(c interface{ Kind() string }) (Model, []Intent) {
	m.seq++
	m.pendingTag = "sign-in-" + strconv.Itoa(m.seq)
	m.status = Status{}
	return m, []Intent{feed.Send{Tag: m.pendingTag, Command: c}}
}

func (m Model) addDigit(r rune) Model {
	if m.step == Name || r < '0' || r > '9' || len(m.digits) >= people.LongestPIN {
		return m
	}
	if m.digits == "" {
		m.status = Status{}
	}
	m.digits += string(r)
	return m
}

// onBack goes one step back.
func (m Model) onBack() (Model, []Intent, Outcome) {
	switch {
	case m.isChanging:
		return m.Begin(m.who), nil, Cancelled
	case m.step == RepeatNew:
		m.step = New
		m.digits = ""
		m.firstEntry = ""
		m.status = Status{}
	case m.step == PIN:
		m = m.Begin("")
	case m.step == Name:
		m.typed = ""
		m.highlight = 0
		m.showsHighlight = false
		m.status = Status{}
	}
	return m, nil, Nothing
}

// onEnter submits the current step.
func (m Model) onEnter() (Model, []Intent, Outcome) {
	switch m.step {
	case Name:
		names := m.Names()
		if len(names) == 0 {
			return m.warn(m.whyNoName()), nil, Nothing
		}
		if !names[m.highlight].On {
			return m.warn(phrase.T("pin.choose")), nil, Nothing
		}
		return m.choose(names[m.highlight].ID).continueWithName()
	case PIN:
		return m.prove()
	case New:
		return m.onNewPIN(), nil, Nothing
	}
	return m.onRepeatedPIN()
}

// prove requests verification of the typed PIN, if it is well formed. Without contact to the
// office, only the person who is signed in at this window already can have their PIN checked
// locally.
func (m Model) prove() (Model, []Intent, Outcome) {
	p, has := m.staff.PIN(m.who)
	switch {
	case !m.NeedsPIN():
		return m.continueWithName()
	case !has:
		return m.warnNoPIN(), nil, Nothing
	case m.now < p.LockedUntil:
		m.digits = ""
		m.status = Status{}
		return m, nil, Nothing // Status reports the lock
	case !people.PINShape(m.digits):
		return m.warn(phrase.T("pin.short")), nil, Nothing
		// Without contact, somebody who is not signed in here yet, or who wants to change the PIN, must
		// wait for the office. The person who is signed in gets people.Tries attempts on this machine.
	case !m.inContact && (m.SignedInPerson() != m.who || m.isChanging):
		return m.holdPIN(), nil, Nothing
	case !m.inContact && m.offlineTries >= people.Tries:
		m.digits = ""
		return m.warn(phrase.T("pin.alone_locked")), nil, Nothing
	}

	m.seq++
	m.pendingTag = "proof-" + strconv.Itoa(m.seq)
	m.status = Status{}
	return m, []Intent{Prove{
		Tag:     m.pendingTag,
		PIN:     p,
		Pepper:  m.staff.Pepper,
		Digits:  m.digits,
		Offline: !m.inContact,
	}}, Nothing
}

// onNewPIN checks the first entry of a new PIN, and asks to repeat it.
func (m Model) onNewPIN() Model {
	switch {
	case !people.PINShape(m.digits):
		return m.warn(phrase.T("pin.short"))
	case m.digits == m.oldPIN: // the office cannot tell, because the salt is new
		m.digits = ""
		return m.warn(phrase.T("pin.same"))
	case people.EasyPIN(m.digits):
		m.digits = ""
		return m.warn(phrase.T("pin.easy"))
	}

	m.step = RepeatNew
	m.firstEntry = m.digits
	m.digits = ""
	m.status = Status{}
	return m
}

func (m Model) onRepeatedPIN() (Model, []Intent, Outcome) {
	if m.digits != m.firstEntry {
		m.step = New
		m.firstEntry = ""
		m.digits = ""
		return m.warn(phrase.T("pin.differ")), nil, Nothing
	}

	m.seq++
	m.pendingTag = "new-pin-" + strconv.Itoa(m.seq)
	m.status = Status{}
	return m, []Intent{SetPIN{Tag: m.pendingTag, Person: m.who, Pepper: m.staff.Pepper, Digits: m.digits}}, Nothing
}

// onChecked handles the result of a local PIN check.
func (m Model) onChecked(c Checked) (Model, []Intent, Outcome) {
	switch {
	case c.Tag != m.pendingTag || c.Tag == "":
		return m, nil, Nothing
	case c.IsCorrect:
		m.offlineTries = 0
		return m.Begin(m.who), nil, SignedIn
	}

	m.pendingTag = ""
	m.digits = ""
	m.offlineTries++
	if m.offlineTries >= people.Tries {
		return m.warn(phrase.T("pin.alone_locked")), nil, Nothing
	}
	return m.warn(phrase.Plural("pin.wrong", people.Tries-m.offlineTries)), nil, Nothing
}

// onAnswered handles the office's answer.
func (m Model) onAnswered(a feed.Answered) (Model, []Intent, Outcome) {
	if a.Tag != m.pendingTag || a.Tag == "" {
		return m, nil, Nothing
	}

	digits := m.digits
	m.pendingTag = ""
	m.digits = ""
	switch {
	case a.TimedOut:
		return m.warn(phrase.T("pin.no_office")), nil, Nothing
	case a.Answer.Refusal != nil:
		return m.onRefused(a.Answer.Refusal), nil, Nothing
	}

	for _, e := range a.Answer.Events {
		switch e := e.(type) {
		case people.SignInFailed:
			return m.onFailed(e), nil, Nothing
		case people.SignedIn:
			return m.onSignedIn(e, digits)
		case people.PINSet:
			return m.Begin(m.who), nil, SignedIn
		}
	}
	return m, nil, Nothing
}

// onRefused shows a refusal. The office accepts a new PIN only for a while after the old one was
// proved. If that time has run out (ProveAgain), the model goes back to the old PIN, and sets
// isChanging so that it then returns to the new one.
func (m Model) onRefused(r *queue.Refusal) Model {
	if r.Code == people.ProveAgain && m.step != PIN {
		m.step = PIN
		m.firstEntry = ""
		m.isChanging = true
	}
	return m.warn(refusal.Text(r))
}

// onFailed reports a wrong PIN: until when it is now locked, or else how many attempts are left.
func (m Model) onFailed(e people.SignInFailed) Model {
	if e.Until > 0 {
		return m.warn(m.lockedTexts(e.Until)...)
	}
	return m.warn(phrase.Plural("pin.wrong", e.Left))
}

// onSignedIn ends the sign-in, or goes on to a new PIN. digits is the PIN that was just proved.
func (m Model) onSignedIn(e people.SignedIn, digits string) (Model, []Intent, Outcome) {
	m.offlineTries = 0

	// Given means that somebody else set this PIN, so its owner should choose a new one.
	if m.NeedsPIN() && (e.Given || m.isChanging) {
		m.step = New
		m.oldPIN = digits
		m.firstEntry = ""
		return m, nil, Nothing
	}
	return m.Begin(m.who), nil, SignedIn
}
