package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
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
