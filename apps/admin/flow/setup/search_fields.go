package setup

import (
	"slices"
	"strings"
	"sync"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/newdepartment"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The window's search also finds the fields of the forms, by their labels. A label gets one hit in each part
// of the plan (a tab), however many items have that field. This file lists the candidates in order of
// preference, and then keeps the first with each label.

// pathItem begins the Item of a section.Open that names a path in the plan.
const pathItem = "#"

// FieldHit is a field that the window's search finds by its label.
type FieldHit struct {
	section.Open
	Label phrase.Text
	Part  phrase.Text
	ID    string // of the control that gets the focus
	Name  string // the field's ID without the path of its item, such as "minutes"
}

// FieldHits returns the fields that the window's search can find. A hit leads to the selected item, or else
// to the first item that has the field. The fields of an empty list lead to the button for that list.
func (m Model) FieldHits() (all []FieldHit) {
	if !m.draft.HasBase() {
		return nil
	}

	search := fieldSearch{plan: m.draft.Plan(), level: m.office.Level, selected: m.editor.Position().Trail[0]}
	search.scratch = sync.OnceValue(func() *plan.Plan { return new(edit.Clone(*m.draft.Plan())) })

	// The settings come first, so that the office's address comes before a building's.
	others := slices.DeleteFunc(slices.Clone(forms.Parts), func(part forms.Part) bool { return part.NavItem == section.Settings })
	for _, part := range append(forms.PartsOf(section.Settings), others...) {
		isKnown := make(map[string]bool)
		for _, c := range search.inPart(part) {
			if !isKnown[c.label] {
				isKnown[c.label] = true
				open := section.Open{NavItem: part.NavItem, Item: c.item}
				all = append(all, FieldHit{Open: open, Label: phrase.T(c.label), Part: part.Name(), ID: c.control, Name: c.name()})
			}
		}
	}
	return all
}

// candidate is one place where a field with a label is edited.
type candidate struct {
	field   string // the field's ID
	label   string // a key in the catalogue of texts
	item    string // the Item of the section.Open that shows it
	control string // the ID of the control that gets the focus
}

func (c candidate) name() string { return c.field[strings.LastIndex(c.field, ".")+1:] }

// fieldSearch is what the candidates are derived from.
type fieldSearch struct {
	plan     *plan.Plan
	level    int               // the office's feature level
	selected forms.ItemRef     // the selected item of the table
	scratch  func() *plan.Plan // returns a copy of plan, in which empty lists can be given an item
}

// inPart returns the candidates of a part. Empty lists come last, so that a label leads to a real field
// where there is one.
func (s fieldSearch) inPart(part forms.Part) (all []candidate) {
	if part.ID == forms.BrandPart {
		return s.inBrands()
	}

	var empty []emptyList
	for _, l := range part.Lists {
		found, emptyLists := s.inList(l, controls.AddID+l.Path)
		all = append(all, found...)
		empty = append(empty, emptyLists...)
	}
	if part.ID == forms.DepartmentsPart {
		for _, c := range newdepartment.Controls(s.plan.Lang()) {
			all = append(all, candidate{c.ID, c.Label, part.ID + "!" + controls.AddID + "departments", c.ID})
		}
	}
	for _, l := range empty {
		all = append(all, s.inEmptyList(l)...)
	}
	return all
}

// emptyList is a list without items, and the button that leads on to one.
type emptyList struct {
	list   forms.List
	button string
}

// inList returns the candidates of a list's items and of the lists in them, and the first empty list of
// each kind. button is the ID of l's Add button, or of the button that opens l if it is nested.
func (s fieldSearch) inList(l forms.List, button string) (all []candidate, empty []emptyList) {
	size := l.Size(s.plan)
	if size == 0 {
		return nil, []emptyList{{l, button}}
	}

	// The loop begins at the selected item, and wraps around.
	first := 0
	if s.selected.List == l.Path {
		first = s.selected.Index
	}
	isKnown := make(map[string]bool) // most items have the same labels, so repeats are skipped early
	for n := range size {
		i := (first + n) % size
		for _, f := range s.shownFields(l, s.plan, i) {
			if !isKnown[f.Label] {
				isKnown[f.Label] = true
				all = append(all, candidate{f.ID, f.Title().Key, pathItem + f.ID, f.ID})
			}
			if f.Kind == forms.ListField {
				found, emptyLists := s.inList(l.Inner(f.ID, i), f.ID)
				all = append(all, found...)
				empty = withNewKinds(empty, emptyLists)
			}
		}
	}
	return all, empty
}

// withNewKinds appends those of more whose kind is not among all yet.
func withNewKinds(all, more []emptyList) []emptyList {
	for _, one := range more {
		if !slices.ContainsFunc(all, func(known emptyList) bool { return known.list.Kind == one.list.Kind }) {
			all = append(all, one)
		}
	}
	return all
}

// shownFields returns the fields of item i that the office's feature level has, without translations.
func (s fieldSearch) shownFields(l forms.List, p *plan.Plan, i int) []forms.Field {
	return slices.DeleteFunc(l.Form(p, i), func(f forms.Field) bool { return !f.IsShownAt(s.level) || f.IsInOtherLanguage(p.Lang()) })
}

// inEmptyList returns the candidates of an empty list, which it learns by adding an item to the scratch plan.
func (s fieldSearch) inEmptyList(empty emptyList) (all []candidate) {
	l := empty.list
	if l.Kind == forms.DepartmentKind { // a new one has a form of its own
		return nil
	}

	l.Add(s.scratch(), -1) // -1: there is no selected item to take defaults from
	for _, f := range s.shownFields(l, s.scratch(), 0) {
		all = append(all, candidate{f.ID, f.Title().Key, pathItem + l.Path, empty.button})
	}
	return all
}

// inBrands returns the controls of the page with crests and colours.
func (s fieldSearch) inBrands() []candidate {
	code := forms.Brands.Item(0) + ".colour"
	all := []candidate{
		{planeditor.SwatchesID, "setup.field.colour", forms.BrandPart, planeditor.SwatchesID},
		{code, "brand.code", forms.BrandPart, code},
	}
	if len(s.plan.Units) > 0 {
		all = append(all, candidate{forms.BrandPart, "brand.whose", forms.BrandPart, forms.BrandPart})
	}
	return all
}
