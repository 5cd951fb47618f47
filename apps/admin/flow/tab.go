package flow

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/now"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/feed"
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/screen"
	"okienko/office/machines"
)

// tab is a section of the window with its own pages. It receives messages even while hidden.
type tab string

// The tabs, in display order.
const (
	nowTab      tab = "tab_now"
	figuresTab  tab = "tab_figures"
	officeTab   tab = "tab_office"
	machinesTab tab = "tab_machines"
	staffTab    tab = "tab_staff"
	traceTab    tab = "tab_trace"
)

// tabs holds each tab's label, icon and shortcut key.
var tabs = []struct {
	tab
	label, glyph, key string
}{
	{nowTab, "admin.tab_now", "clock", "F3"},
	{figuresTab, "figures.title", "document", "F4"},
	{officeTab, "admin.tab_office", "building", "F5"},
	{machinesTab, "admin.tab_machines", "screen", "F6"},
	{staffTab, "admin.tab_staff", "key", "F10"},
	{traceTab, "admin.tab_trace", "document", "F12"},
}

// tabItems returns the tab buttons.
func (m Model) tabItems() (items []screen.Item) {
	for _, t := range tabs {
		items = append(items, screen.Item{
			ID: string(t.tab), Role: screen.Tab, Label: phrase.T(t.label), Glyph: t.glyph, Value: t.key, On: t.tab == m.tab,
		})
	}
	return items
}

// turnTab switches tabs if id is a tab button, and reports whether it is. Only top-level pages
// have these buttons, so a tab opens on its top-level page.
func (m Model) turnTab(id string) (Model, []Intent, bool) {
	for _, t := range tabs {
		if string(t.tab) != id {
			continue
		}
		m.tab, m.acted = t.tab, true
		if t.tab == figuresTab {
			m, intents := m.beginCounting()
			return m, intents, true
		}
		return m.turn(overview), nil, true
	}
	return m, nil, false
}

// tabPage returns the current page, with the tab buttons if it is a top-level page.
func (m Model) tabPage() page.Page {
	switch {
	case m.needsSignIn():
		return m.signInPage()
	case m.aboutSelf:
		return m.selfPage()
	case m.calls.shown:
		p := m.calls.Page(m.stranded(), m.forbids)
		p.Top = append(m.offlineAlarm(), p.Top...)
		return p
	}
	p, first := m.shown()
	if first {
		p.Tabs = m.tabItems()
	}
	return p
}

// shown returns the current tab's page and whether it is the top-level one.
func (m Model) shown() (p page.Page, first bool) {
	switch m.tab {
	case nowTab:
		if p, first = m.watch.Page(), m.watch.Home(); first {
			p.Top = slices.Concat(m.webAlarm(), m.mailAlarm(), m.strandedNote(), p.Top)
		}
	case officeTab:
		if p, first = m.setup.Page(m.forbids), m.setup.Home(); first {
			p.Top = append(append(m.onlyRead(), m.nextStep()...), p.Top...)
			if !m.setup.Changed() {
				p.Top = append(m.strandedNote(), p.Top...)
			}
		}
	case staffTab:
		p, first = m.staff.Page(m.forbids), m.staff.Home()
	case traceTab:
		p, first = m.audit.Page(m.forbids), m.audit.Home()
	default:
		if p = m.ownPage(); m.at == counted { // the overview has the alarm among its own
			p.Top = append(m.screenAlarm(), p.Top...)
		}
		return p, m.at == overview || m.at == counted
	}
	p.Top = append(m.offlineAlarm(), p.Top...)
	if first {
		p.Top = append(m.screenAlarm(), p.Top...)
	}
	return p, first
}

// selectInitialTab selects the tab until the first user input: the set-up if there are unapplied changes from
// the last run or the office stays without a plan, and otherwise the live overview. It leaves the
// set-up again if the plan was only slow to load.
func (m Model) selectInitialTab() Model {
	switch {
	case m.acted || !m.known:
	case m.setup.Changed(): // a restored draft
		m.tab = officeTab
	case !m.empty:
		m.tab = nowTab
	case m.cfg.Office != "" || m.now > m.begun.Add(leadAfter):
		m.tab = officeTab
	}
	return m
}

// leadAfter is how long to wait for a plan before treating the office as empty.
const leadAfter = 4 * time.Second

// nextStep returns a hint to add more machines once the first is set up.
func (m Model) nextStep() []page.Block {
	if m.empty || m.setup.Changed() || len(m.list()) != 1 || m.forbids(machines.InviteMachine{}) != nil {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "next_step", Glyph: "arrow-right", Text: phrase.T("admin.next_step")}}
}

// offlineAlarm returns an alarm while the office is unreachable.
func (m Model) offlineAlarm() []page.Block {
	if m.contact.Current || m.starting() {
		return nil
	}
	return []page.Block{{Kind: page.Note, Weight: page.Alarm, Text: m.noContact()}}
}

// noContact says since when the office has been unreachable, if it was ever reached in this run,
// and which machines must be on.
func (m Model) noContact() phrase.Text {
	var names []string
	for _, one := range m.list() {
		if one.Keeps && one.StaysOn && one.ID != m.cfg.Self {
			names = append(names, nameOf(one))
		}
	}
	all, since := strings.Join(names, ", "), m.clock(m.contact.Since)
	switch answered := m.contact.Since > 0; {
	case answered && all != "":
		return phrase.T("admin.stale_names", "Time", since, "Names", all)
	case answered:
		return phrase.T("admin.stale_since", "Time", since)
	case all != "":
		return phrase.T("admin.no_contact_names", "Names", all)
	}
	return phrase.T("admin.no_contact")
}

// updateSetup passes a message to the set-up pages.
func (m Model) updateSetup(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.setup, intents = setup.Update(m.setup, msg, m.look.Lang)
	return m, intents
}

// updateWatch passes a message to the live overview.
func (m Model) updateWatch(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.watch, intents = now.Update(m.watch, msg, m.look.Lang)
	return m, intents
}

// updateStaff passes a message to the staff pages.
func (m Model) updateStaff(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.staff, intents = staff.Update(m.staff, msg, m.look.Lang)
	return m, intents
}

// updateTrace passes a message to the audit trail pages.
func (m Model) updateTrace(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.audit, intents = audit.Update(m.audit, msg, m.look.Lang)
	return m, intents
}

// guardTrace clears the audit search results when the user changes or loses the right to them.
func (m Model) guardTrace() Model {
	m.audit = m.audit.ForReader(m.auth.Present(), m.forbids)
	return m
}

// isBroadcast reports whether every tab must receive msg, even while hidden.
func isBroadcast(msg Msg) bool {
	switch msg.(type) {
	case feed.News, feed.Tick, feed.Contact, feed.Answered, setup.FilesFound, setup.FileRead, setup.FileWritten, displaced.Contacts:
		return true
	}
	return false
}
