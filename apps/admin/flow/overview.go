package flow

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/feed"
	"okienko/internal/i18n"
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/office/machines"
)

// The buttons of the first page.
const (
	addID    = "add"
	lostID   = "lost"
	renameID = "rename"
	stayID   = "stays_on"
	removeID = "remove"
	backID   = "back"
	nextID   = "next"
)

// addKey is the shortcut for a page's most common action.
const addKey = "F2"

// listID is the list of machines.
const listID = "machines"

// Page describes what the window shows now.
func (m Model) Page() page.Page {
	p := m.tabPage()
	if p.Under.Empty() {
		p.Under = phrase.Words(m.office.name.In(m.look.Lang))
	}
	if m.known {
		p.Clock = m.clock(m.now)
	}
	p.Header = append(p.Header, m.selfButton()...)
	p.Top = append(m.helpNotes(), p.Top...)
	return m.look.On(p)
}

// ownPage returns the current machines or figures page.
func (m Model) ownPage() page.Page {
	if !m.known && (m.at == overview || m.at == counted) {
		return m.connecting()
	}
	p := pages[m.at](m)
	p.Name = string(m.at)
	if p.Line.Text.Empty() {
		p.Line = m.line
	}
	return p
}

// pages maps each page to the function that builds it.
var pages = map[place]func(Model) page.Page{
	overview: Model.overview, renaming: Model.renaming, removing: Model.removing,
	inviting: Model.inviting, showing: Model.showing, comparing: Model.comparing, welcoming: Model.welcoming,
	more: Model.morePage, switchingOff: Model.switchingOff, rollingOut: Model.rollingOut, upgrading: Model.upgrading, about: Model.aboutPage,
	mailing: Model.mailPage, trusting: Model.trustPage,
	inspecting: Model.inspecting, choosingFolder: Model.choosingFolder,
	checkingKey: Model.checkingKey, replacingKey: Model.replacingKey, copyingKey: Model.copyingKey,
	provingKey: Model.provingKey, keptKey: Model.keptKey,
	lost: Model.lost, surveying: Model.surveying, keying: Model.keying, agreeing: Model.agreeing,
	rescuing: Model.rescuing, rescued: Model.rescuedPage,
	counted: Model.countedPage, spanning: Model.spanningPage, choosingDepartment: Model.choosingDepartmentPage,
	choosingBy: Model.choosingByPage, fairly: Model.fairPage, saving: Model.savingPage,
}

// pressed handles a button press.
func (m Model) pressed(id string) (Model, []Intent) {
	if m.pending != "" {
		return m, nil // busy, as the status message says
	}
	if act := acts[m.at]; act != nil {
		return act(m, id)
	}
	return m, nil
}

// acts maps each page to its button handler.
var acts = map[place]func(Model, string) (Model, []Intent){
	overview: Model.overviewDoes, renaming: Model.renamingDoes, removing: Model.removingDoes,
	inviting: Model.invitingDoes, showing: Model.showingDoes, comparing: Model.comparingDoes,
	welcoming: Model.welcomingDoes, more: Model.moreDoes, switchingOff: Model.switchingOffDoes,
	rollingOut: Model.rollingOutDoes, upgrading: Model.backToMore, about: Model.backToMore,
	mailing: Model.mailDoes, trusting: Model.trustDoes,
	inspecting: Model.inspectingDoes, choosingFolder: Model.choosingFolderDoes,
	checkingKey: Model.checkingKeyDoes, replacingKey: Model.replacingKeyDoes, copyingKey: Model.copyingKeyDoes,
	provingKey: Model.provingKeyDoes, keptKey: Model.keptKeyDoes, lost: Model.lostDoes, surveying: Model.surveyingDoes,
	keying: Model.keyingDoes, agreeing: Model.agreeingDoes, rescued: Model.rescuedDoes,
	counted: Model.countedDoes, spanning: Model.spanningDoes, choosingDepartment: Model.toCounted,
	choosingBy: Model.toCounted, fairly: Model.toCounted, saving: Model.savingDoes,
}

func (m Model) connecting() page.Page {
	return page.Page{
		Name:    "connecting",
		Title:   phrase.T("admin.title_connecting"),
		Left:    append(m.alarms(), page.Block{Kind: page.Body, Text: phrase.T("admin.connecting")}),
		Buttons: m.rescueButton(),
	}
}

