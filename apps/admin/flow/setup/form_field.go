package setup

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A list's form function describes an item by adding fields to a [form]:
//
//	f := &form{path: itemPath("desks", i)}
//	f.number("number", func(p *plan.Plan) *int { return &p.Desks[i].Number })
//	return f.fields
//
// A field holds no value. It has functions that find the value in any plan, so the same field can
// edit the draft and compare it with the plan in force. The parameter "at" is always such a
// function.

// fieldKind is the input type of a field.
type fieldKind int

const (
	textField        fieldKind = iota // text
	selectField                       // one of some options
	multiSelectField                  // any number of them
	checkField                        // yes or no
	listField                         // a nested list
)

// field describes one value of an item, apart from any page. Its path matches the paths that
// plan.Check reports.
type field struct {
	id, path    string // mostly equal; a name's fields share a path, and each id adds its language
	label       string // its key in the catalogue, after "setup.field."
	kind        fieldKind
	isHalfWidth bool // two such fields share a line
	rare        bool // it is folded away under "More" at first
	isMultiline bool
	hasCalendar bool   // it offers a calendar to pick a date from
	isGrid      bool   // its options are pictures
	lang        string // the language of a name; its fields follow each other in the order of languages
	hintKey     string // catalogue key of the small print
	minLevel    int    // set for a field of the newest feature level, which is hidden until the office has that level

	// A textField has these.
	get           func(p *plan.Plan) string
	set           setter
	parseErrorKey string // catalogue key of the error for invalid text

	changesOthers bool // it also changes other items, so editField takes back each edit before the next

	defaultText func(p *plan.Plan) string // returns the default, shown while the field is empty; optional

	// Selections and tick boxes have these. A textField may have an emptyKey too.
	options  func(p *plan.Plan) []option
	chosen   func(p *plan.Plan) []string   // returns the IDs of the selected options
	emptyKey string                        // catalogue key of what an empty field means
	choose   func(p *plan.Plan, id string) // selects an option, or toggles it in a multiSelectField

	// chooseWithBase, if set, is called instead of choose. base is the plan in force.
	chooseWithBase func(base, p *plan.Plan, id string)

	summary  func(p *plan.Plan, lang string) phrase.Text // returns the label of a listField's button
	isMirror bool                                        // the review skips the field, since its changes are reported elsewhere
}

func (f field) isShownAt(level int) bool { return level >= f.minLevel }

func (f field) title() phrase.Text { return phrase.T("setup.field." + f.label) }

// covers reports whether path refers to the field or to something inside it. The field
// "desks[0].services" covers "desks[0].services[1]". The English field of a name covers both
// "services[0].name.en" and "services[0].name".
func (f field) covers(path string) bool {
	if path == f.id {
		return true
	}

	isOfElement := strings.HasPrefix(path, f.path+"[")
	if f.isMultiline { // each line is an item with three languages, as "bring[2]" with "bring[2].en"
		return isOfElement && (strings.HasSuffix(path, "]") || strings.HasSuffix(path, "."+f.lang))
	}
	if isOfElement {
		return f.kind != textField // a selection or a nested list has elements, and a line of text has none
	}
	return path == f.path || path == f.path+"."+f.lang
}

// setter parses text into p and reports whether it was valid. today completes partial dates.
type setter func(p *plan.Plan, text string, today calendar.Date) bool

// option is one choice of a field.
type option struct {
	id          string
	letter      string
	glyph       string
	name        plan.Names
	text        phrase.Text // in place of the name
	detail      plan.Names
	description phrase.Text // in place of the detail
}

func (o option) label(lang string) phrase.Text {
	if o.text.Empty() {
		return phrase.Literal(o.name.In(lang))
	}
	return o.text
}

// form collects the fields of one item.
type form struct {
	path   string
	fields []field
	rare   bool // while it is set, the fields that are added are folded away at first
}

