package officetest

import (
	"reflect"

	"okienko/office"
)

// Copy returns a deep copy of s, to which commands can be applied independently. It is much faster
// than writing and reading a snapshot.
func Copy(s *office.State) *office.State {
	copied := *s
	unshare(reflect.ValueOf(&copied).Elem())
	copied.Index()
	return &copied
}

// unshare replaces all that v refers to with copies. It leaves out unexported fields, which are
// indexes, and interfaces, which hold past events.
func unshare(v reflect.Value) {
	if !v.CanSet() {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for _, field := range v.Fields() {
			unshare(field)
		}
	case reflect.Slice:
		if v.IsNil() {
			return
		}
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			unshare(v.Index(i))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			copied := reflect.New(v.Type().Elem())
			copied.Elem().Set(v.Elem())
			unshare(copied.Elem())
			v.Set(copied)
		}
	case reflect.Map:
		panic("officetest: the state has a " + v.Type().String() + ": use a list, whose order is the same on every machine")
	}
}
