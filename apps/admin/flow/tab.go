package flow

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// tab connects a section, which is a package below this one, to the frame. A section needs a file
// tab_NAME.go that returns its tab, an element in [tabs] and a field in [Model].
type tab struct {
	entries []section.NavItem // its lines of the sidebar
	update  func(Model, Msg) (Model, []Intent)
	page    func(Model) (_ page.Page, isHome bool)

	// These may be nil.
	hits  func(Model) []section.Hit        // for the search
	badge func(Model, section.NavItem) int // how many things wait, including the section's warnings

	// warnings adds to the list of what needs attention. It is zero if the section has no warnings.
	warnings warningSource

	// worksAtDesk is set if a computer that was added as a desk may do the section's everyday work.
	// Otherwise the section's pages warn there that the office will refuse changes.
	worksAtDesk bool

	// blocksRestart is set if the inner pages hold work that no draft saves, such as an upload or a
	// new recovery key. The window does not restart while such a page is open.
	blocksRestart bool
}

// warningSource provides a section's warnings for a user who runs the office.
type warningSource struct {
	entry section.NavItem // the line of the sidebar that the warnings belong to

	// priority orders equally severe warnings, the highest first. Only the order of the values
	// matters. They run from 10 in setupTab to 100 in nowTab.
	priority int

	list func(Model, section.Env) []section.Warning
}

// tabs lists all sections, in the order in which they receive messages.
func tabs() []tab {
	return []tab{
		nowTab(), appointmentsTab(), statisticsTab(), nextWeekTab(), contentTab(), screensTab(),
		setupTab(), hoursTab(), staffTab(), onlineTab(), computersTab(), backupsTab(), auditTab(), attentionTab(),
	}
}

// tabOf returns the tab that serves a sidebar entry, or the zero tab if there is none.
func tabOf(e section.NavItem) tab {
	for _, t := range tabs() {
		if slices.Contains(t.entries, e) {
			return t
		}
	}
	return tab{}
}

// env returns the environment that is passed to the sections.
func (m Model) env() section.Env {
	env := section.Env{
		Lang:        m.prefs.Lang,
		Zone:        m.cfg.Zone,
		Now:         m.now,
		IsConnected: m.contact.Current,
		Forbids:     m.auth.forbids,
		Self:        m.cfg.Self,
		Client:      m.client,
		Folder:      m.cfg.Folder,
	}

	if m.cfg.IsEditorComputer {
		env.IsEditorComputer = true
		env.Forbids = m.auth.forbidsEditor(m.cfg.Self, m.office)
	} else if m.hasOtherPurpose() {
		env.Forbids = forbidsPurpose(m.cfg.Self, m.cfg.Purpose, env.Forbids)
	}

	if m.auth.NeedsPIN() {
		env.User = m.auth.who
	}
	if !m.needsSignIn() {
		env.NavItem = m.tab
	}

	return env
}

// updateTabs passes a message to every section.
func (m Model) updateTabs(msg Msg) (_ Model, all []Intent) {
	for _, t := range tabs() {
		var more []Intent
		m, more = t.update(m, msg)
		all = append(all, more...)
	}
	return m, all
}

// updateShown passes a message to the section that is shown.
func (m Model) updateShown(msg Msg) (Model, []Intent) {
	return tabOf(m.tab).update(m, msg)
}

// open shows a sidebar entry and passes o to its section. If the user is not offered the entry, the
// page stays as it is.
func (m Model) open(o section.Open) (Model, []Intent) {
	if !m.offers(o.NavItem) {
		if m.hidesPages() {
			m.deniedTab = o.NavItem
		}
		return m, nil
	}

	switch {
	case o.NavItem == m.openedTab: // within one entry, the way back stays as it is
	case o.NavItem == section.Attention: // this list leads back to the entry from which it was opened
		m.wayBack = wayBack{to: m.tab}
	default:
		m.wayBack = wayBack{}
	}

	if e, _ := entryOf(o.NavItem); e.group == upkeepGroup {
		m.showsUpkeep = true
	}
	m.tab, m.openedTab = o.NavItem, o.NavItem
	return m.updateShown(o)
}

// followOpens carries out the intents with which sections ask for another page, and returns the
// other intents. It makes one pass: intents that result from opening a page are returned, not
// followed.
func (m Model) followOpens(intents []Intent) (_ Model, rest []Intent) {
	for _, i := range intents {
		var more []Intent
		switch o := i.(type) {
		case section.Open:
			m, more = m.openForSection(o)
		case section.OpenPlaylist:
			m, more = m.updateContent(o)
		case section.OpenCalendarEntry:
			m, more = m.openCalendarEntry(o)
		default:
			more = []Intent{i}
		}
		rest = append(rest, more...)
	}

	// If the frame has set m.tab directly, that section has not yet been notified that it is shown.
	if m.openedTab != m.tab && m.hasState() {
		m, intents = m.open(section.Open{NavItem: m.tab})
		rest = append(rest, intents...)
	}
	return m, rest
}

// backTo presses the page's Back button until only depth breadcrumbs remain; zero leads to the
// section's first page. Pressing the button, instead of jumping, lets each page clean up. It stops
// early at a page that has no Back button, or that asks for confirmation before it is left.
func (m Model) backTo(depth int) (_ Model, all []Intent) {
	for p := m.tabPage(); len(p.Breadcrumbs) > depth; {
		items := p.Items()
		depthBefore := len(p.Breadcrumbs)
		at := slices.IndexFunc(items, func(it screen.Item) bool { return it.Value == page.BackKey && !it.Off })
		if at < 0 {
			break
		}

		var more []Intent
		m, more = m.handleInput(page.Pressed{ID: items[at].ID})
		m, more = m.followOpens(more)
		all = append(all, more...)
		p = m.tabPage()
		if len(p.Breadcrumbs) >= depthBefore { // Back has not left the page
			break
		}
	}
	return m, all
}

// leaveUnofferedTab switches to the user's first entry if the current entry is not offered.
func (m Model) leaveUnofferedTab() Model {
	if !m.isSignedOut() && !m.firstPIN.ShowsPINs() && !m.offers(m.tab) {
		m.tab = m.offeredEntries()[0].id // never empty: section.Attention is offered to everybody
	}
	return m
}

// selectInitialTab selects the tab as long as there has been no user input: the set-up if there are
// unapplied changes from the last run or the office stays without a plan, and otherwise the live
// overview. It leaves the set-up again if the plan was only slow to load.
func (m Model) selectInitialTab() Model {
	switch {
	case m.hasInput || !m.hasState(): // the tab stays
	case m.cfg.IsEditorComputer: // the window has left this tab if the office awaited its upgrade
		m.tab = section.Content
	case m.setup.HasChanges(): // a restored draft
		m.tab = section.Services
	case m.stage == officeSetUp:
		m.tab = section.Now
	case m.cfg.Office != "" || m.now > m.startedAt.Add(emptyOfficeTimeout): // the office is new, or no plan has come in time
		m.tab = section.Services
	}
	return m
}

// emptyOfficeTimeout is how long to wait for a plan before treating the office as empty.
const emptyOfficeTimeout = 4 * time.Second
