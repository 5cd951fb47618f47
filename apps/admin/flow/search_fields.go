package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
)

// The window's search also finds the fields of forms, by their labels. This file gathers them from
// three sources: the set-up's own list, a visit to the other sections' pages (search_fieldfinder.go),
// and a table of fields that no visit can find (search_hiddenfields.go).

// fieldHit is a form field that the search finds by its label.
type fieldHit struct {
	entry        section.NavItem
	label, where string // in the window's language
	route        []Msg  // the input that opens the field's page and reveals the field
	id           string // of the control that gets the focus
	name         string // identifies the field in any language: its ID, without the path of its item
}

// fieldHits returns the fields of the pages that the user can open. The argument others holds the
// search's remaining hits, such as pages and people.
func (m Model) fieldHits(others []findable) []fieldHit {
	if !m.hasState() {
		return nil
	}

	// The set-up lists its fields itself. The diary's week is too slow to visit, so allHiddenFields
	// lists its fields.
	listed := append(setupTab().entries, section.Hours, section.People, section.Appointments)
	all := m.setupFieldHits()
	for _, e := range m.offeredEntries() {
		if !slices.Contains(listed, e.id) {
			all = append(all, m.visitedFieldHits(e, others)...)
		}
	}
	return m.withHiddenFields(all, others)
}

// setupFieldHits returns the fields of the set-up's pages that the user can open.
func (m Model) setupFieldHits() (all []fieldHit) {
	for _, f := range m.setup.FieldHits() {
		if e, _ := entryOf(f.NavItem); m.offersSetup(f.NavItem) {
			all = append(all, fieldHit{
				entry: e.id,
				label: i18n.Localize(m.prefs.Lang, f.Label),
				where: pagePath(m.prefs.Lang, e, f.Part),
				route: []Msg{f.Open},
				id:    f.ID,
				name:  f.Name,
			})
		}
	}
	return all
}

// followRoute applies the steps of a route as if the user had taken them. A step is a section.Open or
// user input.
func (m Model) followRoute(route ...Msg) (_ Model, all []Intent) {
	for _, step := range route {
		var more []Intent
		if o, opens := step.(section.Open); opens {
			m, more = m.open(o)
		} else {
			m, more = m.handleInput(step)
		}
		all = append(all, more...)
	}
	return m, all
}

// pagePath returns the path of a page, such as "Hours › Holidays". It returns only the entry's
// name if the inner page has the same name or none.
func pagePath(lang string, e entry, inner phrase.Text) string {
	name := i18n.Localize(lang, phrase.T(e.label))
	if rest := i18n.Localize(lang, inner); rest != "" && rest != name {
		return name + " › " + rest
	}
	return name
}
