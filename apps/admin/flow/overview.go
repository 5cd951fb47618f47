package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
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

func (m Model) connecting() page.Page {
	alarms, _ := m.firstAlarms()
	return page.Page{
		Name:    "connecting",
		Title:   phrase.T("admin.title_connecting"),
		Left:    slices.Concat(alarms, m.offlineAlarm(), []page.Block{{Kind: page.Body, Text: phrase.T("admin.connecting")}}),
		Buttons: m.rescueButton(),
	}
}

func (m Model) overview() page.Page {
	add := page.Primary(addID, phrase.T("admin.do_add"), "plus")
	add.Value = addKey
	add, _ = m.allowed(add, machines.InviteMachine{})
	alarms, rest := m.firstAlarms()
	p := page.Page{
		Title: phrase.T("admin.title_machines"), Share: 0.52,
		Top: slices.Concat([]page.Block{m.protection()}, alarms, m.fileNotice(), m.keyNotice(), m.pinsOffNotice()),
		Left: []page.Block{
			{Kind: page.List, ID: listID, Rows: m.rows()},
			{Kind: page.Quiet, ID: "backup", Text: m.backup()},
		},
		Buttons: slices.Concat(m.rescueButton(), []screen.Item{moreButton()}, rest, []screen.Item{add}),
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
	case id == stopCopyID:
		return m.switchingOffDoes(nextID)
	case id == moreID:
		return m.turn(more), nil
	case id == warningsID:
		return m.turn(warnings), nil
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
		return m.toggleMark(one)
	case id == replaceID:
		return m.beginReplacing(one), nil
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

// screenless reports whether a machine is a member without a screen. That joins as a desk, and differs
// from one only in that no window has ever run on it.
func (m Model) screenless(one machines.Machine) bool {
	_, hasWindow := m.windowOn(one)
	return one.Role == machines.Desk && one.Keeps && !hasWindow && !slices.ContainsFunc(machines.Roles(), one.HasRun)
}

// purpose returns what a machine is for, and its icon.
func (m Model) purpose(one machines.Machine) (_ phrase.Text, glyph string) {
	if m.screenless(one) {
		return phrase.T("admin.no_screen"), "building"
	}
	return roleText(one.Role), glyphs[one.Role]
}

func roleText(r machines.Role) phrase.Text { return phrase.T("role." + string(r)) }

// protection returns a note on how many failures the office tolerates. If none, it advises
// switching on silent machines before adding new ones. Other risks wait until those are back.
// Without contact it says how to get the office back.
func (m Model) protection() page.Block {
	b := page.Block{Kind: page.Note, ID: "protection", Glyph: "check"}
	risks := m.risks()
	withRisks := func(t phrase.Text) phrase.Text {
		return phrase.Words(i18n.SayAll(m.look.Lang, append([]phrase.Text{t}, risks...)))
	}
	switch off := m.silent(); {
	case m.cutOff():
		b.Weight, b.Glyph, b.Text = page.Alarm, "warning", m.outage()
		return b
	case !m.health.Known:
		b.Glyph, b.Text = "clock", phrase.T("admin.protection_unknown")
		return b
	case m.health.Failures > 0 && len(risks) > 0:
		b.Text = withRisks(phrase.T("risk.queue_survives"))
		b.Glyph = "info"
		return b
	case m.health.Failures > 0:
		b.Text = phrase.Plural("admin.protected", m.health.Failures)
		return b
	case len(off) == 1:
		b.Text = phrase.T("admin.protected_off", "Names", off[0])
	case len(off) > 1:
		b.Text = phrase.T("admin.protected_off_many", "Names", strings.Join(off, ", "))
	case m.steady() < minAlwaysOn:
		b.Text = withRisks(phrase.Plural("admin.protected_none", minAlwaysOn-m.steady()))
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
