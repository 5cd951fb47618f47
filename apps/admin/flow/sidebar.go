package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// entry is a line of the sidebar.
type entry struct {
	id           section.NavItem
	label, group string           // keys of the catalogue
	key          string           // its shortcut on the keyboard
	help         string           // the name of its page in the handbook
	isOffered    func(Model) bool // reports whether the user has the rights for it
}

// upkeepGroup is folded away until it is needed. It comes last, so that unfolding it moves nothing.
const upkeepGroup = "frame.group_upkeep"

// sidebar lists the entries in the order in which they are drawn, the everyday pages first. The
// last entry, the list of what needs attention, is not drawn: the status line opens it.
var sidebar = []entry{
	{id: section.Now, label: "frame.now", key: "F3", help: "now", isOffered: Model.watchesQueues},
	{id: section.Appointments, label: "frame.appointments", help: "appointments", isOffered: Model.seesAppointments},
	{id: section.Statistics, label: "frame.statistics", key: "F4", help: "statistics", isOffered: Model.seesStatistics},
	{id: section.NextWeek, label: "frame.next_week", help: "next-week", isOffered: Model.seesNextWeek},
	{
		id:        section.Content,
		label:     "frame.content",
		group:     "frame.group_screens",
		key:       "Ctrl+T",
		help:      "editor",
		isOffered: Model.editsContent,
	},
	{
		id:        section.Screens,
		label:     "frame.screens",
		group:     "frame.group_screens",
		key:       "Ctrl+E",
		help:      "screens",
		isOffered: Model.managesScreens,
	},
	{
		id:        section.Services,
		label:     "frame.services",
		group:     "frame.group_office",
		key:       "F5",
		help:      "services",
		isOffered: Model.editsServices,
	},
	{
		id:        section.Departments,
		label:     "frame.departments",
		group:     "frame.group_office",
		help:      "departments",
		isOffered: Model.editsPlaces,
	},
	{id: section.Hours, label: "frame.hours", group: "frame.group_office", help: "hours", isOffered: Model.hasCalendar},
	{
		id:        section.People,
		label:     "frame.people",
		group:     "frame.group_office",
		key:       "F10",
		help:      "people",
		isOffered: Model.editsPeople,
	},
	{
		id:        section.History,
		label:     "frame.history",
		group:     "frame.group_office",
		key:       "F12",
		help:      "history",
		isOffered: Model.readsHistory,
	},
	{id: section.Settings, label: "frame.settings", group: upkeepGroup, help: "settings", isOffered: Model.editsPlan},
	{id: section.Online, label: "frame.online", group: upkeepGroup, help: "web", isOffered: Model.managesComputers},
	{
		id:        section.Computers,
		label:     "frame.computers",
		group:     upkeepGroup,
		key:       "F6",
		help:      "monitoring",
		isOffered: Model.needsComputers,
	},
	{id: section.Backups, label: "frame.backups", group: upkeepGroup, help: "backup", isOffered: Model.managesComputers},
	{id: section.Attention, label: "attention.title", help: "monitoring", isOffered: func(Model) bool { return true }},
}

// entryOf finds an entry of the sidebar, and reports whether it exists and a section serves it.
func entryOf(id section.NavItem) (entry, bool) {
	for _, e := range sidebar {
		if e.id == id {
			return e, tabOf(id).entries != nil
		}
	}
	return entry{}, false
}

// offers reports whether the user can open an entry. Until the office has answered, only Computers
// and the list of what needs attention have something to show.
func (m Model) offers(id section.NavItem) bool {
	e, found := entryOf(id)
	if !found || m.needsSignIn() || m.firstPIN.ShowsPINs() { // the new PINs would be lost on another page
		return false
	}

	if m.hidesUntilUpgrade(id) {
		return false
	}

	// A manager's session may end while a newly issued PIN is being read out. That page stays, but
	// leads nowhere else.
	if m.isSignedOut() {
		return id == section.People
	}

	worksWithoutOffice := m.cfg.IsEditorComputer || id == section.Computers || id == section.Attention
	return e.isOffered(m) && (m.hasState() || worksWithoutOffice)
}

func (m Model) offeredEntries() []entry {
	return slices.DeleteFunc(slices.Clone(sidebar), func(e entry) bool { return !m.offers(e.id) })
}

// entries returns the lines of the sidebar, and the line that folds the group Upkeep. All lines are
// disabled while an alert is being raised, so that no stray key leaves it half done. The set-up
// guide has no sidebar: its Back button leads to a page that has one.
func (m Model) entries(warnings []section.Warning) (all []page.NavItem, fold page.NavItem) {
	if m.showsGuide() {
		return nil, page.NavItem{}
	}

	alerting := m.screens.ShowsEmergencyPages()
	canFold := m.hasState() && !m.awaitsUpgrade() // otherwise Upkeep is the only group
	lastGroup := ""
	for _, e := range m.offeredEntries() {
		if e.id == section.Attention {
			continue
		}

		line := page.NavItem{Folds: e.group == upkeepGroup && canFold, Item: screen.Item{
			ID:    string(e.id),
			Role:  screen.Tab,
			Label: phrase.T(e.label),
			Value: e.key,
			On:    e.id == m.tab && !alerting,
			Off:   alerting,
		}}
		line.Badge, line.Severity = m.badge(e.id, warnings)
		if line.Folds { // the folding line adds up the badges of the lines that it hides
			fold.Item = screen.Item{
				ID:    upkeepID,
				Role:  screen.Button,
				Label: phrase.T(upkeepGroup),
				On:    m.showsUpkeep,
				Off:   alerting,
			}
			fold.Badge += line.Badge
			fold.Severity = max(fold.Severity, line.Severity)
		} else if e.group != lastGroup { // the first line of a group carries its heading
			line.Group = phrase.T(e.group)
			lastGroup = e.group
		}
		all = append(all, line)
	}
	return all, fold
}

// badge returns how many things wait at an entry, and the severity of the worst. Notices do not
// count.
func (m Model) badge(id section.NavItem, warnings []section.Warning) (n int, worst page.Severity) {
	for _, w := range warnings {
		if w.NavItem == id && w.Severity != section.Notice {
			n++
			worst = max(worst, w.Severity.Weight())
		}
	}
	if count := tabOf(id).badge; count != nil {
		n = max(n, count(m, id)) // not a sum, since the section's own count includes its warnings
	}
	return n, worst
}
