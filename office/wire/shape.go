package wire

import (
	"encoding"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"okienko/office/queue"
)

// A shape writes and reads the JSON of a type, with the same result as encoding/json and several
// times as fast. It handles only plain structs, lists, pointers, strings, integers and booleans, and
// leaves other values to encoding/json.
type shape struct {
	kind   reflect.Kind // Invalid for what is left to encoding/json
	raw    bool         // a json.RawMessage that is copied unchecked, since a shape wrote it or will read it
	elem   *shape       // of a slice or pointer
	fields []field      // of a struct
}

type field struct {
	*shape
	index               int
	key                 string // with its quotes and colon
	omitEmpty, omitZero bool
}

// The shapes of what grows with the day.
var (
	shapes      = make(map[reflect.Type]*shape) // changed only during initialisation
	queueShape  = shapeOf(reflect.TypeFor[queue.State]())
	ticketShape = shapeOf(reflect.TypeFor[queue.Ticket]())
	eventShapes = shapesOf(eventKinds)

	sessionsShape = shapeOf(reflect.TypeFor[[]session]())
)

func shapesOf(kinds map[string]reflect.Type) map[string]*shape {
	all := make(map[string]*shape, len(kinds))
	for kind, t := range kinds {
		all[kind] = shapeOf(t)
	}
	return all
}

func shapeOf(t reflect.Type) *shape {
	if s, known := shapes[t]; known {
		return s
	}
	s := &shape{raw: t == reflect.TypeFor[json.RawMessage]()}
	shapes[t] = s // before its parts, which may contain it
	if hasOwnForm(t) {
		return s
	}
	switch kind := t.Kind(); kind {
	case reflect.String, reflect.Bool, reflect.Int, reflect.Int64:
		s.kind = kind
	case reflect.Slice, reflect.Pointer:
		if t.Elem().Kind() != reflect.Uint8 {
			s.kind, s.elem = kind, shapeOf(t.Elem())
		}
	case reflect.Struct:
		if fields, plain := fieldsOf(t); plain {
			s.kind, s.fields = kind, fields
		}
	}
	return s
}

// hasOwnForm reports whether a type encodes or decodes itself.
func hasOwnForm(t reflect.Type) bool {
	return slices.ContainsFunc([]reflect.Type{
		reflect.TypeFor[json.Marshaler](), reflect.TypeFor[json.Unmarshaler](),
		reflect.TypeFor[encoding.TextMarshaler](), reflect.TypeFor[encoding.TextUnmarshaler](),
	}, reflect.PointerTo(t).Implements)
}

// fieldsOf returns the encoded fields of a struct. It is plain if they all have names, and none is
// embedded or has other options than omitempty and omitzero without an IsZero method.
func fieldsOf(t reflect.Type) (fields []field, plain bool) {
	for i := range t.NumField() {
		f := t.Field(i)
		tag := f.Tag.Get("json")
		if !f.Anonymous && !f.IsExported() || tag == "-" {
			continue
		}
		name, option, _ := strings.Cut(tag, ",")
		one := field{shapeOf(f.Type), i, `"` + name + `":`, option == "omitempty", option == "omitzero"}
		ownZero := reflect.PointerTo(f.Type).Implements(reflect.TypeFor[interface{ IsZero() bool }]())
		if f.Anonymous || name == "" || option != "" && !one.omitEmpty && (!one.omitZero || ownZero) {
			return nil, false
		}
		fields = append(fields, one)
	}
	return fields, true
}
