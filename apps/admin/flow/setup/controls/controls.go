// Package controls has the buttons, drop-downs and tabs that the pages which edit the plan have in
// common. It has no state.
package controls

import (
	"slices"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// NextID is the ID of the button that Enter presses.
const NextID = "next"

// AddID begins the ID of a button that adds an item. The path of the list follows.
const AddID = "add "

// AddKey is the shortcut that adds an item to a page's first list.
const AddKey = "F2"

// Button returns a button that calls do. label is a key in the catalogue of texts.
func Button(b *builder.Builder, id, label, glyph string, do func()) screen.Item {
	return b.Bind(page.Button(id, phrase.T(label), glyph), do)
}

// Back returns the button that leaves a page.
func Back(b *builder.Builder, do func()) screen.Item {
	return b.Bind(page.Back(builder.BackID, phrase.T("admin.do_back"), ""), do)
}

// Next returns the button that Enter presses. label is a key in the catalogue of texts.
func Next(b *builder.Builder, label string, do func()) screen.Item {
	return b.Bind(page.Forward(NextID, phrase.T(label), ""), do)
}

// WeekFooter adds the hint and the "copy Monday" button that follow the seven fields of a week.
func WeekFooter(b *builder.Builder, copyMonday func()) {
	b.Add(page.Block{Kind: page.SecondaryText, ID: "hours_hint", Text: phrase.T("setup.hours_hint")})
	b.Actions("week_actions", Button(b, "copy_monday", "setup.do_week", "", copyMonday))
}

// DropDown describes a drop-down of a form.
type DropDown struct {
	ID      string
	Label   phrase.Text
	Options []forms.Option
	Chosen  []string        // the IDs of the selected options
	Choose  func(id string) // is called with the option that the user picks
}

// Add adds the drop-down with its options in lang, and returns its block.
func (d DropDown) Add(b *builder.Builder, lang string) *page.Block {
	rows := make([]page.Row, len(d.Options))
	for i, o := range d.Options {
		rows[i] = page.Row{
			ID:     o.ID,
			Letter: o.Letter,
			Glyph:  o.Glyph,
			Text:   o.Label(lang),
			Detail: o.Description,
			On:     slices.Contains(d.Chosen, o.ID),
		}
		if o.Description.Empty() {
			rows[i].Detail = phrase.Literal(o.Detail.In(lang))
		}
	}

	block := page.Block{Kind: page.Select, ID: d.ID, Text: d.Label, Rows: rows, Form: true}
	return b.Rows(block, func(i int) { d.Choose(d.Options[i].ID) })
}

// LanguageTabs describes the tabs of a field that edits a name in one of three languages.
type LanguageTabs struct {
	OfficeLang string        // the language of the first tab
	Tab        int           // the index of the chosen tab
	Main       string        // the name in the office's language
	Choose     func(tab int) // is called with the tab that the user picks
}

// TabLang returns the language of a tab, in an office that has officeLang.
func TabLang(officeLang string, tab int) string { return plan.Languages(officeLang)[tab] }

// AddTo gives a field its tabs. An empty translation shows the main text, as residents would see it.
func (t LanguageTabs) AddTo(b *builder.Builder, field *page.Block) {
	languages := plan.Languages(t.OfficeLang)
	choose := func(lang string) { t.Choose(slices.Index(languages, lang)) }
	b.WithOptions(field, builder.OneOf(languages[t.Tab], choose, forms.LanguageName, languages...))
	if t.Tab > 0 {
		field.Empty = phrase.Literal(t.Main)
	}
}

// Columns returns a table's columns. Each name is a key in the catalogue, after "setup.column.".
func Columns(names ...string) (all []page.Column) {
	for _, name := range names {
		isNumber := name == "minutes" || name == "services" || name == "line"
		all = append(all, page.Column{Header: phrase.T("setup.column." + name), Number: isNumber})
	}
	return all
}
