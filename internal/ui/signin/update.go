package signin

import (
	"strconv"
	"strings"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/refusal"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Outcome is the result of an update, for the window to act on.
type Outcome int

// The outcomes.
const (
	Nothing Outcome = iota
	Entered         // the person is signed in, or has a new PIN
	GaveUp          // the person cancelled the PIN change
)

// Update applies a message and returns the new model, its intents and the outcome.
func (m Model) Update(msg Msg) (Model, []Intent, Outcome) {
	switch msg := msg.(type) {
	case feed.Answered:
		return m.answered(msg)
	case Unable:
		if msg.Tag == m.pending {
			m.pending, m.digits = "", ""
			return m.warn(phrase.T("pin.not_shared")), nil, Nothing
		}
	case Checked:
		return m.checked(msg)
	}
	if m.Running() || m.plan == nil {
		return m, nil, Nothing // one request at a time
	}
	switch msg := msg.(type) {
	case Typed:
		m.typed, m.at, m.says = msg.Text, 0, Says{}
		m.aimed = strings.ContainsFunc(msg.Text, textmatch.InWord)
	case Moved:
		if !m.aimed {
			msg.By = 0 // the first key press only shows the highlight
		}
		m.at, m.aimed, m.says = max(0, min(m.at+msg.By, len(m.Names())-1)), true, Says{}
	case Chose:
		return m.choose(msg.Person).pick()
	case Digit:
		return m.digit(msg.Rune), nil, Nothing
	case Wrote:
		m.digits = ""
		for _, r := range msg.Digits {
			m = m.digit(r)
		}
	case Erase:
		if n := len(m.digits); n > 0 {
			m.digits = m.digits[:n-1]
		}
	case Enter:
		return m.enter()
	case Back:
		return m.back()
	case Later:
		if m.step == New || m.step == Again {
			return m.Begin(m.who), nil, Entered
		}
	}
	return m, nil, Nothing
}

func (m Model) warn(texts ...phrase.Text) Model {
	m.says = Says{Warn: true, Texts: texts}
	return m
}

func (m Model) choose(id plan.PersonID) Model {
	if _, known := m.plan.Person(id); known {
		m = m.Begin(id)
	}
	return m
}

// pick continues with the chosen name. If no PIN is required, it signs the person in.
func (m Model) pick() (Model, []Intent, Outcome) {
	switch {
	case m.who == "":
		return m, nil, Nothing
	case !m.Guarded():
		m, intents := m.send(people.SignIn{Person: m.who})
		return m, intents, Nothing
	}
	if _, has := m.staff.PIN(m.who); !has {
		return m.noPIN(), nil, Nothing
	}
	return m, nil, Nothing
}

// noPIN warns that the chosen person has no PIN and names who can set one.
func (m Model) noPIN() Model {
	p, _ := m.Who()
	m = m.Begin("")
	m.without = p.ID
	if names := m.pinAdmins(p.ID); names != "" {
		return m.warn(phrase.T("pin.none", "Name", p.Name), phrase.T("pin.who_gives", "Names", names))
	}
	return m.warn(phrase.T("pin.none", "Name", p.Name))
}

func (m Model) send(c interface{ Kind() string }) (Model, []Intent) {
	m.seq++
	m.pending, m.says = "sign-in-"+strconv.Itoa(m.seq), Says{}
	return m, []Intent{feed.Send{Tag: m.pending, Command: c}}
}

func (m Model) digit(r rune) Model {
	if m.step == Name || r < '0' || r > '9' || len(m.digits) >= people.LongestPIN {
		return m
	}
	if m.digits == "" {
		m.says = Says{}
	}
	m.digits += string(r)
	return m
}

// back goes one step back.
func (m Model) back() (Model, []Intent, Outcome) {
	switch {
	case m.changes:
		return m.Begin(m.who), nil, GaveUp
	case m.step == Again:
		m.step, m.digits, m.once, m.says = New, "", "", Says{}
	case m.step == PIN:
		m = m.Begin("")
	case m.step == Name:
		m.typed, m.at, m.aimed, m.says = "", 0, false, Says{}
	}
	return m, nil, Nothing
}

// enter submits the current step.
func (m Model) enter() (Model, []Intent, Outcome) {
	switch m.step {
	case Name:
		names := m.Names()
		if len(names) == 0 {
			return m.warn(phrase.T("pin.nobody")), nil, Nothing
		}
		if !names[m.at].On {
			return m.warn(phrase.T("pin.choose")), nil, Nothing
		}
		return m.choose(names[m.at].ID).pick()
	case PIN:
		return m.prove()
	case New:
		return m.newPIN(), nil, Nothing
	}
	return m.repeated()
}

// prove requests verification of the typed PIN, if it is well formed.
func (m Model) prove() (Model, []Intent, Outcome) {
	p, has := m.staff.PIN(m.who)
	switch {
	case !m.Guarded():
		return m.pick()
	case !has:
		return m.noPIN(), nil, Nothing
	case m.now < p.LockedUntil:
		m.digits, m.says = "", Says{}
		return m, nil, Nothing // Says reports the lock
	case !people.PINShape(m.digits):
		return m.warn(phrase.T("pin.short")), nil, Nothing
	case !m.current && (m.Present() != m.who || m.changes):
		m.digits = "" // its owner may walk off to see what is wrong
		return m.warn(phrase.T("pin.no_office")), nil, Nothing
	case !m.current && m.offlineTries >= people.Tries:
		m.digits = ""
		return m.warn(phrase.T("pin.alone_locked")), nil, Nothing
	}
	m.seq++
	m.pending, m.says = "proof-"+strconv.Itoa(m.seq), Says{}
	return m, []Intent{Prove{Tag: m.pending, PIN: p, Pepper: m.staff.Pepper, Digits: m.digits, Alone: !m.current}}, Nothing
}

func (m Model) newPIN() Model {
	switch {
	case !people.PINShape(m.digits):
		return m.warn(phrase.T("pin.short"))
	case m.digits == m.old: // the office cannot tell, because the salt is new
		m.digits = ""
		return m.warn(phrase.T("pin.same"))
	case people.EasyPIN(m.digits):
		m.digits = ""
		return m.warn(phrase.T("pin.easy"))
	}
	m.step, m.once, m.digits, m.says = Again, m.digits, "", Says{}
	return m
}

func (m Model) repeated() (Model, []Intent, Outcome) {
	if m.digits != m.once {
		m.step, m.once, m.digits = New, "", ""
		return m.warn(phrase.T("pin.differ")), nil, Nothing
	}
	m.seq++
	m.pending, m.says = "new-pin-"+strconv.Itoa(m.seq), Says{}
	return m, []Intent{Make{Tag: m.pending, Person: m.who, Pepper: m.staff.Pepper, Digits: m.digits}}, Nothing
}

// checked handles the result of a local PIN check.
func (m Model) checked(c Checked) (Model, []Intent, Outcome) {
	switch {
	case c.Tag != m.pending || c.Tag == "":
		return m, nil, Nothing
	case c.Right:
		m.offlineTries = 0
		return m.Begin(m.who), nil, Entered
	}
	m.pending, m.digits = "", ""
	if m.offlineTries++; m.offlineTries >= people.Tries {
		return m.warn(phrase.T("pin.alone_locked")), nil, Nothing
	}
	return m.warn(phrase.Plural("pin.wrong", people.Tries-m.offlineTries)), nil, Nothing
}

// answered handles the office's answer.
func (m Model) answered(a feed.Answered) (Model, []Intent, Outcome) {
	if a.Tag != m.pending || a.Tag == "" {
		return m, nil, Nothing
	}
	digits := m.digits
	m.pending, m.digits = "", ""
	switch {
	case a.Lost:
		return m.warn(phrase.T("pin.no_office")), nil, Nothing
	case a.Answer.Refusal != nil:
		return m.refused(a.Answer.Refusal), nil, Nothing
	}
	for _, e := range a.Answer.Events {
		switch e := e.(type) {
		case people.SignInFailed:
			return m.failed(e), nil, Nothing
		case people.SignedIn:
			return m.signedIn(e, digits)
		case people.PINSet:
			return m.Begin(m.who), nil, Entered
		}
	}
	return m, nil, Nothing
}

// refused shows a refusal. If the proof has expired, it asks for the PIN again.
func (m Model) refused(r *queue.Refusal) Model {
	if r.Code == people.ProveAgain && m.step != PIN {
		m.step, m.once, m.changes = PIN, "", true
	}
	return m.warn(refusal.Text(r))
}

func (m Model) failed(e people.SignInFailed) Model {
	if e.Until > 0 {
		return m.warn(m.lockedTexts(e.Until)...)
	}
	return m.warn(phrase.Plural("pin.wrong", e.Left))
}

func (m Model) signedIn(e people.SignedIn, digits string) (Model, []Intent, Outcome) {
	m.offlineTries = 0
	if m.Guarded() && (e.Given || m.changes) {
		m.step, m.old, m.once = New, digits, ""
		return m, nil, Nothing
	}
	return m.Begin(m.who), nil, Entered
}