func (m Model) overview() page.Page {
	add := page.Primary(addID, phrase.T("admin.do_add"), "plus")
	add.Value = addKey
	add, _ = m.allowed(add, machines.InviteMachine{})
	p := page.Page{
		Title: phrase.T("admin.title_machines"), Share: 0.52,
		Top: append([]page.Block{m.protection()}, m.alarms()...),
		Left: []page.Block{
			{Kind: page.List, ID: listID, Rows: m.rows()},
			{Kind: page.Quiet, ID: "backup", Text: m.backup()},
		},
		Buttons: append(m.rescueButton(), moreButton(), add),
	}
	if one, ok := m.machine(); ok {
		p.Right = m.details(one)
	}
	return p
}

func (m Model) overviewDoes(id string) (Model, []Intent) {
	one, some := m.machine()
	switch {
	case id == addID:
		m.invite = newInvite()
		return m.turn(inviting), nil
	case id == lostID:
		return m.turn(lost), nil
	case id == moreID:
		return m.turn(more), nil
	case !some:
		return m, nil
	case id == inspectID:
		m.chosen, m.shot = one.ID, screenshot{}
		return m.turn(inspecting), nil
	case id == renameID:
		m = m.turn(renaming)
		m.chosen, m.typed = one.ID, one.Name
		return m, nil
	case id == stayID:
		return m.send(machines.MarkStaysOn{Machine: one.ID, StaysOn: !one.StaysOn}, overview)
	case id == removeID:
		m = m.turn(removing)
		m.chosen = one.ID
		return m, nil
	}
	return m, nil
}

func (m Model) rows() []page.Row {
	chosen, _ := m.machine()
	var rows []page.Row
	for _, one := range m.list() {
		state, warn := m.state(one)
		purpose, glyph := m.purpose(one)
		rows = append(rows, page.Row{
			ID: string(one.ID), Glyph: glyph, Text: phrase.Words(nameOf(one)),
			Detail: state, Warn: warn, End: purpose, On: one.ID == chosen.ID,
		})
	}
	return rows
}

// glyphs are the icons of the machine roles.
var glyphs = map[machines.Role]string{
	machines.Kiosk: "ticket", machines.Desk: "people", machines.Hall: "screen", machines.Admin: "document", machines.Web: "globe",
}

// purpose returns what a machine is for, and its icon. A member without a screen joins as a desk,
// and differs from one only in that no window has ever run on it.
func (m Model) purpose(one machines.Machine) (_ phrase.Text, glyph string) {
	_, hasWindow := m.window(one)
	if one.Role == machines.Desk && one.Keeps && !hasWindow && !slices.ContainsFunc(machines.Roles(), one.HasRun) {
		return phrase.T("admin.no_screen"), "building"
	}
	return roleText(one.Role), glyphs[one.Role]
}

func roleText(r machines.Role) phrase.Text { return phrase.T("role." + string(r)) }

// protection returns a note on how many failures the office tolerates. If none, it advises
// switching on silent machines before adding new ones.
func (m Model) protection() page.Block {
	b := page.Block{Kind: page.Note, ID: "protection", Glyph: "check"}
	switch off := m.silent(); {
	case !m.health.Known:
		b.Glyph, b.Text = "clock", phrase.T("admin.protection_unknown")
		return b
	case m.health.Failures > 0:
		b.Text = phrase.Plural("admin.protected", m.health.Failures)
		return b
	case len(off) == 1:
		b.Text = phrase.T("admin.protected_off", "Names", off[0])
	case len(off) > 1:
		b.Text = phrase.T("admin.protected_off_many", "Names", strings.Join(off, ", "))
	case m.steady() < minAlwaysOn:
		b.Text = phrase.Plural("admin.protected_none", minAlwaysOn-m.steady())
	default: // catching up, or an alarm below gives the cause
		b.Text = phrase.T("admin.protected_soon")
	}
	b.Weight, b.Glyph = page.Warning, "warning"
	return b
}

// silent returns the names of unreachable machines that should always be on.
func (m Model) silent() (names []string) {
	for _, one := range m.list() {
		if m.isSilent(one) {
			names = append(names, nameOf(one))
		}
	}
	return names
}

