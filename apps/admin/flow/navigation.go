package flow

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The window shows one sidebar entry at a time, Model.tab. This file changes that entry: when the
// user or a section asks for another, when a breadcrumb is pressed, and when the window starts.
//
// A section must be told with a section.Open that it is shown. Model.openedTab is the last entry
// that was told, so code that only sets Model.tab is caught up by followOpens.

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
