package flow

import (
	"okienko/apps/admin/flow/screens"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// This file connects the section Screens to the window. That section also shows what the computers
// report about the screens, and lends its sidebar entry to the content section for a screen's
// playlist.

func screensTab() tab {
	return tab{
		entries: []section.NavItem{section.Screens},
		update:  Model.updateScreensTab,
		page:    Model.screensTabPage,
		hits:    func(m Model) []section.Hit { return m.forScreens().Hits(m.env()) },
		warnings: warningSource{
			entry:    section.Screens,
			priority: 50,
			list:     func(m Model, _ section.Env) []section.Warning { return m.screenWarnings() },
		},
		blocksRestart: true,
	}
}

// forScreens returns the screens section together with what it needs to know about the computers.
func (m Model) forScreens() screens.Model {
	known := m.computers // a copy, so that taking its address does not move the whole model to the heap
	return m.screens.WithInputs(screens.Inputs{Computers: &known, HasComputers: m.needsComputers()})
}

func (m Model) updateScreens(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.screens, intents = screens.Update(m.forScreens(), msg, m.env())
	return m, intents
}

func (m Model) screensPage() (page.Page, bool) {
	return m.forScreens().Page(m.env()), m.screens.AtHome()
}

// updateScreensTab routes a message under the entry Screens. A screen's playlist is shown there but
// belongs to the content section, which gets the user's input while the playlist is open. A link to
// another page closes the playlist.
func (m Model) updateScreensTab(msg Msg) (Model, []Intent) {
	if !m.content.ShowsUnderScreens() {
		return m.updateScreens(msg)
	}
	if isUserInput(msg) {
		return m.updateContent(msg)
	}

	o, opens := msg.(section.Open)
	if !opens {
		return m.updateScreens(msg)
	}

	// The playlist is open, and the entry Screens is being opened. If the link names an item, the
	// content section is sent to its own entry, which closes the playlist. Otherwise it gets a nil
	// message, which only brings the playlist up to date.
	var forContent Msg
	if o.Item != "" {
		forContent = section.Open{NavItem: section.Content}
	}
	m, intents := m.updateContent(forContent)
	m, more := m.updateScreens(o)
	return m, append(intents, more...)
}

// screensTabPage returns a screen's playlist if one is open, and otherwise the section's own page.
func (m Model) screensTabPage() (page.Page, bool) {
	if !m.content.ShowsUnderScreens() || m.screens.ShowsEmergencyPages() {
		return m.screensPage()
	}

	p, _ := m.contentPage()
	p.Breadcrumbs[0].Label = phrase.T("frame.screens")
	return p, false
}

// screenWarnings returns the warnings about weather alerts, and the warnings about data sources if
// the user has the page Screens.
func (m Model) screenWarnings() []section.Warning {
	all := m.screens.SourceAlertWarnings(m.env())
	if m.offers(section.Screens) {
		all = append(all, m.screens.SourceWarnings(m.env())...)
	}
	return all
}
