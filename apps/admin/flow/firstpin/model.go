package firstpin

import (
	"strconv"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/internal/ui/pinslips"
	"okienko/office/plan"
)

// Intent is a side effect that Update requests: feed.Send, staff.Draw, section.Open or an
// intent of package pinslips.
type Intent = any

// pageID identifies a page.
type pageID string

// The pages.
const (
	closed     pageID = "closed"
	asking     pageID = "first_pin"       // the form, or the request for a recovery key
	handingOut pageID = "first_pin_given" // the colleagues' new PINs
)

// Model is the state of the pages. It is a value type.
type Model struct {
	canMakeKey bool // this computer can make a recovery key
	office     officeState
	nav        nav.State[pageID, struct{}]

	awaitsKey bool // the user has left for the pages that make a recovery key
	hasNewKey bool // and has made one
	form      form

	// These are set when the form is sent.
	manager  plan.Person
	handouts []handout
	isListed bool // the command that adds new colleagues to the plan has been tried

	slips pinslips.Model // the printing of the handouts

	drawCount int    // counts the requests to derive a PIN's verifier
	drawTag   string // of the request that is under way, if any

	intents []Intent // collected during one Update
}

// New returns the initial model. canMakeKey says whether this computer can make a recovery key.
func New(canMakeKey bool) Model {
	return Model{canMakeKey: canMakeKey, nav: nav.New[pageID, struct{}]("first-pin", closed)}
}

// IsAsking reports whether the page that asks for the first PIN is open.
func (m Model) IsAsking() bool { return m.nav.Current() == asking }

// ShowsPINs reports whether the page with the colleagues' new PINs is open.
func (m Model) ShowsPINs() bool { return m.nav.Current() == handingOut }

// Ask opens the page that asks for the first PIN, if one can be set here.
func (m Model) Ask() Model {
	if m.IsPossible() && m.nav.AtHome() {
		m.nav.Open(asking)
	}
	return m
}

// PutOff closes the page that asks for the first PIN, if it is open.
func (m Model) PutOff() Model {
	if m.IsAsking() {
		m.putOff()
	}
	return m
}

// WithoutTypedPIN empties the PIN's fields, which the next person at the window could reveal.
func (m Model) WithoutTypedPIN() Model {
	m.form.pin, m.form.again = "", ""
	return m
}

// Update applies a message, and returns the next model and its intents.
func Update(m Model, msg any, w section.Env) (Model, []Intent) {
	m.nav.Update(msg) // every job has one command, and its result is read from the office's state

	switch msg := msg.(type) {
	case feed.Update:
		if msg.State != nil {
			m.onState(msg, w)
		}
	case staff.Drawn:
		if msg.Tag == m.drawTag {
			m.drawTag = ""
			m.onDrawn(msg)
		}
	case staff.DrawFailed:
		if msg.Tag == m.drawTag {
			m.drawTag = ""
			m.nav.Warn(phrase.T("pin.not_shared"))
		}
	case keycopy.PrintersListed, pinslips.JobChanged:
		m.updateSlips(msg, w.Lang)
	}

	if builder.ControlID(msg) != "" {
		m.buildPage(w).Dispatch(msg)
	}
	if m.ShowsPINs() && w.IsConnected && !m.isBusy() {
		m.giveNextPIN()
	}

	intents := m.intents
	m.intents = nil
	return m, intents
}

// onState follows the office's state from page to page. The state, and not a command's answer, says
// that the first PIN is set, because the answer may be lost.
func (m *Model) onState(update feed.Update, w section.Env) {
	m.office = newOfficeState(update.State, w.Self)
	signedIn := update.State.People.Who(string(w.Self), w.Client, update.Now)
	isManagerHere := signedIn != "" && signedIn == m.manager.ID

	switch {
	case m.ShowsPINs():
		if signedIn != "" && !isManagerHere { // the PINs are not for the next person's eyes
			m.finish()
		}
	case m.office.isProtected && isManagerHere && len(m.handouts) > 0:
		m.form = form{}
		m.nav.Reset()
		m.nav.Open(handingOut)
	case m.office.isProtected:
		m.finish()
	case !m.IsPossible():
		m.putOff()
	case m.awaitsKey && m.office.hasRecoveryKey:
		m.awaitsKey, m.hasNewKey = false, true
		m.nav.Open(asking)
	}
}

// putOff closes the page. What was typed stays for the next time, except the PIN.
func (m *Model) putOff() {
	*m = m.WithoutTypedPIN()
	m.drawTag = ""
	m.nav.GoHome()
}

// finish closes the pages, and forgets everything that was typed or drawn.
func (m *Model) finish() {
	m.nav.Reset()
	*m = Model{canMakeKey: m.canMakeKey, office: m.office, nav: m.nav, drawCount: m.drawCount}
}

func (m Model) isBusy() bool { return m.drawTag != "" || m.nav.Busy() }

// draw asks for the command that gives a person a PIN. Without digits, the PIN is random.
func (m *Model) draw(person plan.PersonID, digits string) {
	m.drawCount++
	m.drawTag = "first-pin-" + strconv.Itoa(m.drawCount)
	m.intents = append(m.intents, staff.Draw{Tag: m.drawTag, Person: person, Pepper: m.office.staff.Pepper, Digits: digits})
}

func (m *Model) onDrawn(d staff.Drawn) {
	if m.IsAsking() {
		m.sendFirstPIN(d.Command)
	} else {
		m.sendColleaguesPIN(d)
	}
}

func (m *Model) send(c interface{ Kind() string }) {
	m.intents = append(m.intents, m.nav.Send(struct{}{}, c)...)
}

// Page describes the page that is open.
func (m Model) Page(w section.Env) page.Page {
	p := m.buildPage(w).page
	p.Name = string(m.nav.Current())
	p.Help = "pins"
	p.Line = m.nav.StatusLine()
	return p
}

// pageBuilder is a page under construction, with what each of its controls does to the model.
type pageBuilder struct {
	*Model
	*builder.Builder
	w    section.Env
	page page.Page
}

func (m *Model) buildPage(w section.Env) *pageBuilder {
	pb := &pageBuilder{Model: m, w: w}
	pb.Builder = builder.New(&pb.page)
	switch {
	case m.ShowsPINs():
		pb.handoutPage()
	case m.IsAsking() && !m.office.hasRecoveryKey:
		pb.keyPage()
	case m.IsAsking():
		pb.formPage()
	}
	return pb
}
