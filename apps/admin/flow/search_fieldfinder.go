package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The window's search finds a form's field by its label. For most sections there is no list of
// those fields. Instead, the search walks through their pages as a user would, and remembers the
// way to each field. A step of that way is a section.Open or user input, and a route is a list of
// steps.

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
	taken map[Msg]bool // the steps that were tried
	hits  []fieldHit

	// known has the words of the section's rows in the search so far, so that no two rows read the same.
	known map[string]bool
}

// visitedFieldHits returns the fields that a visit to an entry's pages finds. The hits in others
// tell it of the entry's inner pages.
func (m Model) visitedFieldHits(e entry, others []findable) []fieldHit {
	var pages []findable
	for _, hit := range others {
		if hit.NavItem == e.id && !hit.IsThing {
			pages = append(pages, hit)
		}
	}

	finder := fieldFinder{lang: m.prefs.Lang, entry: e, known: map[string]bool{}, taken: map[Msg]bool{}}
	finder.search(m, pages)
	return finder.hits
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

	// If one page of a family has no fields, the rest of that family are skipped.
	hasNoFields := map[string]bool{} // by family
	for _, hit := range pages {
		if hit.Item == "" || hasNoFields[hit.Family] {
			continue
		}
		_, p := f.visit(m, nil, hit.Open, hit.Name)
		if hit.Family != "" {
			hasNoFields[hit.Family] = !slices.ContainsFunc(p.Blocks(), page.Block.IsLabelledInput)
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

	hasNewFields := f.record(p, route, where) > 0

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

// record adds a hit for each field of p whose label is new, and returns how many it has added.
func (f *fieldFinder) record(p page.Page, route []Msg, where phrase.Text) (added int) {
	for _, b := range p.Blocks() {
		if !b.IsLabelledInput() {
			continue
		}
		if label := i18n.Localize(f.lang, b.Text); !f.known[label] {
			f.known[label] = true
			f.hits = append(f.hits, fieldHit{entry: f.entry.id, label: label, where: pagePath(f.lang, f.entry, where), route: route, id: b.ID, name: b.ID})
			added++
		}
	}
	return added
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
