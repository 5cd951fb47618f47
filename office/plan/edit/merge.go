package edit

import (
	"fmt"
	"reflect"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Merge combines two edited copies of the plan base: mine is the draft being edited, and theirs is
// the plan that a colleague has saved meanwhile. If both have changed a value, mine wins, and the
// value's path is listed in conflicts, as in ".Services[passport].Minutes". Calendar entries are
// the exception: if both have changed one, theirs wins. If mine was read from an office file, its
// calendar is taken whole, and the rules merge it when they adopt the plan.
func Merge(base, mine, theirs plan.Plan) (merged plan.Plan, conflicts []string) {
	m := merger{}
	out := m.merge("", reflect.ValueOf(base), reflect.ValueOf(mine), reflect.ValueOf(theirs))
	merged = out.Interface().(plan.Plan)

	mergeCalendar(&merged, &base, &mine, &theirs)
	merged.Revision = theirs.Revision
	return Clone(merged), m.conflicts
}

// merger walks three versions of a plan by reflection, and collects the paths of the conflicts.
type merger struct{ conflicts []string }

// merge merges one value. If only one side changed it, that side wins.
func (m *merger) merge(path string, base, mine, theirs reflect.Value) reflect.Value {
	switch {
	case path == ".Revision", path == ".Calendar", path == ".CalendarVersion": // Merge sets these afterwards
		return theirs
	case equal(mine, base):
		return theirs
	case equal(theirs, base), equal(mine, theirs):
		return mine
	case mine.Kind() == reflect.Struct && !atomicTypes[mine.Type()]:
		return m.mergeFields(path, base, mine, theirs)
	case mine.Kind() == reflect.Array:
		return m.mergeWeek(path, base, mine, theirs)
	case mine.Kind() == reflect.Slice && keyOf(mine.Type().Elem()) != nil:
		return m.mergeKeyed(path, base, mine, theirs)
	}

	m.conflicts = append(m.conflicts, path)
	return mine
}

// atomicTypes lists the struct types that are merged as a unit.
var atomicTypes = map[reflect.Type]bool{reflect.TypeFor[calendar.Span](): true, reflect.TypeFor[calendar.Date](): true}

func equal(a, b reflect.Value) bool { return reflect.DeepEqual(a.Interface(), b.Interface()) }

func (m *merger) mergeFields(path string, base, mine, theirs reflect.Value) reflect.Value {
	out := reflect.New(mine.Type()).Elem()
	for i := range mine.NumField() {
		name := path + "." + mine.Type().Field(i).Name
		out.Field(i).Set(m.merge(name, base.Field(i), mine.Field(i), theirs.Field(i)))
	}
	return out
}

// mergeWeek merges a week day by day. An empty week means "no hours of its own", and not seven closed days. So if either
// side or the result is empty, the whole week is a conflict.
func (m *merger) mergeWeek(path string, base, mine, theirs reflect.Value) reflect.Value {
	out := reflect.New(mine.Type()).Elem()
	for i := range mine.Len() {
		out.Index(i).Set(m.merge(fmt.Sprintf("%s[%d]", path, i), base.Index(i), mine.Index(i), theirs.Index(i)))
	}

	if mine.IsZero() || theirs.IsZero() || out.IsZero() {
		m.conflicts = append(m.conflicts, path)
		return mine
	}
	return out
}

// mergeKeyed merges slices of keyed elements. It uses the order of mine and appends the additions of
// theirs.
func (m *merger) mergeKeyed(path string, base, mine, theirs reflect.Value) reflect.Value {
	key := keyOf(mine.Type().Elem())
	out := reflect.MakeSlice(mine.Type(), 0, mine.Len())

	for i := range mine.Len() {
		own := mine.Index(i)
		was, inBase := find(base, key, key(own))
		other, inTheirs := find(theirs, key, key(own))
		at := fmt.Sprintf("%s[%s]", path, key(own))

		switch {
		case inBase && inTheirs:
			own = m.merge(at, was, own, other)
		case inBase && equal(own, was):
			continue // removed in theirs
		case inBase, inTheirs && !equal(own, other): // I changed what they removed, or we both added it differently
			m.conflicts = append(m.conflicts, at)
		}
		out = reflect.Append(out, own)
	}
	return m.appendAdded(out, path, base, mine, theirs)
}

// appendAdded appends the elements added in theirs. An element removed in mine stays removed; if theirs
// changed it, that is recorded as a conflict.
func (m *merger) appendAdded(out reflect.Value, path string, base, mine, theirs reflect.Value) reflect.Value {
	key := keyOf(mine.Type().Elem())
	for i := range theirs.Len() {
		other := theirs.Index(i)
		if _, found := find(mine, key, key(other)); found {
			continue
		}

		was, inBase := find(base, key, key(other))
		switch {
		case !inBase:
			out = reflect.Append(out, other)
		case !equal(was, other):
			m.conflicts = append(m.conflicts, fmt.Sprintf("%s[%s]", path, key(other)))
		}
	}
	return out
}

func find(list reflect.Value, key func(reflect.Value) string, wanted string) (reflect.Value, bool) {
	for i := range list.Len() {
		if key(list.Index(i)) == wanted {
			return list.Index(i), true
		}
	}
	return reflect.Value{}, false
}

// keyOf returns a function that identifies an element of type t in a list, or nil if such elements
// have no key.
func keyOf(t reflect.Type) func(reflect.Value) string {
	// Absences and exceptions have no identity besides their content.
	if t == reflect.TypeFor[plan.Absence]() || t == reflect.TypeFor[plan.Exception]() {
		return func(v reflect.Value) string { return fmt.Sprint(v.Interface()) }
	}

	// Tiles have no key, since a group's Service is empty.
	if t.Kind() != reflect.Struct || t == reflect.TypeFor[plan.MenuItem]() {
		return nil
	}

	// The key is the first of these fields that the type has.
	for _, name := range []string{"ID", "Letters", "Date", "Service", "Department", "Written"} {
		if _, ok := t.FieldByName(name); ok {
			return func(v reflect.Value) string { return fmt.Sprint(v.FieldByName(name).Interface()) }
		}
	}
	return nil
}
