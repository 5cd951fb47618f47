package wire

import (
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"
)

// append appends the JSON of what p points to.
func (s *shape) append(b []byte, p any) ([]byte, error) {
	w := shapeWriter{b: b}
	w.value(s, reflect.ValueOf(p).Elem())
	return w.b, w.err
}

type shapeWriter struct {
	b   []byte
	err error
}

func (w *shapeWriter) value(s *shape, v reflect.Value) {
	switch s.kind {
	case reflect.String:
		if text := v.String(); needsNoEscape(text) {
			w.b = append(append(append(w.b, '"'), text...), '"')
		} else {
			w.other(v)
		}
	case reflect.Int, reflect.Int64:
		w.b = strconv.AppendInt(w.b, v.Int(), 10)
	case reflect.Bool:
		w.b = strconv.AppendBool(w.b, v.Bool())
	case reflect.Struct:
		w.object(s, v)
	case reflect.Slice, reflect.Pointer:
		switch {
		case v.IsNil():
			w.b = append(w.b, "null"...)
		case s.kind == reflect.Slice:
			w.list(s.elem, v)
		default:
			w.value(s.elem, v.Elem())
		}
	default:
		if s.raw {
			w.b = append(w.b, v.Bytes()...)
		} else {
			w.other(v)
		}
	}
}

func (w *shapeWriter) object(s *shape, v reflect.Value) {
	w.b = append(w.b, '{')
	begun := len(w.b)
	for i := range s.fields {
		f := &s.fields[i]
		value := v.Field(f.index)
		if f.omitEmpty && empty(value) || f.omitZero && value.IsZero() {
			continue
		}
		if len(w.b) > begun {
			w.b = append(w.b, ',')
		}
		w.b = append(w.b, f.key...)
		w.value(f.shape, value)
	}
	w.b = append(w.b, '}')
}

func (w *shapeWriter) list(elem *shape, v reflect.Value) {
	w.b = append(w.b, '[')
	for i := range v.Len() {
		if i > 0 {
			w.b = append(w.b, ',')
		}
		w.value(elem, v.Index(i))
	}
	w.b = append(w.b, ']')
}

// other leaves a value to encoding/json.
func (w *shapeWriter) other(v reflect.Value) {
	body, err := json.Marshal(v.Addr().Interface())
	if err != nil {
		w.err = err
	}
	w.b = append(w.b, body...)
}

// empty reports whether omitempty omits v.
func empty(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Int, reflect.Int64:
		return v.Int() == 0
	case reflect.Bool:
		return !v.Bool()
	case reflect.String:
		return v.String() == ""
	case reflect.Slice, reflect.Map, reflect.Array:
		return v.Len() == 0
	case reflect.Struct:
		return false
	}
	return v.IsZero()
}

// The classes of the bytes in a text; most have none.
const (
	escapedByte = 1 << iota // encoding/json escapes it
	wideByte                // part of a character beyond ASCII
)

var byteClass = func() (class [256]uint8) {
	for c := range class {
		switch {
		case c >= utf8.RuneSelf:
			class[c] = wideByte
		case c < ' ' || strings.ContainsRune(`"\<>&`, rune(c)):
			class[c] = escapedByte
		}
	}
	return class
}()

// needsNoEscape reports whether encoding/json writes a text as it is.
func needsNoEscape(text string) bool {
	var classes uint8
	for i := range len(text) {
		classes |= byteClass[text[i]]
	}
	return classes == 0 || classes == wideByte && !strings.ContainsAny(text, "\u2028\u2029\ufffd") // the last matches invalid UTF-8
}
