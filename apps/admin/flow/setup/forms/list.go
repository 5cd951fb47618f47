package forms

import (
	"reflect"
	"strings"

	"okienko/apps/admin/flow/setup/live"
	"okienko/apps/admin/listimport"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// Kind says what the items of a list are. Its value also completes keys in the catalogue of texts,
// such as "setup.add.service".
type Kind string

// The kinds that some page treats specially. Other lists give their kind as a plain string.
const (
	BookingRulesKind  Kind = "booking_rules"
	BrandKind         Kind = "brand"
	ClosureKind       Kind = "closure"
	DepartmentKind    Kind = "department"
	DeskKind          Kind = "desk"
	HallKind          Kind = "hall"
	HolidaysKind      Kind = "holidays"
	KioskPlaceKind    Kind = "kiosk_place"
	OfferKind         Kind = "offer"
	OfficeKind        Kind = "office"
	PersonKind        Kind = "person"
	PrivacyKind       Kind = "privacy"
	PronunciationKind Kind = "pronunciation"
	RulesKind         Kind = "rules"
	SeriesKind        Kind = "series"
	ServiceKind       Kind = "service"
	SiteKind          Kind = "site"
	TileKind          Kind = "tile"
	UnitKind          Kind = "unit"
	WeekKind          Kind = "week"
)

// List describes the items of one kind, such as all services, or the roles of one person. It holds
// no items: its functions find them in any plan, by index. Its path matches the paths that
// plan.Check reports. [listOf] and [fixedList] fill in the common functions.
type List struct {
	Path      string
	Kind      Kind
	IsFixed   bool // items cannot be added or removed
	IsSorted  bool // items are sorted by date, and cannot be moved
	IsSingle  bool // one item is shown at a time, without a table
	IsDerived bool // items come and go with another list's, so the review reports only their fields

	// These functions read a plan.
	Size   func(p *plan.Plan) int
	Key    func(p *plan.Plan, i int) string     // stable identity; nil if items have none
	Equal  func(a, b *plan.Plan, i, j int) bool // nil: compare the forms
	Form   func(p *plan.Plan, i int) []Field
	nested func(name string, i int) List // the list that the ListField name of item i opens

	// These functions change a plan. Begin and SetCopies are optional.
	Add       func(p *plan.Plan, beside int) // beside is the selected index, or -1
	Begin     func(p *plan.Plan, i int)      // makes the first choices in an added item, which may hide fields
	Remove    func(p *plan.Plan, i int)
	Swap      func(p *plan.Plan, i, j int)
	SetCopies func(p *plan.Plan, i, had int, days []calendar.Date) (has int) // lets one form add several days

	// These optional functions say why an item must stay, or return empty text.
	InUse    func(p *plan.Plan, a live.Activity, i int) phrase.Text // for the moment, as while tickets wait
	neededBy func(p *plan.Plan, i int) phrase.Text                  // because other items refer to it

	// These fields describe the table of items.
	Columns       []string           // catalogue keys, after "setup.column."
	Glyph         string             // tells lists apart that share a table
	EmptyKey      string             // catalogue key of what an empty table says
	ImportSubject listimport.Subject // what a pasted spreadsheet is about; empty if none can be pasted
	Row           func(p *plan.Plan, i int, lang string) page.Row
	Cells         func(p *plan.Plan, lang string) [][]page.Cell // of all rows; nil shows their Detail and End
}

// Inner returns the list that a ListField of item i opens. id is the field's ID, which is also the
// path of that list, such as "desks[0].weights".
func (l List) Inner(id string, i int) List { return l.nested(id[strings.LastIndex(id, ".")+1:], i) }

// RemovalBlocker returns why an item cannot be removed now, or empty text if it can.
func (l List) RemovalBlocker(p *plan.Plan, a live.Activity, i int) (why phrase.Text) {
	if l.InUse != nil {
		why = l.InUse(p, a, i)
	}
	if why.Empty() && l.neededBy != nil {
		why = l.neededBy(p, i)
	}
	return why
}

// FullName returns an item's name together with its kind, for use outside its table.
func (l List) FullName(p *plan.Plan, i int, lang string) phrase.Text {
	row := l.Row(p, i, lang)
	if l.IsFixed || l.Kind == DeskKind || l.Kind == PersonKind {
		return row.Text
	}
	return phrase.T("setup.thing."+string(l.Kind), "Name", i18n.Localize(lang, row.Text))
}

// Item returns the path of item i.
func (l List) Item(i int) string { return ItemPath(l.Path, i) }

// IndexByKey maps each key in a list to the index of its first item.
func IndexByKey(l List, p *plan.Plan) map[string]int {
	indexes := make(map[string]int)
	for i := range l.Size(p) {
		if _, exists := indexes[l.Key(p, i)]; !exists {
			indexes[l.Key(p, i)] = i
		}
	}
	return indexes
}

// listOf fills in the functions common to all lists that are a slice in the plan. at finds that
// slice. newItem creates an item with defaults from beside, the selected item, which is the zero
// value if none is selected.
func listOf[T any](l List, at func(p *plan.Plan) *[]T, newItem func(p *plan.Plan, id string, beside T) T) List {
	l.Size = func(p *plan.Plan) int { return len(*at(p)) }
	l.Equal = func(a, b *plan.Plan, i, j int) bool { return reflect.DeepEqual(&(*at(a))[i], &(*at(b))[j]) }
	l.Swap = func(p *plan.Plan, i, j int) { (*at(p))[i], (*at(p))[j] = (*at(p))[j], (*at(p))[i] }

	l.Add = func(p *plan.Plan, beside int) {
		var chosen T
		if beside >= 0 {
			chosen = (*at(p))[beside]
		}
		*at(p) = append(*at(p), newItem(p, edit.NewID(p), chosen))
	}

	if l.Remove == nil {
		// An emptied list becomes nil, since plans are compared deeply and an empty slice would
		// count as a change.
		l.Remove = func(p *plan.Plan, i int) {
			rest := append(append([]T(nil), (*at(p))[:i]...), (*at(p))[i+1:]...)
			if len(rest) == 0 {
				rest = nil
			}
			*at(p) = rest
		}
	}
	return l
}

// fixedList returns a list of n items that every office has.
func fixedList(path string, kind Kind, n int, l List) List {
	l.Path = path
	l.Kind = kind
	l.IsFixed = true
	l.Size = func(*plan.Plan) int { return n }
	return l
}

// NameOrPlaceholder returns an item's name, or a placeholder if it is empty.
func NameOrPlaceholder(kind, name string) phrase.Text {
	if name == "" {
		return phrase.T("setup.unnamed." + kind)
	}
	return phrase.Literal(name)
}

// countReason returns the reason an item with n dependants cannot be removed, or empty text if n is 0.
func countReason(key string, n int) phrase.Text {
	if n == 0 {
		return phrase.Text{}
	}
	return phrase.Plural(key, n)
}
