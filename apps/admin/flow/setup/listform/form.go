package listform

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// This file turns the fields of an item, as package forms describes them, into controls. A name has three
// fields in a row, in the order of forms.Languages, but only the field of the chosen language tab is shown.

// Form says how a page's form differs from the usual one. Each field is optional.
type Form struct {
	AddField func(Field)            // adds a field and its notes, in place of [Page.AddField]
	IsFolded func(forms.Field) bool // decides which fields are under "More", in place of their IsRare
}

// Field is a field that is about to be drawn.
type Field struct {
	forms.Field
	Error       phrase.Text
	AfterTyping draft.Change // is applied after each change of the text; optional

	form  []forms.Field // all the fields of its form
	index int           // in form
}

// ItemForm adds the controls for the fields of the selected item. Rarely used fields are folded away
// under "More", which opens by itself if one of them has an error.
func (pg *Page) ItemForm(form Form) {
	if form.AddField == nil {
		form.AddField = pg.AddField
	}
	if form.IsFolded == nil {
		form.IsFolded = func(f forms.Field) bool { return f.IsRare }
	}

	var folded []Field
	for _, f := range pg.shownFields() {
		if form.IsFolded(f.Field) {
			folded = append(folded, f)
		} else {
			form.AddField(f)
		}
	}
	if folded == nil {
		return
	}

	isOpen := pg.State.isUnfolded || slices.ContainsFunc(folded, func(f Field) bool { return !f.Error.Empty() })
	toggle := func(bool) { pg.State.isUnfolded = !pg.State.isUnfolded }
	pg.Checkbox("more", "setup.more."+string(pg.List.Kind), isOpen, toggle).Kind = page.Fold
	if isOpen {
		for _, f := range folded {
			form.AddField(f)
		}
	}
}

// shownFields returns the selected item's fields that the office has, with each name in only one language.
// Such a name also shows the errors of its other languages.
func (pg *Page) shownFields() (shown []Field) {
	form := pg.List.Form(pg.Plan, pg.Index)
	fields := pg.WithErrors(form...)
	for k, f := range fields {
		if f.IsInOtherLanguage(pg.State.EditedLang(pg.Plan)) || !f.IsShownAt(pg.Office.Level) {
			continue
		}
		if f.Lang != "" && f.Error.Empty() {
			f.Error = translationError(fields[firstOfName(form, k):], pg.Lang)
		}
		shown = append(shown, f)
	}
	return shown
}

// WithErrors returns the fields of a form, each with the error that it shows now.
func (pg *Page) WithErrors(form ...forms.Field) []Field {
	fields := make([]Field, len(form))
	for k, errText := range pg.mistakes().byField(form) {
		fields[k] = Field{Field: form[k], Error: errText, form: form, index: k}
	}
	return fields
}

// firstOfName returns the index of the first of the three fields of the name that field k belongs to.
func firstOfName(fields []forms.Field, k int) int {
	return k - slices.Index(forms.Languages, fields[k].Lang)
}

// translationError returns the first error of a name in any language, with the name of that language.
// fields begins with the name's three fields.
func translationError(fields []Field, lang string) phrase.Text {
	for n, other := range forms.Languages {
		if !fields[n].Error.Empty() {
			return phrase.Literal(i18n.Localize(lang, forms.LanguageName(other)) + ": " + i18n.Localize(lang, fields[n].Error))
		}
	}
	return phrase.Text{}
}

// AddField adds a field in the usual way: a name with its language tabs, a nested list as a button, and
// the last day of a week with the button that copies Monday.
func (pg *Page) AddField(f Field) {
	if f.Kind == forms.ListField {
		pg.nestedListButton(f)
		return
	}

	control := pg.Control(f)
	if f.Lang != "" {
		main := f.form[firstOfName(f.form, f.index)+slices.Index(forms.Languages, pg.Plan.Lang())]
		controls.LanguageTabs{
			OfficeLang: pg.Plan.Lang(),
			Tab:        pg.State.langTab,
			Main:       main.Get(pg.Plan),
			Choose:     func(tab int) { pg.Report(pg.State.showLangTab(pg.Plan, f.Field, tab)) },
		}.AddTo(pg.Builder, control)
	}
	if f.Role == forms.Sunday {
		controls.WeekFooter(pg.Builder, func() { pg.Report(pg.State.copyMonday(pg.Facts, f.form)) })
	}
}

// nestedListButton adds the button that opens a field's nested list, followed by the list's error,
// if any.
func (pg *Page) nestedListButton(f Field) {
	label := phrase.Literal(i18n.Localize(pg.Lang, f.Title()) + ": " + f.DisplayText(pg.Plan, pg.Lang) + " ›")
	pg.Add(page.Block{
		Kind:  page.Actions,
		ID:    f.ID,
		Error: f.Error,
		Items: []screen.Item{pg.Button(f.ID, label, func() { pg.Report(pg.State.openNestedList(f.ID)) })},
	})
	if !f.Error.Empty() {
		pg.Note(page.Warning, f.Error).ID = f.ID + " fault"
	}
}

// Control adds only the control that edits a field, with its error. The result is valid until the next
// block is added.
func (pg *Page) Control(f Field) (b *page.Block) {
	setText := func(text string) { pg.Report(pg.State.setText(pg.Facts, f, text)) }
	choose := func(option string) { pg.Report(pg.State.choose(pg.Facts, f.Field, option)) }

	switch f.Kind {
	case forms.TextField:
		b = pg.Field(f.ID, f.Title(), pg.TextOf(f.Field), setText)
		b.Multiline = f.IsMultiline
		b.Empty = phrase.T(f.EmptyKey)
		if f.HasCalendar {
			b.Today = pg.Office.Today().String()
		}
	case forms.CheckField:
		b = pg.Checkbox(f.ID, f.Title().Key, f.IsTicked(pg.Plan), func(on bool) { choose(forms.YesID(on)) })
	default:
		dropDown := controls.DropDown{ID: f.ID, Label: f.Title(), Options: f.Options(pg.Plan), Chosen: f.Chosen(pg.Plan), Choose: choose}
		b = dropDown.Add(pg.Builder, pg.Lang)
		b.MultiSelect = f.Kind == forms.MultiSelectField
		b.Empty = phrase.T(cmp.Or(f.EmptyKey, "setup.none_chosen"))
		b.Grid = f.IsGrid
	}

	b.Error = f.Error
	b.HalfWidth = f.IsHalfWidth
	b.Hint = phrase.T(f.HintKey)
	b.Form = true
	return b
}

// TextOf returns what was typed into a field, or else its value in the edited plan.
func (pg *Page) TextOf(f forms.Field) string {
	if text, isInvalid := pg.Draft.InvalidText(f.ID); isInvalid {
		return text
	}
	if text, isTyped := pg.State.Typed(f.ID); isTyped {
		return text
	}
	return f.DisplayText(pg.Plan, pg.Lang)
}
