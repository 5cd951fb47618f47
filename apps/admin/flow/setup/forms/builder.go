package forms

import (
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/office/plan"
)

// A list's form function describes an item by adding fields to a [form]:
//
//	f := &form{path: ItemPath("desks", i)}
//	f.number("number", func(p *plan.Plan) *int { return &p.Desks[i].Number })
//	return f.fields
//
// A field holds no value. It has functions that find the value in any plan, and the parameter "at" is
// always such a function. This file adds texts and numbers, and builder_choices.go adds selections.

// form collects the fields of one item.
type form struct {
	path   string
	fields []Field
	rare   bool // while it is set, the fields that are added are folded away at first
}

// add appends a field, whose ID and path become the item's path followed by name. The label
// defaults to name. The returned pointer is valid only until the next field is added.
func (f *form) add(name string, added Field) *Field {
	added.ID = f.path + "." + name
	added.path = added.ID
	added.IsRare = f.rare
	if added.Label == "" {
		added.Label = name
	}
	f.fields = append(f.fields, added)
	return f.last()
}

// last returns the field that was added last. The pointer is valid only until another is added.
func (f *form) last() *Field { return &f.fields[len(f.fields)-1] }

// text adds a single-line text field.
func (f *form) text(name string, at func(*plan.Plan) *string) *Field {
	return f.add(name, Field{
		Get: func(p *plan.Plan) string { return *at(p) },
		Set: func(p *plan.Plan, text string, _ Context) bool {
			*at(p) = plan.Tidy(plaintext.Decode(text))
			return true
		},
	})
}

// names adds fields for a text in three languages, and returns them.
func (f *form) names(name string, at func(*plan.Plan) *plan.Names) []Field {
	first := len(f.fields)
	for _, lang := range Languages {
		added := f.text(name+"."+lang, func(p *plan.Plan) *string { return at(p).At(lang) })
		added.path = f.path + "." + name
		added.Label = name
		added.Lang = lang
	}
	return f.fields[first:]
}

// namesAs is like names, for a text that has a role.
func (f *form) namesAs(role Role, name string, at func(*plan.Plan) *plan.Names) {
	added := f.names(name, at)
	for k := range added {
		added[k].Role = role
	}
}

// name adds the fields for the item's own name.
func (f *form) name(at func(*plan.Plan) *plan.Names) { f.namesAs(ItemName, "name", at) }

// link adds a field for a link, which people often copy without its "https://".
func (f *form) link(name string, at func(*plan.Plan) *string) *Field {
	added := f.text(name, at)
	added.Set = func(p *plan.Plan, text string, _ Context) bool {
		text = strings.TrimSpace(text)
		if text != "" && !strings.Contains(text, "://") {
			text = "https://" + text
		}
		*at(p) = text
		return true
	}
	return added
}

// number adds a field for a positive integer. An empty field is stored as 0, which in a plan means
// the default.
func (f *form) number(name string, at func(*plan.Plan) *int) *Field {
	return f.add(name, Field{
		IsHalfWidth:   true,
		ParseErrorKey: "problem.below_one",
		Get:           func(p *plan.Plan) string { return numberText(*at(p)) },
		Set:           func(p *plan.Plan, text string, _ Context) bool { return SetNumber(at(p), text, 0) },
	})
}

// numberOrNone is like number, but also accepts a typed 0. Since a stored 0 means the default, it
// stores plan.None (-1), which turns the rule off.
func (f *form) numberOrNone(name string, at func(*plan.Plan) *int) *Field {
	added := f.number(name, at)
	added.ParseErrorKey = "setup.fault_number"
	added.Set = func(p *plan.Plan, text string, _ Context) bool { return SetNumber(at(p), text, plan.None) }
	return added
}

// numberOrZero is like number, for a value whose default is 0. Both a typed 0 and an empty field
// are stored as 0.
func (f *form) numberOrZero(name string, at func(*plan.Plan) *int) *Field {
	added := f.numberOrNone(name, at)
	added.defaultText = func(*plan.Plan) string { return "0" }
	added.Set = func(p *plan.Plan, text string, _ Context) bool {
		isValid := SetNumber(at(p), text, plan.None)
		*at(p) = max(0, *at(p)) // a typed 0 was stored as plan.None, which is negative
		return isValid
	}
	return added
}

// numberText is the reverse of SetNumber: a stored 0 is an empty field, and plan.None is a typed 0.
func numberText(n int) string {
	switch n {
	case 0:
		return ""
	case plan.None:
		return "0"
	}
	return strconv.Itoa(n)
}

// SetNumber parses text into *to and reports whether it was valid. An empty field is stored as 0, and a typed 0 as
// storedZero. If that is 0 too, a typed 0 is rejected: a quota of no tickets would become unlimited.
func SetNumber(to *int, text string, storedZero int) bool {
	text = strings.TrimSpace(text)
	if text == "" {
		*to = 0
		return true
	}

	n, err := strconv.Atoi(text)
	if err != nil || n < 0 {
		return false
	}
	if n == 0 {
		if storedZero == 0 {
			return false
		}
		n = storedZero
	}
	*to = n
	return true
}

// nestedList adds a field that opens a nested list.
func (f *form) nestedList(name string, summary func(p *plan.Plan, lang string) phrase.Text) *Field {
	return f.add(name, Field{Kind: ListField, summary: summary})
}
