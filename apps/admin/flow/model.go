package flow

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/now"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/feed"
	"okienko/internal/forecastcache"
	"okienko/internal/keypaper"
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/signin"
	"okienko/internal/version"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Config is the window's initial configuration.
type Config struct {
	Languages []string           // to switch between
	Look      RememberLook       // from the last run; the language defaults to the first
	Zone      *time.Location     // of the office; nil is UTC
	Self      machines.ID        // the machine that this window runs on
	CanRescue bool               // recovery is available on this machine
	Folder    string             // default folder for files
	Example   plan.Plan          // example plan for a new office
	Office    string             // name for a new office, if given
	Drafts    setup.Drafts       // unapplied set-up changes from the last run
	Read      forecastcache.Read // nil: forecast.Read
	Build     version.Build      // of this program
	Handbook  bool               // one is installed
}

// Model is the state of the window. It is a value type: Update returns a new one.
type Model struct {
	cfg         Config
	look        page.Look
	now         queue.Moment
	begun       queue.Moment
	office      register
	known       bool // the office's state has been received
	contact     feed.Contact
	client      string // this window's name in the log
	health      Health
	programs    programs
	shot        screenshot
	at          place
	chosen      machines.ID
	typed       string // text of the page's only field
	line        page.Line
	pending     string      // tag of the command in flight
	next        place       // page to show when it succeeds
	done        phrase.Text // said then
	seq         int
	invite      invite
	rescue      rescue
	paper       keypaper.Model // a new recovery key being written down
	replacesKey bool           // the office already had a recovery key
	recipient   string         // recipient of the new key
	count       figuresState
	days        [2]string // first and last day of a range, as typed
	tab         tab
	empty       bool // the office has no plan
	acted       bool // there has been user input
	warned      bool // about unapplied set-up changes
	closes      bool // close once the draft is saved
	setup       setup.Model
	watch       now.Model
	staff       staff.Model
	audit       audit.Model
	auth        authState
	help        helpCalls
	calls       callList
	mail        mailState

	aboutSelf bool // the account page is shown
}

// register is a copy of the parts of the office's state that the window needs.
type register struct {
	name        plan.Names
	machines    []machines.Machine
	invitations []machines.Invitation
	founded     bool
	keyInLog    bool         // the log holds a key for a recovery key to decrypt
	recovery    string       // the recipient of the recovery key; without one there are no backups
	confirmed   queue.Moment // when the paper copy was last confirmed
	waiting     int          // how many people wait
	open        bool         // the business day is
	level       int
	books       bool // it offers appointments

	departments []plan.DepartmentID
	names       map[string]plan.Names // of departments and services, for figures
	revision    int                   // plan revision that names came from
	firstDay    string                // first day with history; empty if none

	noFigures, noPersons refusals // why the user may not see figures
}

// place identifies a page.
type place string

// The pages.
const (
	overview  place = "machines"
	renaming  place = "rename"
	removing  place = "remove"
	inviting  place = "invite"
	showing   place = "code"
	comparing place = "compare"
	welcoming place = "welcomed"
	lost      place = "lost"
	surveying place = "survey"
	keying    place = "key"
	agreeing  place = "agree"
	rescuing  place = "rescuing"
	rescued   place = "rescued"

	more         place = "more"
	switchingOff place = "switch_off"
	rollingOut   place = "roll_out"
	upgrading    place = "upgrade"
	about        place = "about"
	mailing      place = "mail"
	trusting     place = "mail_trust"

	inspecting     place = "machine"
	choosingFolder place = "backup_folder"

	checkingKey  place = "check_key"
	replacingKey place = "new_key"
	copyingKey   place = "new_key_shown"
	provingKey   place = "new_key_check"
	keptKey      place = "key_kept"

	counted            place = "figures"
	spanning           place = "figures_days"
	choosingDepartment place = "figures_department"
	choosingBy         place = "figures_by"
	fairly             place = "figures_fair"
	saving             place = "figures_save"
)