// add appends a field, whose ID and path become the item's path followed by name. The label
// defaults to name. The returned pointer is valid only until the next field is added.
func (f *form) add(name string, added field) *field {
	added.id = f.path + "." + name
	added.path = added.id
	added.rare = f.rare
	if added.label == "" {
		added.label = name
	}
	f.fields = append(f.fields, added)
	return f.last()
}

// last returns the field that was added last. The pointer is valid only until another is added.
func (f *form) last() *field { return &f.fields[len(f.fields)-1] }

// text adds a single-line text field.
func (f *form) text(name string, at func(*plan.Plan) *string) *field {
	return f.add(name, field{
		get: func(p *plan.Plan) string { return *at(p) },
		set: func(p *plan.Plan, text string, _ calendar.Date) bool {
			*at(p) = plan.Tidy(plaintext.Decode(text))
			return true
		},
	})
}

// names adds fields for a name in three languages.
func (f *form) names(name string, at func(*plan.Plan) *plan.Names) {
	for _, lang := range languages {
		added := f.text(name+"."+lang, func(p *plan.Plan) *string { return at(p).At(lang) })
		added.path = f.path + "." + name
		added.label = name
		added.lang = lang
	}
}

// number adds a field for a positive integer. An empty field is stored as 0, which in a plan means
// the default.
func (f *form) number(name string, at func(*plan.Plan) *int) *field {
	return f.add(name, field{
		isHalfWidth:   true,
		parseErrorKey: "problem.below_one",
		get:           func(p *plan.Plan) string { return numberText(*at(p)) },
		set:           func(p *plan.Plan, text string, _ calendar.Date) bool { return setNumber(at(p), text, 0) },
	})
}

// numberOrNone is like number, but also accepts a typed 0. Since a stored 0 means the default, it
// stores plan.None (-1), which turns the rule off.
func (f *form) numberOrNone(name string, at func(*plan.Plan) *int) *field {
	added := f.number(name, at)
	added.parseErrorKey = "setup.fault_number"
	added.set = func(p *plan.Plan, text string, _ calendar.Date) bool { return setNumber(at(p), text, plan.None) }
	return added
}

// numberOrZero is like number, for a value whose default is 0. Both a typed 0 and an empty field
// are stored as 0.
func (f *form) numberOrZero(name string, at func(*plan.Plan) *int) *field {
	added := f.numberOrNone(name, at)
	added.defaultText = func(*plan.Plan) string { return "0" }
	added.set = func(p *plan.Plan, text string, _ calendar.Date) bool {
		isValid := setNumber(at(p), text, plan.None)
		*at(p) = max(0, *at(p)) // a typed 0 was stored as plan.None, which is negative
		return isValid
	}
	return added
}

// numberText is the reverse of setNumber: a stored 0 is an empty field, and plan.None is a typed 0.
func numberText(n int) string {
	switch n {
	case 0:
		return ""
	case plan.None:
		return "0"
	}
	return strconv.Itoa(n)
}

