package listform

import (
	"slices"

	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// This file has the actions of a table's buttons, which add, remove and move the items of a list. Each
// edits its own copy of the draft, in f, and returns it.

// addItem appends an item to a list, with defaults from the selected item, and opens its form.
func (m *Model) addItem(f Facts, l forms.List) Result {
	beside := -1 // no item of this list is selected
	if selected, i, exists := m.at.Selected(f.Draft.Plan()); exists && selected.Path == l.Path {
		beside = i
	}

	f.Draft.Edit(f.Office.Time(), func(p *plan.Plan) {
		l.Add(p, beside)
		if l.Begin != nil {
			l.Begin(p, l.Size(p)-1)
		}
	})

	p := f.Draft.Plan()
	added := l.Size(p) - 1
	m.SelectItem(l, added)
	m.form.newItem = l.Item(added)
	m.langTab = 0

	fields := l.Form(p, added)
	first := slices.IndexFunc(fields, func(field forms.Field) bool { return !field.IsInOtherLanguage(p.Lang()) })
	return Result{Draft: &f.Draft, Focus: fields[first].ID}
}

// removeItem removes an item, or says why it must stay. If before is not nil, it is applied first.
func (m *Model) removeItem(f Facts, l forms.List, i int, before draft.Change) Result {
	if why := l.RemovalBlocker(f.Draft.Plan(), f.Office.Activity, i); !why.Empty() {
		return Result{Notice: Warn(why)}
	}

	name := i18n.Localize(f.Lang, l.Row(f.Draft.Plan(), i, f.Lang).Text)
	f.Draft.ForgetInputs(l.Item(i))
	f.Draft.Rearrange(f.Office.Time(), func(p *plan.Plan) {
		if before != nil {
			before(p)
		}
		l.Remove(p, i)
	})

	m.SelectItem(l, max(0, i-1))
	m.clampSelection(f.Draft.Plan())
	return Result{Draft: &f.Draft, Notice: Inform(phrase.T("setup.line_removed", "Name", name))}
}

// moveItem swaps item i with its neighbour j, and keeps it selected.
func (m *Model) moveItem(f Facts, l forms.List, i, j int) Result {
	f.Draft.Rearrange(f.Office.Time(), func(p *plan.Plan) { l.Swap(p, i, j) })
	m.SelectItem(l, j)
	return Result{Draft: &f.Draft}
}
