package forms

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// An item may contain a nested list, so the way to a form is a trail with one item at each level. For
// example, the trail to a person's first role is people[2], then people[2].grants[0]. This file
// follows a trail to its form, and finds the trail for a path such as "people[2].grants[0].role".

// Position is a part of the plan, and the item that is selected in it.
type Position struct {
	Part  string    // the part's ID
	Trail []ItemRef // the selected item at each level of nesting; never empty
}

// ItemRef locates an item by list path and index.
type ItemRef struct {
	List  string
	Index int
}

// StartOf returns the position at which a part of p opens.
func StartOf(part Part, p *plan.Plan) Position {
	return Position{part.ID, []ItemRef{firstItem(part.Lists, p)}}
}

// firstItem returns the position of the first item in any list that is not fixed, or the start of the first
// list if there is no such item.
func firstItem(all []List, p *plan.Plan) ItemRef {
	if i := slices.IndexFunc(all, func(l List) bool { return l.Size(p) > 0 && !l.IsFixed }); i >= 0 {
		return ItemRef{List: all[i].Path}
	}
	return ItemRef{List: all[0].Path}
}

// Depth returns the level of the innermost item. It is 0 unless a nested list is open.
func (at Position) Depth() int { return len(at.Trail) - 1 }

// Lists returns the lists at a level of the trail: all of the part's lists at level 0, and below that
// the open list of the item above.
func (at Position) Lists(level int) []List {
	if level == 0 {
		return PartOf(at.Part).Lists
	}
	outer := at.ListAt(level - 1)
	return []List{outer.Inner(at.Trail[level].List, at.Trail[level-1].Index)}
}

// ListAt returns the list of the selected item at a level.
func (at Position) ListAt(level int) List {
	all := at.Lists(level)
	return all[slices.IndexFunc(all, func(l List) bool { return l.Path == at.Trail[level].List })]
}

// Selected returns the list and index of the innermost item. exists is false if p has no such item,
// as when the list is empty.
func (at Position) Selected(p *plan.Plan) (l List, i int, exists bool) {
	l = at.ListAt(at.Depth())
	i = at.Trail[at.Depth()].Index
	return l, i, i < l.Size(p)
}

// Fields returns the form of the innermost item, or nil if p has no such item.
func (at Position) Fields(p *plan.Plan) []Field {
	if l, i, exists := at.Selected(p); exists {
		return l.Form(p, i)
	}
	return nil
}

// With returns the position with another item selected at a level, and no list open within that item.
func (at Position) With(level int, item ItemRef) Position {
	at.Trail = append(slices.Clip(at.Trail[:level]), item)
	return at
}

// Clamped returns the nearest position whose item exists in p, and reports whether it had to move.
func (at Position) Clamped(p *plan.Plan) (_ Position, hasMoved bool) {
	for level, item := range at.Trail {
		size := at.ListAt(level).Size(p)
		if size == 0 {
			return at.With(level, firstItem(at.Lists(level), p)), true
		}
		if item.Index >= size {
			return at.With(level, ItemRef{item.List, size - 1}), true
		}
	}
	return at, false
}

// Locate returns the position at which the field, item or list at a path of p is edited, or false if
// no form has it.
func Locate(p *plan.Plan, path string) (Position, bool) {
	for _, part := range Parts {
		for _, l := range part.Lists {
			if trail := l.TrailTo(p, path); trail != nil {
				return Position{part.ID, trail}, true
			}
		}
		for _, l := range part.Lists {
			if IsWithin(path, l.Path) {
				return Position{part.ID, []ItemRef{{l.Path, IndexIn(path, l.Path)}}}, true
			}
		}
	}
	return Position{}, false
}

// TrailTo returns the items to select, from l inwards, to reach the field with an ID or path. It
// returns nil if no form of the list has the field.
func (l List) TrailTo(p *plan.Plan, id string) []ItemRef {
	for i, end := l.candidates(p, id); i < end; i++ {
		if id == l.Item(i) { // the item itself, so its form need not be built
			continue
		}

		for _, f := range l.Form(p, i) {
			if !f.Covers(id) {
				continue
			}
			trail := []ItemRef{{l.Path, i}}
			if f.Kind == ListField {
				trail = append(trail, l.Inner(f.ID, i).TrailTo(p, id)...)
			}
			return trail
		}
	}
	return nil
}

// candidates returns the indexes from..to-1 of the items whose forms may have the field with an ID,
// so that the other forms need not be built.
func (l List) candidates(p *plan.Plan, id string) (from, to int) {
	switch {
	case l.IsFixed: // its fields' IDs need not have an index, as in "rules.order"
		return 0, l.Size(p)
	case !IsWithin(id, l.Path):
		return 0, 0
	}
	from = IndexIn(id, l.Path)
	return from, min(from+1, l.Size(p))
}

// FieldOf returns the field that edits a path of p, or false if there is none.
func FieldOf(p *plan.Plan, path string) (Field, bool) {
	at, found := Locate(p, path)
	if !found {
		return Field{}, false
	}

	fields := at.Fields(p)
	if k := FieldAt(fields, p, path); k >= 0 {
		return fields[k], true
	}
	return Field{}, false
}

// NameAt returns the name of the item at a path of p, or of its tab if the path names no single item.
func NameAt(p *plan.Plan, path, lang string) phrase.Text {
	if IsCalendarPath(path) {
		return phrase.T("frame.hours")
	}
	at, found := Locate(p, path)
	if !found {
		return phrase.T("setup.part.office")
	}

	l, i := at.ListAt(0), at.Trail[0].Index
	if path != l.Path && i < l.Size(p) {
		return l.FullName(p, i, lang)
	}
	return PartOf(at.Part).Name()
}
