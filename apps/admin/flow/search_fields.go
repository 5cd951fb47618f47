package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// fieldHit is a form field that the search finds by its label.
type fieldHit struct {
	entry        section.NavItem
	label, where string // in the window's language
	route        []Msg  // the input that opens the field's page and reveals the field
	id           string
}

// revealingControls lists the IDs of the controls, besides tabs and folds, that reveal further fields
// and do nothing else.
var revealingControls = map[section.NavItem][]string{
	section.Screens:   {"screen_settings", "lit", "source_kinds", "service"},
	section.Online:    {"way", "provider", "sms_site"},
	section.Computers: {"role"},
}

// fieldFinder learns a section's fields from its pages, so that no list of them has to be
// maintained. It visits the pages in copies of the model and drops the resulting intents, so
// nothing really happens.
type fieldFinder struct {
	lang  string
	entry entry
	known map[string]bool // the section's labels so far, and the names of its other hits
	taken map[Msg]bool    // the steps that were tried
	hits  []fieldHit
}

// fieldHits returns the fields of the pages that the user can open. The argument others holds the
// search's remaining hits, such as pages and people.
func (m Model) fieldHits(others []findable) (all []fieldHit) {
	if !m.hasState() {
		return nil
	}
	lang := m.prefs.Lang

	// The set-up lists the fields of its entries itself.
	described := append(setupTab().entries, section.Hours, section.People)
	for _, f := range m.setup.FieldHits() {
		e, _ := entryOf(f.NavItem)
		if m.offersSetup(f.NavItem) {
			all = append(all, fieldHit{
				entry: e.id,
				label: i18n.Localize(lang, f.Label),
				where: pagePath(lang, e, f.Part),
				route: []Msg{f.Open},
				id:    f.ID,
			})
		}
	}

	// The fields of the other entries are found by visiting their pages. The diary's week is too
	// slow for that, so allHiddenFields lists its fields.
	for _, e := range m.offeredEntries() {
		if !slices.Contains(described, e.id) && e.id != section.Appointments {
			finder := fieldFinder{lang: lang, entry: e, known: map[string]bool{}, taken: map[Msg]bool{}}
			pages := slices.DeleteFunc(slices.Clone(others), func(f findable) bool {
				isPage := f.Name.Key != "" // unlike a person or a computer, a page has its name from the catalogue
				return f.NavItem != e.id || !isPage
			})
			finder.search(m, pages)
			all = append(all, finder.hits...)
		}
	}
	return m.withHiddenFields(all, others)
}

// search visits the page that the user has left open, the entry's first page, and the pages that
// the hits in pages lead to.
func (f *fieldFinder) search(m Model, pages []findable) {
	for _, hit := range pages {
		f.known[hit.name] = true
	}

	open := section.Open{NavItem: f.entry.id}
	asLeft, shown := f.visit(m, nil, open, phrase.Text{})
	if len(shown.Breadcrumbs) > 0 {
		toFirstPage := page.Pressed{ID: shown.Breadcrumbs[0].ID}
		f.visit(asLeft, []Msg{open}, toFirstPage, phrase.Text{})
	}

	// Pages whose names share a catalogue key are alike, as the departments' queues are.
	// If one of them has no fields, the rest are skipped.
	hasNoFields := map[string]bool{}
	for _, hit := range pages {
		if hit.Item != "" && !hasNoFields[hit.Name.Key] {
			_, p := f.visit(m, nil, hit.Open, hit.Name)
			hasNoFields[hit.Name.Key] = !slices.ContainsFunc(p.Blocks(), page.Block.IsLabelledInput)
		}
	}
}

// visit applies one more step to m, records the fields of the resulting page, and recurses into the
// page's tabs, folds and revealing controls. route holds the earlier steps, and where names the
// inner page for the hits; if where is empty, an inner page's own title is used. It returns the
// model and the page after the step.
//
// The recursion ends because each step is taken only once. The one exception is a button that was
// already pressed elsewhere: it is pressed again on a page that has new fields, unless it is part
// of the route itself.
func (f *fieldFinder) visit(m Model, route []Msg, step Msg, where phrase.Text) (Model, page.Page) {
	m, _ = m.followRoute(step)
	route = append(slices.Clip(route), step)
	p, _ := tabOf(m.tab).page(m)
	if where.Empty() && len(p.Breadcrumbs) > 0 {
		where = p.Title
	}

	before := len(f.hits)
	for _, b := range p.Blocks() {
		if !b.IsLabelledInput() {
			continue
		}
		if label := i18n.Localize(f.lang, b.Text); !f.known[label] {
			f.known[label] = true
			f.hits = append(f.hits, fieldHit{
				entry: f.entry.id,
				label: label,
				where: pagePath(f.lang, f.entry, where),
				route: route,
				id:    b.ID,
			})
		}
	}
	hasNewFields := len(f.hits) > before

	// All of this page's steps are marked as taken before any is followed, so that the deeper visits know of them.
	var steps []Msg
	for _, next := range stepsToFields(p, revealingControls[f.entry.id]) {
		_, isPress := next.(page.Pressed)
		isWorthRepeating := hasNewFields && isPress && !slices.Contains(route, next)
		if !f.taken[next] || isWorthRepeating {
			f.taken[next] = true
			steps = append(steps, next)
		}
	}

	for _, next := range steps {
		f.visit(m, route, next, where)
	}
	return m, p
}

// stepsToFields returns the input that would show other fields of p: a press of each unselected tab
// and closed fold, and each possible choice in the controls whose IDs are in ways.
func stepsToFields(p page.Page, ways []string) (steps []Msg) {
	for _, it := range p.Items() {
		isTab := it.Role == screen.Tab && !it.On
		if !it.Off && (isTab || slices.Contains(ways, it.ID)) {
			steps = append(steps, page.Pressed{ID: it.ID})
		}
	}

	for _, b := range p.Blocks() {
		if b.Kind == page.Fold && !b.On {
			steps = append(steps, page.Pressed{ID: b.ID})
		}
		if !slices.Contains(ways, b.ID) {
			continue
		}
		for i := range b.Options {
			steps = append(steps, page.Chose{ID: b.ID, Option: i})
		}
		for _, row := range b.Rows {
			steps = append(steps, page.Picked{ID: b.ID, Row: row.ID})
		}
	}
	return steps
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
