package screens

import (
	"maps"
	"slices"

	"okienko/apps/admin/flow/builder"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// place identifies a page. A button that opens one is named after it.
type place string

// The pages of the section.
const (
	home       place = "screens"
	setting    place = "screen_settings"
	pastAlerts place = "alerts"
	sources    place = "sources"
	adding     place = "source_add"
	editing    place = "source_form"
	plays      place = "plays"
)

// The pages for an emergency.
const (
	choosing   place = "alert_choose"
	locating   place = "alert_building"
	wording    place = "alert_words"
	preparing  place = "alert_prepare"
	confirming place = "alert_confirm"
	proving    place = "alert_proof"
)

func title(p place) phrase.Text { return phrase.T("screens.page." + string(p)) }

// nextID is the button that Enter presses.
const nextID = "next"

// Keys for a page's actions, as in the other sections.
const (
	firstKey  = "F2"
	secondKey = "F7"
	thirdKey  = "F11"
)

// sheet is a page under construction, with what each of its controls does to the model.
type sheet struct {
	*Model
	*builder.Builder
	Page page.Page
}

func (m *Model) sheet() *sheet {
	at := m.shown().At()
	s := &sheet{Model: m}
	s.Builder = builder.New(&s.Page)
	map[place]func(){
		home: s.homePage, setting: s.settingsPage, pastAlerts: s.alertsPage, sources: s.sourcesPage, adding: s.addPage, editing: s.originPage,
		plays: s.playsPage, choosing: s.choosePage, locating: s.buildingPage, wording: s.wordsPage, preparing: s.preparePage, confirming: s.confirmPage, proving: s.proofPage,
	}[at]()
	if _, has := s.Page.Item(builder.BackID); !has && at != home {
		s.Escape(s.back)
	}
	if s.Page = m.shown().Dress(s.Page, title); at == proving {
		s.Page.Path = nil // it returns to the section below
	} else if at == confirming {
		s.Page.Line = page.Line{} // it has the notice beside its button
	}
	return s
}

// allowed returns a button that is disabled if there is a reason against it.
func (s *sheet) allowed(against phrase.Text, id, label string, do func()) screen.Item {
	b := s.Button(id, phrase.T(label), do)
	b.Off = !against.Empty()
	return b
}

// firstKeys gives firstKey to the page's action, or to the row's once the user has picked one.
func (m *Model) firstKeys() (ofPage, ofRow string) {
	if m.picked {
		return "", firstKey
	}
	return firstKey, ""
}

// selected returns the index of a table's selected thing, or else of the first.
func selected[T any](all []T, is func(T) bool) int { return max(0, slices.IndexFunc(all, is)) }

// stateCell sorts trouble first.
func stateCell(t phrase.Text, bad bool) page.Cell {
	if bad {
		return page.Cell{Text: t, Tone: page.Bad, Order: -1}
	}
	return page.Cell{Text: t}
}

// faults holds what is wrong with a form, by field.
type faults map[string]phrase.Text

// form is the text of some fields.
type form struct {
	typed  page.Fields
	faults faults
}

func (f *form) write(id, text string) {
	f.typed, f.faults = f.typed.With(page.Typed{ID: id, Text: text}), maps.Clone(f.faults)
	delete(f.faults, id)
}

func (s *sheet) field(f *form, id, label string) *page.Block {
	b := s.Field(id, phrase.T(label), f.typed[id], func(text string) { f.write(id, text) })
	b.Fault = f.faults[id]
	return b
}

func (s *sheet) unitChoice(unit *plan.UnitID, among []plan.UnitID) {
	if len(among) > 1 {
		s.Select("unit", "screens.field_unit", builder.Among(*unit, builder.Into(unit), s.unitName, among...))
	}
}
