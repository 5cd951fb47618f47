package setup

import (
	"slices"
	"strings"

	"okienko/office/plan"
)

// A text that does not parse, such as "abc" for a number of minutes, cannot go into the draft. It
// stays in Model.typed under its field's ID until it is corrected, even while other items are
// shown. Field IDs contain list indexes, so they must be updated whenever items move or are
// removed.

// resetForm clears the editing state of a form. Invalid text stays in its field until it is corrected.
func (m *Model) resetForm() {
	m.typed = m.invalidInputs()
	m.dayCopies = 0
	m.newItem = ""
	m.visitedFields = nil
	m.untickedOffers = nil
}

// rememberTyped stores a field's text as it was typed, with the field's error if it did not parse.
func (m *Model) rememberTyped(f field, text string, isValid bool) {
	typed := fieldText{id: f.id, text: text}
	if !isValid {
		typed.errorKey = f.parseErrorKey
	}
	m.forgetTyped(func(t fieldText) bool { return t.id == f.id })
	m.typed = append(m.typed, typed)
}

// forgetTyped drops the typed texts that match.
func (m *Model) forgetTyped(matches func(fieldText) bool) {
	m.typed = slices.DeleteFunc(slices.Clone(m.typed), matches)
}

// invalidInputs returns the field texts that did not parse and so are not in the draft.
func (m Model) invalidInputs() (invalid []fieldText) {
	for _, t := range m.typed {
		if t.errorKey != "" {
			invalid = append(invalid, t)
		}
	}
	return invalid
}

// trailTo returns the items to select, from the outermost list inwards, to reach the field with
// this ID or path. For "people[2].weights[0].percent" they are item 2 of "people", and then item 0
// of "people[2].weights". It returns nil if none of the lists has the field.
func trailTo(all []list, p *plan.Plan, id string) []itemRef {
	for _, l := range all {
		for i, end := l.candidates(p, id); i < end; i++ {
			if id == l.item(i) { // the item itself, so its form need not be built
				continue
			}
			for _, f := range l.form(p, i) {
				if !f.covers(id) {
					continue
				}
				if f.kind != listField {
					return []itemRef{{l.path, i}}
				}

				// A listField opens a nested list, so the lookup cannot fail.
				inner, _ := l.nested(f.relativeID(l, i), i)
				return append([]itemRef{{l.path, i}}, trailTo([]list{inner}, p, id)...)
			}
		}
	}
	return nil
}

// candidates returns the indexes from..to-1 of the items whose forms may have the field with an ID,
// so that the other forms need not be built.
func (l list) candidates(p *plan.Plan, id string) (from, to int) {
	switch {
	case l.isFixed: // its fields' IDs need not have an index, as in "rules.order"
		return 0, l.size(p)
	case !isWithin(id, l.path):
		return 0, 0
	}
	from = indexIn(id, l.path)
	return from, min(from+1, l.size(p))
}

// remapTyped updates the field IDs of the typed texts after the draft has changed. before is the
// draft before the change. Texts of removed items are dropped.
func (m *Model) remapTyped(before *plan.Plan) {
	var typed []fieldText
	for _, t := range m.typed {
		// Every list is tried. Only the list that has the field finds it, and a text that no list
		// finds is dropped.
		for _, p := range parts() {
			for _, l := range p.lists {
				if id, exists := remapFieldID(l, l, before, &m.draft, t.id); exists {
					t.id = id
					typed = append(typed, t)
				}
			}
		}
	}
	m.typed = typed
}

// remapFieldID translates a field ID from one plan to another, and reports whether the field still
// exists. Once the first service is removed, "services[3].minutes" becomes "services[2].minutes".
//
// oldList and newList describe the same list in the two plans. At the top level they are equal. For
// a nested list they can differ, because its path contains the index of the item that owns it.
func remapFieldID(oldList, newList list, oldPlan, newPlan *plan.Plan, id string) (string, bool) {
	for i, end := oldList.candidates(oldPlan, id); i < end; i++ {
		// Item i of the old list is item j of the new. It is found by its key, or keeps its index in a list without keys.
		j := i
		exists := i < newList.size(newPlan)
		if oldList.key != nil {
			key := oldList.key(oldPlan, i)
			isInPlace := exists && newList.key(newPlan, j) == key
			if !isInPlace {
				j, exists = indexByKey(newList, newPlan)[key]
			}
		}
		if !exists {
			continue
		}

		for _, f := range oldList.form(oldPlan, i) {
			name := f.relativeID(oldList, i)
			if f.id == id {
				k := slices.IndexFunc(newList.form(newPlan, j), func(g field) bool { return g.relativeID(newList, j) == name })
				if k < 0 {
					return "", false
				}
				return newList.form(newPlan, j)[k].id, true
			}
			if f.kind == listField && strings.HasPrefix(id, f.id+"[") {
				oldInner, _ := oldList.nested(name, i)
				newInner, _ := newList.nested(name, j)
				return remapFieldID(oldInner, newInner, oldPlan, newPlan, id)
			}
		}
	}
	return "", false
}

// relativeID returns a field's ID relative to its item.
func (f field) relativeID(l list, i int) string { return strings.TrimPrefix(f.id, l.item(i)+".") }
