// Package screens implements the tab from which people look after the information screens: their
// state and settings, outside sources and the proof of play. It also has the pages for an
// emergency, which open over any tab.
package screens

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Msg is an input to Update: feed.News, feed.Answered, a message of package page, Ordered, Saved or Drawn.
type Msg = any

// Intent is a side effect that Update requests: feed.Send, Order, Add, Save, Open or Draw.
type Intent = any

// Window is what the rest of the window knows.
type Window struct {
	Lang    string
	Zone    *time.Location
	Now     queue.Moment
	Current bool   // it is in contact with the office
	Client  string // its name in the log, which no other window has
	Folder  string // for files
	Forbids refusal.Check
	Device  func(signage.ScreenID) Device
	Presets func(signage.Area) []signage.Origin // the public services, set for an area
}

// place identifies a page.
type place string

// The pages of the tab.
const (
	home       place = "screens"
	oneScreen  place = "screen"
	setting    place = "screen_settings"
	lighting   place = "screen_hours"
	versions   place = "screen_versions"
	screenUnit place = "screen_unit"
	pastAlerts place = "alerts"
	sources    place = "sources"
	oneSource  place = "source"
	adding     place = "source_add"
	editing    place = "source_form"
	sourceUnit place = "source_unit"
	plays      place = "plays"
	saving     place = "plays_save"
)

// The pages for an emergency.
const (
	choosing   place = "alert_choose"
	wording    place = "alert_words"
	preparing  place = "alert_prepare"
	aiming     place = "alert_audience"
	confirming place = "alert_confirm"
	proving    place = "alert_proof"
)

// sheet is how a page is built and how it takes input.
type sheet struct {
	build func(Model) page.Page
	take  func(Model, Msg) (Model, []Intent)
	back  place // none for the first page of an emergency, which returns to the tab below
}

func (p place) sheet() sheet {
	return map[place]sheet{
		home:       {Model.homePage, Model.homeTakes, home},
		oneScreen:  {Model.screenPage, Model.screenTakes, home},
		setting:    {Model.settingsPage, Model.settingsTakes, oneScreen},
		lighting:   {Model.hoursPage, Model.hoursTakes, setting},
		versions:   {Model.versionsPage, Model.versionsTakes, setting},
		screenUnit: {Model.screenUnitPage, Model.screenUnitTakes, setting},
		pastAlerts: {Model.alertsPage, Model.alertsTakes, home},
		sources:    {Model.sourcesPage, Model.sourcesTakes, home},
		oneSource:  {Model.sourcePage, Model.sourceTakes, sources},
		adding:     {Model.addPage, Model.addTakes, sources},
		editing:    {Model.originPage, Model.originTakes, sources},
		sourceUnit: {Model.sourceUnitPage, Model.sourceUnitTakes, editing},
		plays:      {Model.playsPage, Model.playsTakes, home},
		saving:     {Model.savePage, Model.saveTakes, plays},
		choosing:   {Model.choosePage, Model.chooseTakes, ""},
		wording:    {Model.wordsPage, Model.wordsTakes, choosing},
		preparing:  {Model.preparePage, Model.prepareTakes, choosing},
		aiming:     {Model.audiencePage, Model.audienceTakes, preparing},
		confirming: {Model.confirmPage, Model.confirmTakes, preparing},
		proving:    {Model.proofPage, Model.proofTakes, ""},
	}[p]
}

// Model is the state of the pages. It is a value type.
type Model struct {
	win   Window
	plan  *plan.Plan
	state signage.State // its lists are replaced, and never changed

	at      place
	over    place // the page for an emergency that covers the window, if any
	line    page.Line
	asked   string // the button that must be pressed once more
	pending request
	seq     int

	screen   signage.ScreenID
	shot     screenshot
	settings settingsForm
	source   signage.SourceID
	origin   originForm
	report   report
	draft    alertDraft
	preview  preview
	alert    signage.AlertID // whose proof is shown
}

// request is a group of commands in flight.
type request struct {
	tag  string
	left int
	from place
	next place
	done phrase.Text
}

// New returns the initial model.
func New() Model { return Model{at: home, plan: &plan.Plan{}} }

// Home reports whether the tab shows its first page.
func (m Model) Home() bool { return m.at == home }

// Reset returns to the first page, and forgets what somebody else has typed.
func (m Model) Reset() Model {
	return Model{at: home, plan: m.plan, state: m.state, seq: m.seq, preview: preview{drawing: m.preview.drawing}}
}

func (m Model) shown() place {
	if m.over != "" {
		return m.over
	}
	return m.at
}

// Page describes the page for an emergency if one is open, and otherwise that of the tab.
func (m Model) Page(w Window) page.Page {
	m.win = w
	p := m.shown().sheet().build(m)
	p.Name = string(m.shown())
	if !m.line.Text.Empty() {
		p.Line = m.line
	}
	return p
}