// setNumber parses text into *to and reports whether it was valid. An empty field is stored as 0, and a typed 0 as
// storedZero. If that is 0 too, a typed 0 is rejected: a quota of no tickets would become unlimited.
func setNumber(to *int, text string, storedZero int) bool {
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

// selectOne adds a field that selects one of the plan's items.
func (f *form) selectOne(name string, options func(*plan.Plan) []option, at func(*plan.Plan) *string) *field {
	return f.add(name, field{
		kind:    selectField,
		options: options,
		chosen:  func(p *plan.Plan) []string { return []string{*at(p)} },
		choose:  func(p *plan.Plan, id string) { *at(p) = id },
	})
}

// selectMany adds a field that selects any number of the plan's items, kept in plan order.
func (f *form) selectMany[T ~string](name string, options func(*plan.Plan) []option, at func(*plan.Plan) *[]T) *field {
	chosen := func(p *plan.Plan) (ids []string) {
		for _, id := range *at(p) {
			ids = append(ids, string(id))
		}
		return ids
	}
	return f.add(name, field{
		kind:    multiSelectField,
		options: options,
		chosen:  chosen,
		choose: func(p *plan.Plan, id string) {
			*at(p) = toggled(*at(p), T(id), options(p))
		},
	})
}

// selectDesks adds a field that selects desks, for a relation that is stored in each desk.
func (f *form) selectDesks(name string, has func(*plan.Plan, *plan.Desk) bool, set func(p *plan.Plan, desk int, on bool)) *field {
	chosen := func(p *plan.Plan) (ids []string) {
		for i := range p.Desks {
			if has(p, &p.Desks[i]) {
				ids = append(ids, string(p.Desks[i].ID))
			}
		}
		return ids
	}
	return f.add(name, field{
		kind:     multiSelectField,
		options:  deskOptions,
		chosen:   chosen,
		isMirror: true,
		choose: func(p *plan.Plan, id string) {
			if i := slices.IndexFunc(p.Desks, func(d plan.Desk) bool { return string(d.ID) == id }); i >= 0 {
				set(p, i, !has(p, &p.Desks[i]))
			}
		},
	})
}

func deskOptions(p *plan.Plan) (all []option) {
	for _, d := range p.Desks {
		all = append(all, option{
			id:     string(d.ID),
			text:   phrase.Literal(itoa(d.Number)),
			detail: shortName(p, d.Department),
		})
	}
	return all
}

// toggled returns list with id added or removed, in the order of options.
func toggled[T ~string](list []T, id T, options []option) (out []T) {
	for _, o := range options {
		isChosen := slices.Contains(list, T(o.id))
		if T(o.id) == id {
			isChosen = !isChosen
		}
		if isChosen {
			out = append(out, T(o.id))
		}
	}
	return out
}

// selectFixed adds a field with a few fixed options.
func (f *form) selectFixed(name string, options []option, get func(*plan.Plan) string, set func(*plan.Plan, string)) *field {
	return f.add(name, field{
		kind:    selectField,
		options: func(*plan.Plan) []option { return options },
		chosen:  func(p *plan.Plan) []string { return []string{get(p)} },
		choose:  set,
	})
}

// check adds a tick box.
func (f *form) check(name string, at func(*plan.Plan) *bool) {
	f.derivedCheck(name, func(p *plan.Plan) bool { return *at(p) }, func(p *plan.Plan, on bool) { *at(p) = on })
}

// derivedCheck adds a tick box for a value that is derived from the plan rather than stored in it.
func (f *form) derivedCheck(name string, get func(*plan.Plan) bool, set func(*plan.Plan, bool)) {
	f.selectFixed(name, yesNo,
		func(p *plan.Plan) string { return yesID(get(p)) },
		func(p *plan.Plan, id string) { set(p, id == yesID(true)) },
	).kind = checkField
}

// yesNo has the options of a tick box.
var yesNo = []option{{id: "no", text: phrase.T("common.no")}, {id: "yes", text: phrase.T("common.yes")}}

// yesID returns the ID of the option in yesNo that stands for a boolean.
func yesID(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}

// nestedList adds a field that opens a nested list.
func (f *form) nestedList(name string, summary func(p *plan.Plan, lang string) phrase.Text) *field {
	return f.add(name, field{kind: listField, summary: summary})
}

// displayText returns a field's value for display.
func (f field) displayText(p *plan.Plan, lang string) string {
	switch f.kind {
	case textField:
		if f.get(p) == "" && f.defaultText != nil {
			return f.defaultText(p)
		}
		return f.get(p)
	case listField:
		return localize(lang, f.summary(p, lang))
	}
	names := f.chosenNames(p, lang)
	if len(names) == 0 {
		return localize(lang, phrase.T(f.emptyKey))
	}
	return strings.Join(names, ", ")
}

// chosenNames returns the names of the selected options.
func (f field) chosenNames(p *plan.Plan, lang string) (chosenNames []string) {
	options := f.options(p)
	for _, id := range f.chosen(p) {
		for _, one := range options {
			if one.id == id {
				chosenNames = append(chosenNames, localize(lang, one.label(lang)))
			}
		}
	}
	return chosenNames
}