// New returns the initial model.
func New(cfg Config) Model {
	if cfg.Zone == nil {
		cfg.Zone = time.UTC
	}
	m := Model{
		cfg: cfg, look: page.NewLook(cfg.Languages).Remembered(cfg.Look.Lang, cfg.Look.Contrast), at: overview, next: overview, tab: machinesTab,
		setup: setup.New(setup.Config{Zone: cfg.Zone, Example: cfg.Example, Office: cfg.Office, Drafts: cfg.Drafts}),
		watch: now.New(now.Config{Zone: cfg.Zone, Self: string(cfg.Self), Read: cfg.Read}),
		staff: staff.New(cfg.Zone), audit: audit.New(cfg.Zone), auth: authState{Model: signin.NewModel(string(cfg.Self), cfg.Zone)},
	}
	m, _ = m.applyLanguage()
	return m
}

// applyLanguage passes the current language to every sub-flow.
func (m Model) applyLanguage() (Model, []Intent) {
	m, _ = m.updateStaff(nil)
	m, _ = m.updateTrace(nil)
	m, _ = m.updateSetup(nil)
	return m.updateWatch(nil)
}

// Update applies a message and returns the next model and its intents.
func Update(m Model, msg Msg) (Model, []Intent) {
	m, intents := take(m, msg)
	m = m.ownDraft().forgetPrivate()
	m.watch = m.watch.Shown(m.tab == nowTab && !m.needsSignIn() && !m.aboutSelf)
	return m, intents
}

// ownDraft switches the set-up to the signed-in person's draft, and shows it if it has changes.
func (m Model) ownDraft() Model {
	next := m.setup.For(m.auth.who)
	if next.Who() != m.setup.Who() && next.Changed() {
		m.tab = officeTab
	}
	m.setup = next
	return m
}

func take(m Model, msg Msg) (Model, []Intent) {
	if pressed, ok := msg.(page.Pressed); ok {
		if look, changed := m.look.Pressed(pressed.ID); changed {
			m.look = look
			m, intents := m.applyLanguage()
			return m, append(intents, RememberLook{Lang: look.Lang, Contrast: look.Contrast})
		}
	}
	switch msg := msg.(type) {
	case CloseAsked:
		return m.closeAsked()
	case DraftKept:
		return m.draftKept(msg)
	}
	if isUserInput(msg) {
		m.acted, m.warned, m.auth.touched = true, false, m.now
		return m.handleInput(msg)
	}
	return m.handleEvent(msg)
}

// handleInput routes user input to the current page.
func (m Model) handleInput(msg Msg) (Model, []Intent) {
	if m.needsSignIn() {
		return m.barredDoes(msg)
	}
	pressed, isPress := msg.(page.Pressed)
	switch {
	case isPress && m.aboutSelf:
		return m.selfDoes(pressed.ID)
	case m.aboutSelf:
		return m, nil
	case isPress && pressed.ID == selfID && m.auth.Guarded():
		m.aboutSelf = true
		return m, nil
	case m.calls.shown:
		return m.updateCalls(msg)
	case isPress && pressed.ID == strandedID:
		m.calls.shown = true
		return m, nil
	}
	if isPress {
		if m, intents, turned := m.turnTab(pressed.ID); turned {
			return m, intents
		}
	}
	if update := m.pagesOf(m.tab); update != nil && m.known {
		return update(msg)
	}
	return m.update(msg)
}

// pagesOf returns the update function of a tab implemented in another package, or nil.
func (m Model) pagesOf(t tab) func(Msg) (Model, []Intent) {
	return map[tab]func(Msg) (Model, []Intent){
		nowTab: m.updateWatch, officeTab: m.updateSetup, staffTab: m.updateStaff, traceTab: m.updateTrace,
	}[t]
}

// handleEvent routes a message that is not user input to every tab that needs it, visible or not.
func (m Model) handleEvent(msg Msg) (Model, []Intent) {
	var all []Intent
	for _, update := range m.handlersFor(msg) {
		var more []Intent
		m, more = update(m, msg)
		all = append(all, more...)
	}
	m, more := m.update(msg)
	return m.checkSession().guardTrace(), append(all, more...)
}

