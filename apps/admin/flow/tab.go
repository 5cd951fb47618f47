package flow

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// tab is a section of the window with its own pages. It receives messages even while hidden.
type tab string

// The tabs.
const (
	nowTab      tab = "tab_now"
	figuresTab  tab = "tab_figures"
	contentTab  tab = "tab_content"
	screensTab  tab = "tab_screens"
	officeTab   tab = "tab_office"
	machinesTab tab = "tab_machines"
	staffTab    tab = "tab_staff"
	traceTab    tab = "tab_trace"
)

// section describes a tab. A tab with a flow of its own needs a row in sections, a field in Model,
// and its two functions, as in subflows.go.
type section struct {
	tab
	label, glyph, key string
	offered           func(Model) bool // to the person at the window

	// Both are nil for the tabs whose pages are in this package.
	update func(Model, Msg) (Model, []Intent) // gets every event, and user input while shown
	page   func(Model) (_ page.Page, first bool)
}

// sections returns the tabs in display order.
func sections() []section {
	return []section{
		{nowTab, "admin.tab_now", "clock", "F3", Model.runsOffice, Model.updateWatch, Model.watchPage},
		{figuresTab, "figures.title", "document", "F4", Model.runsOffice, nil, nil},
		{contentTab, "editor.title", "message", "Ctrl+T", Model.editsContent, Model.updateContent, Model.contentPage},
		{screensTab, "screens.title", "tiles", "Ctrl+E", Model.tendsScreens, Model.updateScreens, Model.screensPage},
		{officeTab, "admin.tab_office", "building", "F5", Model.runsOffice, Model.updateSetup, Model.setupPage},
		{machinesTab, "admin.tab_machines", "screen", "F6", Model.runsOffice, nil, nil},
		{staffTab, "admin.tab_staff", "key", "F10", Model.runsOffice, Model.updateStaff, Model.staffPage},
		{traceTab, "admin.tab_trace", "document", "F12", Model.runsOffice, Model.updateTrace, Model.tracePage},
	}
}

// offeredSections returns the tabs that the person at the window can use.
func (m Model) offeredSections() []section {
	return slices.DeleteFunc(sections(), func(s section) bool { return !s.offered(m) })
}

// leaveUnofferedTab turns to the person's first tab if the current one is not theirs.
func (m Model) leaveUnofferedTab() Model {
	if !m.needsSignIn() && !m.section().offered(m) {
		m.tab = m.offeredSections()[0].tab
	}
	return m
}

// section returns the current tab.
func (m Model) section() section {
	all := sections()
	return all[slices.IndexFunc(all, func(s section) bool { return s.tab == m.tab })]
}

// updateTabs passes a message, and with it the language, to every tab that has a flow of its own.
func (m Model) updateTabs(msg Msg) (_ Model, all []Intent) {
	for _, s := range sections() {
		if s.update != nil {
			var more []Intent
			m, more = s.update(m, msg)
			all = append(all, more...)
		}
	}
	return m, all
}

// tabItems returns the tab buttons, or none if there is nothing to choose from.
func (m Model) tabItems() (items []screen.Item) {
	offered := m.offeredSections()
	if len(offered) == 1 {
		return nil
	}
	for _, t := range offered {
		items = append(items, screen.Item{
			ID: string(t.tab), Role: screen.Tab, Label: phrase.T(t.label), Glyph: t.glyph, Value: t.key, On: t.tab == m.tab,
		})
	}
	return items
}

// turnTab switches tabs if id is a tab button, and reports whether it is. Only top-level pages
// have these buttons, so a tab opens on its top-level page.
func (m Model) turnTab(id string) (Model, []Intent, bool) {
	for _, t := range m.offeredSections() {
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

// Page describes what the window shows now.
func (m Model) Page() page.Page {
	p := m.tabPage()
	if p.Under.Empty() {
		p.Under = phrase.Words(m.office.name.In(m.look.Lang))
	}
	if m.known {
		p.Clock = m.clock(m.now)
	}
	if !m.screens.Alerting() {
		p.Header = append(p.Header, m.selfButton()...)
	}
	if m.runsOffice() {
		p.Top = append(m.helpNotes(), p.Top...)
	}
	return m.withAlerts(m.look.On(p))
}

// tabPage returns the current page, with the tab buttons if it is a top-level page.
func (m Model) tabPage() page.Page {
	switch {
	case m.needsSignIn():
		return m.signInPage()
	case m.screens.Alerting():
		p := m.screens.Page(m.forScreens())
		p.Top = append(m.offlineAlarm(), p.Top...)
		return p
	case m.aboutSelf:
		return m.selfPage()
	case m.calls.shown:
		p := m.callsPage()
		p.Top = append(m.offlineAlarm(), p.Top...)
		return p
	}
	p, first := m.afterRestore(m.shown())
	if first {
		p.Tabs = m.tabItems()
	}
	return p
}

// shown returns the current tab's page and whether it is the top-level one.
func (m Model) shown() (p page.Page, first bool) {
	build := m.section().page
	if build == nil {
		if p = m.ownPage(); m.at == counted { // the overview has the alarm among its own
			p.Top = append(m.screenAlarm(), p.Top...)
		}
		return p, m.at == overview || m.at == counted
	}
	p, first = build(m)
	p.Top = append(m.offlineAlarm(), p.Top...)
	if first && m.tab == nowTab {
		p.Top = slices.Concat(p.Top, m.fileNotice(), m.keyNotice(), m.pinsOffNotice())
	}
	if first && m.runsOffice() {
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
