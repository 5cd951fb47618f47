package listform

import (
	"maps"
	"slices"

	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The sidebar has several items, such as Services. Each shows some parts of the plan as tabs, and in
// each part one item is selected. This file moves that selection. p is always the edited plan.

// Position returns the part that is shown, and its selected item.
func (m *Model) Position() forms.Position { return m.at }

// NavItem returns the item of the sidebar that is shown.
func (m *Model) NavItem() section.NavItem { return forms.PartOf(m.at.Part).NavItem }

// ShowNavItem switches to an item of the sidebar, as the user left it.
func (m *Model) ShowNavItem(p *plan.Plan, item section.NavItem) Result {
	if at, isVisited := m.visited[item]; isVisited {
		return m.show(p, at)
	}
	return m.ShowPart(p, forms.PartsOf(item)[0])
}

// ShowPart shows a part with its first item selected.
func (m *Model) ShowPart(p *plan.Plan, part forms.Part) Result {
	return m.show(p, forms.StartOf(part, p))
}

// show goes to a position, and remembers the position that is left.
func (m *Model) show(p *plan.Plan, at forms.Position) Result {
	visited := make(map[section.NavItem]forms.Position)
	maps.Copy(visited, m.visited)
	visited[m.NavItem()] = m.at
	m.visited = visited

	m.at, _ = at.Clamped(p)
	m.isUnfolded = false
	m.langTab = 0
	m.ResetForm()
	return Result{IsNewView: true}
}

// GoTo shows the item or field at a path, such as "services[2].minutes".
func (m *Model) GoTo(p *plan.Plan, path string) Result {
	if forms.IsCalendarPath(path) {
		return ShowCalendar()
	}
	at, found := forms.Locate(p, path)
	if !found {
		return Result{}
	}

	result := m.show(p, at)
	fields := m.at.Fields(p)
	if k := forms.FieldAt(fields, p, path); k >= 0 {
		m.isUnfolded = fields[k].IsRare
		m.langTab = max(0, slices.Index(plan.Languages(p.Lang()), fields[k].Lang))
		result.Focus = fields[k].ID
	}
	return result
}

// ShowCalendar asks the window for the calendar, which another package draws.
func ShowCalendar() Result {
	return Result{Intent: section.Open{NavItem: section.Hours, Item: calendareditor.Item}}
}

// openNestedList shows a list within the selected item.
func (m *Model) openNestedList(path string) Result {
	m.at = m.at.With(m.at.Depth()+1, forms.ItemRef{List: path})
	m.ResetForm()
	return Result{IsNewView: true}
}

// closeNestedList returns to the form of the list's owner.
func (m *Model) closeNestedList() Result {
	depth := m.at.Depth()
	button := m.at.Trail[depth].List // the button that opened the list has its path for an ID
	m.at.Trail = m.at.Trail[:depth]
	m.ResetForm()
	return Result{IsNewView: true, Focus: button}
}

// SelectItem selects item i of a list in the table that is shown.
func (m *Model) SelectItem(l forms.List, i int) {
	m.at = m.at.With(m.at.Depth(), forms.ItemRef{List: l.Path, Index: i})
	m.ResetForm()
}

// SelectByKey selects the item with a key in the table that is shown, if there is one.
func (m *Model) SelectByKey(p *plan.Plan, key string) {
	depth := m.at.Depth()
	for _, l := range m.at.Lists(depth) {
		for i := range l.Size(p) {
			isSelected := m.at.Trail[depth] == forms.ItemRef{List: l.Path, Index: i}
			if l.Key != nil && l.Key(p, i) == key && !isSelected {
				m.SelectItem(l, i)
				return
			}
		}
	}
}

// ResetForm clears the state of the form. A text that did not parse stays, since the draft has it.
func (m *Model) ResetForm() { m.form = formState{id: m.form.id + 1} }

// clampSelection moves the selection to an item that exists.
func (m *Model) clampSelection(p *plan.Plan) {
	if at, hasMoved := m.at.Clamped(p); hasMoved {
		m.at = at
		m.ResetForm()
	}
}

// Restart adapts the page to a plan that has replaced the edited one, as after discarding the draft.
func (m *Model) Restart(p *plan.Plan) {
	m.ResetForm()
	m.clampSelection(p)
}

// Follow adapts the page to a colleague's changes, which have turned the plan before into p. Typing goes
// on in the same item, even if its index has changed. typingIn is the ID of that field, or "".
//
// If the selected item is gone and the page is shown, the focus moves to the table, so that further
// typing does not land in a neighbour.
func (m *Model) Follow(before, p *plan.Plan, typingIn string, isShown bool) (result Result) {
	// Only the text that is being typed stays. The other fields show what the plan has.
	text, isTyping := m.form.typed[typingIn]
	m.form.typed = nil
	if isTyping {
		if id, exists := forms.RemapID(before, p, typingIn); exists {
			m.form.typed = page.Fields{id: text}
		}
	}

	l, was := m.at.ListAt(0), m.at.Trail[0]
	if l.Key != nil && was.Index < l.Size(before) {
		i, exists := forms.IndexByKey(l, p)[l.Key(before, was.Index)]
		if exists && i != was.Index {
			m.at = m.at.With(0, forms.ItemRef{List: l.Path, Index: i})
		}
		if !exists && isShown {
			m.at = m.at.With(0, was)
			m.ResetForm()
			result.Focus = m.at.Part // the ID of the table
		}
	}

	m.clampSelection(p)
	return result
}