// Update applies a message.
func Update(m Model, msg Msg, w Window) (Model, []Intent) {
	m.win = w
	var intents []Intent
	switch msg := msg.(type) {
	case feed.News:
		m = m.news(msg)
	case feed.Answered:
		m = m.answered(msg)
	case Ordered:
		m = m.ordered(msg)
	case Saved:
		m = m.saved(msg)
	case Drawn:
		m.preview = m.preview.drawn(msg)
	case page.Pressed, page.Typed, page.Chose, page.Picked:
		m, intents = m.input(msg)
	}
	m, draw := m.askForPreview()
	m.win = Window{} // its functions hold the window's previous model
	return m, append(intents, draw...)
}

func (m Model) input(msg Msg) (Model, []Intent) {
	switch {
	case m.pending.tag != "" && m.pending.from == m.shown():
		return m, nil // busy, as the status line says
	case msg == page.Pressed{ID: backID}:
		return m.goBack(), nil
	case msg != page.Pressed{ID: m.asked}:
		m.asked, m.line = "", page.Line{}
	}
	return m.shown().sheet().take(m, msg)
}

// goBack leaves a page, but not at the first press if that would lose what was changed.
func (m Model) goBack() Model {
	switch at := m.shown(); {
	case at == wording && m.draft.prepared:
		return m.takeWords()
	case m.asked != backID && (at == setting && m.settings.changed() || at == lighting && m.settings.hoursChanged()):
		return m.ask(backID, phrase.T("screens.line_unsaved"))
	default:
		return m.turn(at.sheet().back)
	}
}

func (m Model) news(n feed.News) Model {
	if n.State == nil {
		return m
	}
	p, before := n.State.Queue.Plan, m.state.Plays
	m.plan, m.state = &p, n.State.Signage
	if after := m.state.Plays; (m.at == plays || m.at == saving) && (len(before) != len(after) || len(after) > 0 && &before[0] != &after[0]) {
		m = m.recount()
	}
	return m.leaveWhatIsGone().followRaised()
}

// leaveWhatIsGone closes the pages of a screen, source or alert that has been removed.
func (m Model) leaveWhatIsGone() Model {
	if _, known := m.state.Screen(m.screen); !known && slices.Contains([]place{oneScreen, setting, lighting, versions, screenUnit}, m.at) {
		m.at = home
	}
	if _, known := m.state.Source(m.source); !known && m.at == oneSource && m.pending.tag == "" {
		m.at = sources
	}
	if _, known := m.state.Alert(m.alert); !known && m.over == proving {
		m.over = ""
	}
	return m
}

// turn shows another page: of the emergency while that is open, and otherwise of the tab.
func (m Model) turn(to place) Model {
	if m.line, m.asked = (page.Line{}), ""; m.over != "" {
		m.over = to
	} else {
		m.at = to
	}
	return m
}

// ask asks for a button to be pressed once more.
func (m Model) ask(id string, question phrase.Text) Model {
	m.asked, m.line = id, page.Line{Weight: page.Warning, Text: question}
	return m
}

// send sends commands. If all succeed, it shows the next page and says done.
func (m Model) send(next place, done phrase.Text, commands ...office.Command) (Model, []Intent) {
	if m.asked = ""; !m.win.Current {
		m.line = page.Warn("screens.line_offline")
		return m, nil
	}
	m.seq++
	m.pending = request{"screens-" + strconv.Itoa(m.seq), len(commands), m.shown(), next, done}
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	var intents []Intent
	for _, c := range commands {
		intents = append(intents, feed.Send{Tag: m.pending.tag, Command: c})
	}
	return m, intents
}

func (m Model) answered(a feed.Answered) Model {
	sent := m.pending
	if sent.tag == "" || a.Tag != sent.tag {
		return m
	}
	if m.pending.left--; m.pending.left > 0 && !a.Lost && a.Answer.Refusal == nil {
		return m
	}
	m.pending = request{}
	switch {
	case a.Lost && sent.from == confirming:
		m.line = page.Line{Weight: page.Alarm, Text: phrase.T("alert.line_lost")}
	case a.Lost:
		m.line = page.Warn("admin.line_lost")
	case a.Answer.Refusal != nil:
		m.line = page.Line{Weight: page.Warning, Text: refusal.Text(a.Answer.Refusal)}
	case sent.from == m.shown():
		m = m.turn(sent.next)
		m.line.Text = sent.done
	}
	return m
}

// newID returns an identifier that no other window makes.
func (m Model) newID() (Model, string) {
	m.seq++
	return m, m.win.Client + "-" + strconv.FormatInt(int64(m.win.Now), 36) + "-" + strconv.Itoa(m.seq)
}

// faults holds what is wrong with a form, by field.
type faults map[string]phrase.Text

func (f faults) without(field string) faults {
	f = maps.Clone(f)
	delete(f, field)
	return f
}
