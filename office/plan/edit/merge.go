package edit

import (
	"fmt"
	"reflect"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Merge performs a three-way merge of mine and theirs, whose common ancestor is began. In a
// conflict mine wins, and the path is listed in both.
func Merge(began, mine, theirs plan.Plan) (merged plan.Plan, both []string) {
	m := merger{}
	out := m.merge("", reflect.ValueOf(began), reflect.ValueOf(mine), reflect.ValueOf(theirs))
	merged = Clone(out.Interface().(plan.Plan))
	merged.Revision = theirs.Revision
	return merged, m.both
}

type merger struct{ both []string }

// merge merges one value. If only one side changed it, that side wins.
func (m *merger) merge(path string, began, mine, theirs reflect.Value) reflect.Value {
	switch {
	case equal(mine, began), path == ".Revision":
		return theirs
	case equal(theirs, began), equal(mine, theirs):
		return mine
	case mine.Kind() == reflect.Struct && !whole[mine.Type()]:
		return m.fields(path, began, mine, theirs)
	case mine.Kind() == reflect.Array:
		return m.days(path, began, mine, theirs)
	case mine.Kind() == reflect.Slice && keyOf(mine.Type().Elem()) != nil:
		return m.mergeKeyed(path, began, mine, theirs)
	}
	m.both = append(m.both, path)
	return mine
}

// whole lists the struct types that are merged as a unit.
var whole = map[reflect.Type]bool{reflect.TypeFor[calendar.Span](): true, reflect.TypeFor[calendar.Date](): true}

func equal(a, b reflect.Value) bool { return reflect.DeepEqual(a.Interface(), b.Interface()) }

func (m *merger) fields(path string, began, mine, theirs reflect.Value) reflect.Value {
	out := reflect.New(mine.Type()).Elem()
	for i := range mine.NumField() {
		name := path + "." + mine.Type().Field(i).Name
		out.Field(i).Set(m.merge(name, began.Field(i), mine.Field(i), theirs.Field(i)))
	}
	return out
}

// days merges a week day by day. A week that one side has emptied is no longer an own one, and is merged as a unit.
func (m *merger) days(path string, began, mine, theirs reflect.Value) reflect.Value {
	out := reflect.New(mine.Type()).Elem()
	for i := range mine.Len() {
		out.Index(i).Set(m.merge(fmt.Sprintf("%s[%d]", path, i), began.Index(i), mine.Index(i), theirs.Index(i)))
	}
	if mine.IsZero() || theirs.IsZero() || out.IsZero() {
		m.both = append(m.both, path)
		return mine
	}
	return out
}

// mergeKeyed merges slices of keyed elements. It uses the order of mine and appends the additions of
// theirs.
func (m *merger) mergeKeyed(path string, began, mine, theirs reflect.Value) reflect.Value {
	key := keyOf(mine.Type().Elem())
	out := reflect.MakeSlice(mine.Type(), 0, mine.Len())
	for i := range mine.Len() {
		own := mine.Index(i)
		was, knew := find(began, key, key(own))
		now, there := find(theirs, key, key(own))
		at := fmt.Sprintf("%s[%s]", path, key(own))
		switch {
		case knew && there:
			own = m.merge(at, was, own, now)
		case knew && equal(own, was):
			continue // removed in theirs
		case knew, there && !equal(own, now):
			m.both = append(m.both, at)
		}
		out = reflect.Append(out, own)
	}
	return m.added(out, path, began, mine, theirs)
}

// added appends the elements added in theirs. An element removed in mine stays removed; if theirs
// changed it, that is recorded as a conflict.
func (m *merger) added(out reflect.Value, path string, began, mine, theirs reflect.Value) reflect.Value {
	key := keyOf(mine.Type().Elem())
	for i := range theirs.Len() {
		other := theirs.Index(i)
		if _, there := find(mine, key, key(other)); there {
			continue
		}
		was, knew := find(began, key, key(other))
		switch {
		case !knew:
			out = reflect.Append(out, other)
		case !equal(was, other):
			m.both = append(m.both, fmt.Sprintf("%s[%s]", path, key(other)))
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

// keyOf returns the key function for elements of type t, or nil if they have no key.
func keyOf(t reflect.Type) func(reflect.Value) string {
	if t == reflect.TypeFor[plan.Absence]() { // it has no identity besides its content
		return func(v reflect.Value) string { return fmt.Sprint(v.Interface()) }
	}
	for _, name := range []string{"ID", "Letters", "Date", "Service", "Department", "Written"} {
		if t.Kind() == reflect.Struct && t != reflect.TypeFor[plan.Entry]() {
			if _, ok := t.FieldByName(name); ok {
				return func(v reflect.Value) string { return fmt.Sprint(v.FieldByName(name).Interface()) }
			}
		}
	}
	return nil
}