func (m Model) isSilent(one machines.Machine) bool {
	c, known := m.condition(one.ID)
	return known && !c.Reachable && one.Keeps && one.StaysOn
}

// minAlwaysOn is the number of always-on machines needed to tolerate one failure.
const minAlwaysOn = 3

// steady counts the machines that keep the office's data and stay on.
func (m Model) steady() int {
	n := 0
	for _, one := range m.list() {
		if one.Keeps && one.StaysOn {
			n++
		}
	}
	return n
}

// maxAlarms is the number of alarms that fit on the page. The most severe come first.
const maxAlarms = 2

// alarms returns the problems that need attention.
func (m Model) alarms() []page.Block {
	all := m.screenAlarm()
	add := func(w page.Weight, glyph string, t phrase.Text) {
		all = append(all, page.Block{Kind: page.Note, Weight: w, Glyph: glyph, Text: t})
	}
	for _, one := range m.list() {
		if one.Copied > 0 {
			add(page.Alarm, "warning", phrase.T("admin.alarm_copied", "Name", nameOf(one)))
		}
	}
	if m.contact.Trouble != feed.NoTrouble {
		add(m.weight(), "warning", phrase.T("trouble."+string(m.contact.Trouble)))
	}
	switch {
	case m.contact.Current || m.starting():
	default:
		add(page.Alarm, "warning", m.noContact())
	}
	if m.contact.ClockIsWrong() {
		off := max(m.contact.ClockOff, -m.contact.ClockOff)
		add(page.Warning, "clock", phrase.Plural("desk.clock_off", int(off.Round(time.Second).Seconds())))
	}
	for _, one := range m.list() {
		if t := m.alarm(one); !t.Empty() {
			add(page.Warning, "warning", t)
		}
	}
	all = append(all, m.mailAlarm()...)
	for _, t := range []phrase.Text{m.unsaved(), m.withoutPaper()} {
		if !t.Empty() {
			add(page.Warning, "warning", t)
		}
	}
	return all[:min(len(all), maxAlarms)]
}

// weight returns the severity of this machine's trouble: only a warning while the window still
// works.
func (m Model) weight() page.Weight {
	if m.contact.ViaOtherMembers() || !m.contact.Trouble.Hinders() {
		return page.Warning
	}
	return page.Alarm
}

// alarm returns a machine's problem and its remedy, if any.
func (m Model) alarm(one machines.Machine) phrase.Text {
	c, known := m.condition(one.ID)
	name := nameOf(one)
	switch printer := m.printerTrouble(one); {
	case !printer.Empty():
		return phrase.T("admin.alarm_printer", "Name", name, "Trouble", i18n.Say(m.look.Lang, printer))
	case m.webIsDown(one):
		return phrase.T("admin.alarm_web", "Name", name)
	case !known:
	case m.isSilent(one) && m.health.Failures > 0: // otherwise protection shows it
		return phrase.T("admin.alarm_silent", "Name", name)
	case c.NeedsUpdate:
		return phrase.T("admin.alarm_update", "Name", name)
	case c.Reachable && c.DiskWarning && !(one.ID == m.cfg.Self && m.contact.Trouble != feed.NoTrouble):
		return phrase.T("admin.alarm_disk", "Name", name)
	case c.Reachable && wrongClock(c) && !(one.ID == m.cfg.Self && m.contact.ClockIsWrong()): // alarms shows it
		return phrase.T("admin.alarm_clock", "Name", name)
	case one.Expires > 0 && one.Expires < m.now && !(one.ID == m.cfg.Self && m.contact.Trouble == feed.CertificateExpired): // alarms shows it
		return phrase.T("admin.alarm_certificate_ended", "Name", name)
	case one.Expires > m.now && one.Expires < m.now.Add(certificateWarning):
		return phrase.T("admin.alarm_certificate", "Name", name)
	case c.Reachable && c.BackupNoSpace:
		return phrase.T("admin.alarm_backup_space", "Name", name)
	case c.Reachable && c.BackupFails:
		return phrase.T("admin.alarm_backup_failed", "Name", name)
	}
	return phrase.Text{}
}
