package plan

import (
	"cmp"
	"reflect"
	"strconv"
	"strings"
)

// This file finds the texts that people type into a plan, by reflection, so that a new field is
// checked without further code. Every field of type string is such a text, at most [MaxText] long,
// unless its tag says otherwise: `text:"place"` for at most [MaxPlace], or `text:"-"` for a keyword.

// textField is a field of a struct that holds texts, itself or in its parts.
type textField struct {
	index int
	name  string // as in files
	limit int    // the maximum length; 0 inherits the enclosing field's
}

// textFields lists, for each struct of a plan, the fields that hold texts.
var textFields = func() map[reflect.Type][]textField {
	all := make(map[reflect.Type][]textField)
	findTexts(reflect.TypeFor[Plan](), all)
	return all
}()

// findTexts reports whether values of type t contain texts. It records the fields that do in all,
// for t and every struct within it.
func findTexts(t reflect.Type, all map[reflect.Type][]textField) bool {
	switch t.Kind() {
	case reflect.Slice:
		return findTexts(t.Elem(), all)
	case reflect.Struct: // handled below
	default:
		return t == reflect.TypeFor[string]() // a named string type, such as an ID, is not a text
	}

	if fields, seen := all[t]; seen {
		return len(fields) > 0
	}
	all[t] = nil // marks t as seen, since a type such as MenuItem contains itself
	for i := range t.NumField() {
		f := t.Field(i)
		if f.Tag.Get("text") == "-" || !findTexts(f.Type, all) {
			continue
		}

		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		field := textField{index: i, name: strings.ToLower(cmp.Or(name, f.Name))}
		if f.Tag.Get("text") == "place" {
			field.limit = MaxPlace
		}
		all[t] = append(all[t], field)
	}
	return len(all[t]) > 0
}

// IsTextField reports whether some part of a plan has a typed text of this name, such as "room".
func IsTextField(name string) bool {
	for t, fields := range textFields {
		for _, f := range fields {
			if f.name == name && t.Field(f.index).Type.Kind() == reflect.String {
				return true
			}
		}
	}
	return false
}

// textVisitor gets a text with its path and maximum length. Forms walk the plan on every keystroke,
// so paths share one buffer, and must be copied to be retained.
type textVisitor func(path []byte, text string, limit int)

// eachText visits every typed text of the plan.
func (p *Plan) eachText(visit textVisitor) {
	visit.walk(reflect.ValueOf(p).Elem(), make([]byte, 0, 128), MaxText)
}

// walk visits the texts within v. path is the path of v with a leading dot, which visit does not
// get.
func (visit textVisitor) walk(v reflect.Value, path []byte, limit int) {
	switch v.Kind() {
	case reflect.String:
		visit(path[1:], v.String(), limit)
	case reflect.Slice:
		for i := range v.Len() {
			elementPath := append(path, '[')
			elementPath = strconv.AppendInt(elementPath, int64(i), 10)
			elementPath = append(elementPath, ']')
			visit.walk(v.Index(i), elementPath, limit)
		}
	default:
		for _, f := range textFields[v.Type()] {
			fieldPath := append(append(path, '.'), f.name...)
			visit.walk(v.Field(f.index), fieldPath, cmp.Or(f.limit, limit))
		}
	}
}