// handlersFor returns the handlers that receive msg in addition to Model.update.
func (m Model) handlersFor(msg Msg) (all []func(Model, Msg) (Model, []Intent)) {
	if isBroadcast(msg) {
		all = append(all, Model.updateSetup, Model.updateWatch, Model.updateStaff, Model.updateTrace, Model.updateCalls)
	}
	switch msg := msg.(type) {
	case staff.Drawn, staff.Failed:
		all = append(all, Model.updateStaff)
	case audit.Found, audit.Saved:
		all = append(all, Model.updateTrace)
	case feed.Answered, signin.Unable, signin.Checked:
		all = append(all, func(m Model, msg Msg) (Model, []Intent) { return m.updateSignIn(msg) })
	case feed.News:
		if msg.State != nil {
			all = append(all, func(m Model, _ Msg) (Model, []Intent) {
				m.auth.Model = m.auth.In(msg.In(m.cfg.Zone)).Know(msg.State, msg.Now)
				return m.hearHelp(&msg.State.Queue, msg.Now)
			})
		}
	case feed.Tick:
		all = append(all, func(m Model, _ Msg) (Model, []Intent) {
			m.auth.Model = m.auth.Tick(msg.Now, m.contact.Current)
			return m.ringHelp(msg.Now)
		})
	case Named:
		all = append(all, func(m Model, _ Msg) (Model, []Intent) {
			m.auth.Model = m.auth.Named(msg.Client)
			return m, nil
		})
	}
	return all
}

// isUserInput reports whether msg is user input.
func isUserInput(msg Msg) bool {
	switch msg.(type) {
	case page.Pressed, page.Typed, page.Left, page.Chose, page.Picked:
		return true
	}
	return false
}

// update applies a message to the machines and figures pages.
func (m Model) update(msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case feed.News:
		return m.news(msg), nil
	case feed.Tick:
		m.now = msg.Now
		if m.begun == 0 {
			m.begun = msg.Now
		}
		return m.selectInitialTab().tick().follow()
	case feed.Contact:
		m.contact = msg
		if msg.Current && m.line.Text.Key == "admin.line_no_code" { // it failed for lack of a connection
			m.line = page.Line{}
		}
	case Health:
		m.health = msg
	case Programs:
		m = m.hearPrograms(msg)
	case feed.Answered:
		if msg.Tag != "" && msg.Tag == m.count.taking.tag {
			return m.recorded(msg)
		}
		return m.answered(msg), nil
	case page.Typed:
		m = m.write(msg)
	case page.Chose:
		m = m.chose(msg)
	case page.Picked:
		return m.picked(msg)
	case page.Pressed:
		return m.pressed(msg.ID)
	case MailChecked:
		return m.mailChecked(msg)
	case Key:
		return m.gotKey(msg)
	default:
		return m.outside(msg), nil
	}
	return m, nil
}

// outside handles results and notices from package main.
func (m Model) outside(msg Msg) Model {
	switch msg := msg.(type) {
	case Invited, InviteFailed, Arrived, Left:
		return m.invited(msg)
	case keypaper.Saved:
		if m.at == copyingKey {
			m.paper, m.line = m.paper.WithSaved(msg)
		}
	case Ordered:
		return m.ordered(msg)
	case BackupFolderChosen:
		return m.backupFolderChosen(msg)
	case FileSaved:
		return m.fileSaved(msg)
	case RunsAsService:
		return m.say("admin.line_service")
	case Surveyed, Rescued:
		return m.surveyed(msg)
	case Named:
		m.client, m.watch = msg.Client, m.watch.Named(msg.Client)
	case Counted:
		m.count = m.count.hear(msg)
		return m.withhold()
	case Saved:
		if m.count.written = msg.Path; msg.Why != "" {
			return m.say(msg.Why)
		}
	}
	return m
}

