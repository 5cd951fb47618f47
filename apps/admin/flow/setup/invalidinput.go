package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// leave clears the editing state of a form. Invalid text stays in its field until it is corrected.
func (m Model) leave() Model {
	m.typed, m.copies, m.fresh, m.passed = m.invalidInputs(), 0, "", nil
	return m
}

// invalidInputs returns the field texts that did not parse and so are not in the draft.
func (m Model) invalidInputs() (odd []typing) {
	for _, t := range m.typed {
		if t.fault != "" {
			odd = append(odd, t)
		}
	}
	return odd
}

// unreadIn returns the items with invalid text in their own or nested fields.
func (m Model) unreadIn(all []list) map[spot]bool {
	things := make(map[spot]bool)
	for _, t := range m.invalidInputs() {
		if trail := trailTo(all, &m.draft, t.id); trail != nil {
			things[trail[0]] = true
		}
	}
	return things
}

// unreadRows returns rows that link to the fields with invalid text.
func (m Model) unreadRows() (rows []page.Row) {
	for _, t := range m.invalidInputs() {
		for _, p := range parts() {
			trail := trailTo(p.lists, &m.draft, t.id)
			if trail == nil {
				continue
			}
			top, _ := listNamed(p.lists, trail[0].list)
			c := comparison{lang: m.lang}
			rows = append(rows, page.Row{
				ID: t.id, Glyph: "warning", Text: c.named(top, &m.draft, trail[0].i), Detail: phrase.T(t.fault), End: phrase.Words(t.text), Warn: true,
			})
		}
	}
	return rows
}

// trailTo returns the trail to the form that contains a field, or nil.
func trailTo(all []list, p *plan.Plan, id string) []spot {
	for _, l := range all {
		for i := range l.size(p) {
			for _, f := range l.form(p, i) {
				if f.id == id {
					return []spot{{l.path, i}}
				}
				if f.kind != opens || !strings.HasPrefix(id, f.id+"[") {
					continue
				}
				inner, _ := l.inner(f.name(l, i), i)
				if rest := trailTo([]list{inner}, p, id); rest != nil {
					return append([]spot{{l.path, i}}, rest...)
				}
			}
		}
	}
	return nil
}

// moveTyped remaps the typed texts after the draft has changed from was, because field IDs contain
// list indexes. Texts of removed items are dropped.
func (m Model) moveTyped(was *plan.Plan) Model {
	var typed []typing
	for _, t := range m.typed {
		for _, p := range parts() {
			for _, l := range p.lists {
				if id, there := remapFieldID(l, l, was, &m.draft, t.id); there {
					t.id = id
					typed = append(typed, t)
				}
			}
		}
	}
	m.typed = typed
	return m
}

// remapFieldID translates a field ID from one plan to another, and reports whether the field still
// exists.
func remapFieldID(a, b list, was, is *plan.Plan, id string) (string, bool) {
	for i := range a.size(was) {
		j, there := i, i < b.size(is)
		if a.key != nil && !(there && b.key(is, j) == a.key(was, i)) {
			j, there = places(b, is)[a.key(was, i)]
		}
		if !there {
			continue
		}
		for _, f := range a.form(was, i) {
			name := f.name(a, i)
			if f.id == id {
				now := slices.IndexFunc(b.form(is, j), func(g field) bool { return g.name(b, j) == name })
				if now < 0 {
					return "", false
				}
				return b.form(is, j)[now].id, true
			}
			if f.kind == opens && strings.HasPrefix(id, f.id+"[") {
				innerA, _ := a.inner(name, i)
				innerB, _ := b.inner(name, j)
				return remapFieldID(innerA, innerB, was, is, id)
			}
		}
	}
	return "", false
}

// name returns a field's ID relative to its item.
func (o field) name(l list, i int) string { return strings.TrimPrefix(o.id, l.item(i)+".") }
