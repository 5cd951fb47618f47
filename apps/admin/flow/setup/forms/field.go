package forms

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// FieldKind is the input type of a field.
type FieldKind int

// The kinds of fields.
const (
	TextField        FieldKind = iota // text
	SelectField                       // one of some options
	MultiSelectField                  // any number of them
	CheckField                        // yes or no
	ListField                         // a nested list
)

// Role marks a field that a page or the review treats specially.
type Role int

// The roles of fields. Most fields have none.
const (
	NoRole Role = iota

	ItemName  // the name of an item, in one language
	ShortName // a department's short name
	Floor     // a department shares it with its desks
	Keywords  // each language has its own, so they are not translations

	ServiceLength // the minutes of a visit
	ServiceAccess // tickets, appointments or both
	ServicePlace  // where its tile is on the kiosk
	ServiceSeason // the days on which a new service is offered

	Monday // the first of a week's seven fields
	Sunday // the last of them

	CallWeight     // a weight in the order of calls
	DeskNumber     // residents may be on their way to it
	LastDay        // a person's last day at work
	OfferFirstDay  // the day from which an offer has its hours and length of slots
	OfficeLanguage // it decides the order of the language tabs
	SharedHorizon  // how far ahead several offers can be booked
)

// Field describes one value of an item, apart from any page. It holds no value: its functions find
// the value in any plan, so the same field can edit a draft and compare it with the plan in force.
type Field struct {
	ID   string // of its control; mostly equal to path
	path string // where plan.Check reports its problems; the fields of a name share one
	Kind FieldKind
	Role Role

	// Lang is the language of a name. A name has three fields, in the order of [Languages].
	Lang string

	minLevel      int  // the field is hidden until the office has this feature level
	ChangesOthers bool // an edit also changes other items, so each edit replaces the one before it
	IsMirror      bool // the review skips the field, since its changes are reported elsewhere

	// These fields say what the control looks like. The keys are in the catalogue of texts.
	Label       string // the key of its title, after "setup.field."
	HintKey     string // of the small print
	EmptyKey    string // of what an empty field means
	IsHalfWidth bool   // two such fields share a line
	IsRare      bool   // it is folded away under "More" at first
	IsMultiline bool
	HasCalendar bool // it offers a calendar to pick a date from
	IsGrid      bool // its options are pictures

	// A TextField has these. Set parses a text into p, and reports whether it was valid.
	Get           func(p *plan.Plan) string
	Set           func(p *plan.Plan, text string, c Context) bool
	ParseErrorKey string                    // of the error for a text that is not valid
	defaultText   func(p *plan.Plan) string // returns what an empty field stands for; optional

	// Selections and tick boxes have these. See [Field.Choose] for the last two.
	Options        func(p *plan.Plan) []Option
	Chosen         func(p *plan.Plan) []string // returns the IDs of the selected options
	choose         func(p *plan.Plan, id string)
	chooseWithBase func(base, p *plan.Plan, id string) // if set, it is called instead of choose

	// A ListField has this. It returns the label of the button that opens the list.
	summary func(p *plan.Plan, lang string) phrase.Text
}

// Context is what a field may need to understand a typed text.
type Context struct {
	Base  *plan.Plan    // the plan in force
	Today calendar.Date // completes partial dates
}

// Choose selects an option in p, or toggles it in a MultiSelectField. base is the plan in force, to
// which some fields return when a choice is taken back.
func (f Field) Choose(base, p *plan.Plan, id string) {
	if f.chooseWithBase != nil {
		f.chooseWithBase(base, p, id)
	} else {
		f.choose(p, id)
	}
}

// IsTicked reports whether a CheckField is ticked in p.
func (f Field) IsTicked(p *plan.Plan) bool { return f.Chosen(p)[0] == YesID(true) }

// IsShownAt reports whether an office with a feature level has the field.
func (f Field) IsShownAt(level int) bool { return level >= f.minLevel }

// IsInOtherLanguage reports whether the field is a name in a language other than lang.
func (f Field) IsInOtherLanguage(lang string) bool { return f.Lang != "" && f.Lang != lang }

// Title returns the field's label.
func (f Field) Title() phrase.Text { return phrase.T("setup.field." + f.Label) }

// RelativeID returns the field's ID within item i of its list, such as "minutes".
func (f Field) RelativeID(l List, i int) string { return strings.TrimPrefix(f.ID, l.Item(i)+".") }

// Covers reports whether path refers to the field or to something inside it. The field
// "desks[0].services" covers "desks[0].services[1]". The English field of a name covers both
// "services[0].name.en" and "services[0].name".
func (f Field) Covers(path string) bool {
	if path == f.ID {
		return true
	}

	isOfElement := strings.HasPrefix(path, f.path+"[")
	if f.IsMultiline { // each line is an item with three languages, as "bring[2]" with "bring[2].en"
		return isOfElement && (strings.HasSuffix(path, "]") || strings.HasSuffix(path, "."+f.Lang))
	}
	if isOfElement {
		return f.Kind != TextField // a selection or a nested list has elements, and a line of text has none
	}
	return path == f.path || path == f.path+"."+f.Lang
}

// DisplayText returns a field's value for display.
func (f Field) DisplayText(p *plan.Plan, lang string) string {
	switch f.Kind {
	case TextField:
		if f.Get(p) == "" && f.defaultText != nil {
			return f.defaultText(p)
		}
		return f.Get(p)
	case ListField:
		return i18n.Localize(lang, f.summary(p, lang))
	}
	names := f.ChosenNames(p, lang)
	if len(names) == 0 {
		return i18n.Localize(lang, phrase.T(f.EmptyKey))
	}
	return strings.Join(names, ", ")
}

// ChosenNames returns the names of the selected options.
func (f Field) ChosenNames(p *plan.Plan, lang string) (chosenNames []string) {
	options := f.Options(p)
	for _, id := range f.Chosen(p) {
		for _, one := range options {
			if one.ID == id {
				chosenNames = append(chosenNames, i18n.Localize(lang, one.Label(lang)))
			}
		}
	}
	return chosenNames
}

// FieldAt returns the index of the field that a path concerns, or -1. A path to a name without a
// language, such as "services[0].name", leads to the field in the language of p.
func FieldAt(fields []Field, p *plan.Plan, path string) int {
	if k := slices.IndexFunc(fields, func(f Field) bool { return f.Lang == p.Lang() && f.Covers(path) }); k >= 0 {
		return k
	}
	return slices.IndexFunc(fields, func(f Field) bool { return f.Covers(path) })
}

// Option is one choice of a field.
type Option struct {
	ID          string
	Letter      string
	Glyph       string
	Name        plan.Names
	Text        phrase.Text // in place of the name
	Detail      plan.Names
	Description phrase.Text // in place of the detail
}

// Label returns the option's text, or else its name in lang.
func (o Option) Label(lang string) phrase.Text {
	if o.Text.Empty() {
		return phrase.Literal(o.Name.In(lang))
	}
	return o.Text
}

// ErrorKey returns the catalogue key of the error for a text that the field has refused.
func (f Field) ErrorKey(text string) string {
	if f.HasCalendar || f.Role == ServiceSeason {
		return calendartext.ErrorKey(text, f.ParseErrorKey)
	}
	return f.ParseErrorKey
}
