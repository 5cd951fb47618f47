package screens

import (
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/sourceform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// Hits returns the search results of this section: its pages, screens and sources.
func (m Model) Hits(w section.Env) (all []section.Hit) {
	m.env = w
	add := func(p pageID, id string, name phrase.Text, keywords string) {
		open := section.Open{NavItem: section.Screens, Item: string(p) + ":" + id}
		all = append(all, section.Hit{Open: open, Name: name, Keywords: keywords, IsThing: id != ""})
	}

	for _, p := range []pageID{atSources, atPlays, atAlerts} {
		if m.hasPage(p) {
			add(p, "", title(p), "")
		}
	}
	if len(m.unitsForSources()) > 0 {
		add(atAddSource, "", title(atAddSource), "")
	}

	for _, v := range m.state.Screens {
		if !m.inputs.HasComputers { // otherwise the search finds the screen among the computers
			keywords := m.unitName(v.Settings.Unit).Literal + " " + strings.Join(v.Settings.Tags, " ")
			add(atHome, string(v.ID), m.screenName(v.ID), keywords)
		}
	}
	for _, v := range m.state.Sources {
		add(atSources, string(v.ID), phrase.Literal(v.Name), m.localize(sourceform.FormatName(v.Format)))
	}
	return all
}

// onOpen opens an item that is written "page:id", such as "sources:weather". It only warns if that
// would discard unsaved changes.
func (m *Model) onOpen(item string) {
	name, id, found := strings.Cut(item, ":")
	if !found {
		return
	}

	m.confirming = ""
	if m.hasUnsavedForm() {
		m.nav.Warn(phrase.T("screens.line_finish_first"))
		return
	}

	m.nav.GoHome()
	switch pageID(name) {
	case atHome:
		m.chooseScreen(signage.ScreenID(id))
	case atSettings: // the list of computers leads here
		v, known := m.state.Screen(signage.ScreenID(id))
		if !known {
			m.nav.Warn(phrase.T("screens.line_not_reported"))
			return
		}
		m.chooseScreen(v.ID)
		if m.refusalText(signage.SetScreen{Screen: v.ID, Settings: v.Settings}).Empty() {
			m.openSettings(v)
		}
	case atAddSource:
		m.addSource()
	case atPlays:
		m.open(atPlays)
		if id != "" {
			m.reportOn(signage.ItemID(id))
		}
	case atSources, atAlerts:
		m.open(pageID(name))
		m.source = signage.SourceID(id) // of these two, only a source's hit has an id
		m.isPicked = id != ""
	}
}

func (m *Model) hasUnsavedForm() bool {
	switch m.nav.Current() {
	case atSettings:
		return m.hasChangedSettings()
	case atSourceForm:
		return m.sourceForm.HasChanges()
	}
	return false
}

// leaveForm goes back. If the form has unsaved changes, that takes a second press.
func (m *Model) leaveForm() {
	if m.hasUnsavedForm() {
		m.onSecondPress(builder.BackID, phrase.T("screens.line_unsaved"), m.back)
	} else {
		m.back()
	}
}