// news copies the parts of the office's state that the window needs.
func (m Model) news(n feed.News) Model {
	m.now, m.cfg.Zone = n.Now, n.In(m.cfg.Zone)
	if n.State == nil {
		return m
	}
	m.known, m.empty = true, n.State.Queue.Plan.Revision == 0
	m.count.stale = m.count.stale || n.Jump || len(n.Events) > 0
	m.mail = m.mail.hear(&n.State.Bookings)
	before := m.office
	m.office = register{
		name:        n.State.Queue.Plan.Name,
		machines:    slices.Clone(n.State.Machines.Machines),
		invitations: slices.Clone(n.State.Machines.Invitations),
		founded:     len(n.State.Machines.Authorities) > 0,
		keyInLog:    len(n.State.Machines.SealedKey()) > 0,
		recovery:    n.State.Machines.Recovery,
		confirmed:   n.State.Machines.Confirmed,
		waiting:     n.State.Queue.CountWaiting(),
		open:        n.State.Queue.Day.Open,
		level:       n.State.Machines.Level,
		books:       len(n.State.Queue.Plan.Appointments) > 0,
		departments: before.departments, names: before.names, revision: before.revision,
	}
	if sealed := n.State.History.Sealed; len(sealed) > 0 {
		m.office.firstDay = sealed[0].Date
	}
	if p := &n.State.Queue.Plan; before.names == nil || p.Revision != before.revision {
		m.office.names, m.office.revision, m.office.departments = namesIn(p), p.Revision, nil
		for _, d := range p.Departments {
			m.office.departments = append(m.office.departments, d.ID)
		}
	}
	return m.checkInvitation().selectInitialTab().guardFigures(n.State)
}

func (m Model) write(t page.Typed) Model {
	m.line, m.paper = page.Line{}, m.paper.Write(t)
	switch {
	case m.at == mailing:
		m.mail = m.mail.write(t)
	case m.at == inviting:
		m.invite.name = t.Text
	case t.ID == folderID:
		m.count.folder = t.Text
	case t.ID == fromID:
		m.days[0] = t.Text
	case t.ID == toID:
		m.days[1] = t.Text
	default:
		m.typed = t.Text
	}
	return m
}

func (m Model) picked(p page.Picked) (Model, []Intent) {
	m.line = page.Line{}
	switch m.at {
	case overview:
		m.chosen = machines.ID(p.Row)
	case more:
		return m.morePicked(p.Row)
	case surveying:
		m.rescue.from = machines.ID(p.Row)
	case spanning, choosingDepartment, choosingBy:
		return m.countPicked(p)
	}
	return m, nil
}

// turn switches to another page.
func (m Model) turn(to place) Model {
	m.at, m.line, m.typed, m.pending = to, page.Line{}, "", ""
	return m
}

func (m Model) say(key string, pairs ...string) Model {
	m.line = page.Warn(key, pairs...)
	return m
}

// machine returns the selected machine, defaulting to this one and then to the first.
func (m Model) machine() (machines.Machine, bool) {
	list := m.list()
	for _, id := range []machines.ID{m.chosen, m.cfg.Self} {
		for _, one := range list {
			if one.ID == id {
				return one, true
			}
		}
	}
	if len(list) > 0 {
		return list[0], true
	}
	return machines.Machine{}, false
}

// list returns the office's machines, those that store its data first.
func (m Model) list() []machines.Machine {
	var list []machines.Machine
	for _, keeps := range []bool{true, false} {
		for _, one := range m.office.machines {
			if one.Belongs() && one.Keeps == keeps {
				list = append(list, one)
			}
		}
	}
	return list
}

func (m Model) condition(id machines.ID) (Condition, bool) {
	for _, c := range m.health.Machines {
		if c.ID == id {
			return c, true
		}
	}
	return Condition{}, false
}

// nameOf returns a machine's name, or its ID if it has none.
func nameOf(m machines.Machine) string {
	if strings.TrimSpace(m.Name) != "" {
		return m.Name
	}
	return string(m.ID)
}
