package setup

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// This file turns the fields of an item (form_field.go) into the controls of a page, and decides
// which control shows each error. A name has three fields, one for each language, but only the
// field of the selected language tab is shown.

// itemForm adds the controls for the fields of item i. Rarely used fields are folded away under
// "More", which opens by itself if one of them has an error.
func (pb *pageBuilder) itemForm(l list, i int, problems []plan.Problem) {
	fields := l.form(&pb.draft, i)
	errs := pb.fieldErrors(fields, problems)

	var folded []int
	isOpen := pb.isUnfolded
	for k, f := range fields {
		isInOtherLanguage := f.lang != "" && f.lang != pb.editedLang()
		if isInOtherLanguage || !f.isShownAt(pb.level) {
			continue
		}

		if f.lang != "" {
			errs[k] = pb.nameError(errs, k, f.lang)
		}
		if pb.isFolded(f) {
			folded = append(folded, k)
			isOpen = isOpen || !errs[k].Empty()
		} else {
			pb.formField(fields, k, errs[k])
		}
	}

	if folded == nil {
		return
	}
	pb.Checkbox("more", "setup.more."+l.kind, isOpen, func(bool) { pb.isUnfolded = !pb.isUnfolded }).Kind = page.Fold
	if isOpen {
		for _, k := range folded {
			pb.formField(fields, k, errs[k])
		}
	}
}

// nameError returns the error of field k, which is a name in lang. If that field has none, it
// returns the first error of the same name in another language. errs has the errors of all the
// form's fields.
func (m Model) nameError(errs []phrase.Text, k int, lang string) phrase.Text {
	if !errs[k].Empty() {
		return errs[k]
	}
	first := k - slices.Index(languages, lang) // a name's fields follow each other in the order of languages
	for n, other := range languages {
		if errText := errs[first+n]; !errText.Empty() {
			return phrase.Literal(localize(m.lang, languageName(other)) + ": " + localize(m.lang, errText))
		}
	}
	return phrase.Text{}
}

// formField adds the control of field k with its error, and the hints and notes that follow
// particular fields.
func (pb *pageBuilder) formField(fields []field, k int, errText phrase.Text) {
	f := fields[k]
	if f.kind == listField {
		pb.nestedListButton(f, errText)
		return
	}
	if f.id == horizonID {
		pb.horizonControls(f, errText)
		return
	}

	control := pb.control(f)
	control.Error = errText
	if f.lang != "" {
		first := k - slices.Index(languages, f.lang) // a name's fields follow each other in the order of languages
		main := fields[first+slices.Index(languages, pb.officeLang())]
		pb.languageTabs(control, main.get(&pb.draft))
	}

	// A service's form has notes on what its fields do to the rest of the plan. offeredField says
	// where its tile is in the kiosk's menu, and accessField whether it takes tickets or
	// appointments. indexIn returns the service's index from an ID such as "services[2].minutes".
	if f.label == offeredField && control.Hint.Empty() {
		control.Hint = pb.inheritedGroupHint(indexIn(f.id, "services"))
	}

	// beforeEdit names the field that was edited last, if that field also changes other items.
	isJustChosen := pb.beforeEdit.field == f.id
	if f.label == offeredField && isJustChosen {
		pb.madeRoomNotes(indexIn(f.id, "services"))
	}
	if f.label == "minutes" && isWithin(f.id, "services") {
		pb.slotNotes(indexIn(f.id, "services"))
	}
	if f.label == accessField {
		pb.newTimesNote(indexIn(f.id, "services"), isJustChosen)
		pb.inheritedTimesNotes(indexIn(f.id, "services"))
	}
	if f.label == "sun" { // Sunday ends a week's fields
		pb.weekFooter(func() { pb.copyMonday(fields) })
	}
}

// control adds the control that edits a field in the draft, and returns its block.
func (pb *pageBuilder) control(f field) (b *page.Block) {
	switch f.kind {
	case textField:
		b = pb.Field(f.id, f.title(), pb.textOf(f), func(text string) { pb.setText(f, text) })
		b.Multiline = f.isMultiline
		b.Empty = phrase.T(f.emptyKey)
		if f.hasCalendar {
			b.Today = pb.today().String()
		}
	case checkField:
		b = pb.Checkbox(f.id, f.title().Key, f.chosen(&pb.draft)[0] == yesID(true), func(on bool) { pb.choose(f, yesID(on)) })
	default:
		options := f.options(&pb.draft)
		b = pb.dropDown(f.id, f.title(), options, f.chosen(&pb.draft), func(id string) { pb.choose(f, id) })
		b.MultiSelect = f.kind == multiSelectField
		b.Empty = phrase.T(cmp.Or(f.emptyKey, "setup.none_chosen"))
		b.Grid = f.isGrid
	}

	b.HalfWidth = f.isHalfWidth
	b.Hint = phrase.T(f.hintKey)
	b.Form = true
	return b
}

// textOf returns what was typed into a field, or else its value in the draft.
func (m *Model) textOf(f field) string {
	if k := slices.IndexFunc(m.typed, func(t fieldText) bool { return t.id == f.id }); k >= 0 {
		return m.typed[k].text
	}
	return f.displayText(&m.draft, m.lang)
}

// dropDown adds a form's drop-down, and returns its block. chosen has the IDs of the selected
// options, and choose is called with the ID of the option that the user picks.
func (pb *pageBuilder) dropDown(id string, label phrase.Text, options []option, chosen []string, choose func(id string)) *page.Block {
	rows := make([]page.Row, len(options))
	for i, o := range options {
		rows[i] = page.Row{
			ID:     o.id,
			Letter: o.letter,
			Glyph:  o.glyph,
			Text:   o.label(pb.lang),
			Detail: o.description,
			On:     slices.Contains(chosen, o.id),
		}
		if o.description.Empty() {
			rows[i].Detail = phrase.Literal(o.detail.In(pb.lang))
		}
	}

	return pb.Rows(page.Block{Kind: page.Select, ID: id, Text: label, Rows: rows, Form: true}, func(i int) { choose(options[i].id) })
}

// nestedListButton adds the button that opens a field's nested list, followed by the list's error,
// if any.
func (pb *pageBuilder) nestedListButton(f field, errText phrase.Text) {
	label := phrase.Literal(localize(pb.lang, f.title()) + ": " + f.displayText(&pb.draft, pb.lang) + " ›")
	pb.Add(page.Block{
		Kind:  page.Actions,
		ID:    f.id,
		Error: errText,
		Items: []screen.Item{pb.Button(f.id, label, func() { pb.openNestedList(f.id) })},
	})
	if !errText.Empty() {
		pb.Note(page.Warning, errText).ID = f.id + " fault"
	}
}

// languageTabs gives the field of a name its tabs. An empty translation shows the main text, as residents would see it.
// A tab switches the language of all names. It stays chosen from item to item, which helps whoever translates a list.
func (pb *pageBuilder) languageTabs(b *page.Block, main string) {
	name := strings.TrimSuffix(b.ID, pb.editedLang())
	pb.WithOptions(b, builder.OneOf(pb.editedLang(), func(lang string) {
		pb.langTab = slices.Index(pb.tabLanguages(), lang)
		pb.typed = pb.invalidInputs() // the other fields show the draft's values again
		pb.focusOn(name + lang)
	}, languageName, pb.tabLanguages()...))
	if pb.langTab > 0 {
		b.Empty = phrase.Literal(main)
	}
}

// weekFooter adds the hint and the "copy Monday" button that follow the seven fields of a week.
func (pb *pageBuilder) weekFooter(copyMonday func()) {
	pb.Add(page.Block{Kind: page.SecondaryText, ID: "hours_hint", Text: phrase.T("setup.hours_hint")})
	pb.Actions("week_actions", pb.button("copy_monday", "setup.do_week", "", copyMonday))
}

// fieldErrors returns the error of each field, or empty text for a field without one. A problem is
// shown at the first field that it concerns. A text that did not parse takes precedence over a
// problem.
func (m Model) fieldErrors(fields []field, problems []plan.Problem) []phrase.Text {
	errs := make([]phrase.Text, len(fields))
	put := func(path string, why phrase.Text) {
		if k := m.fieldAt(fields, path); k >= 0 && errs[k].Empty() {
			errs[k] = why
		}
	}
	for _, t := range m.invalidInputs() {
		if t.id != m.editedField { // no complaint while the user is still typing
			put(t.id, phrase.T(t.errorKey))
		}
	}

	for _, p := range problems {
		put(p.Path, problemText(p))
	}

	for _, f := range fields {
		if f.kind == textField {
			put(f.id, unprintableError(inOneLine(f.get(&m.draft))))
		}
	}
	return errs
}

// fieldAt returns the index of the field that a path concerns, or -1. A path to a name without a language, such as
// "services[0].name", leads to the field in the office's language.
func (m Model) fieldAt(fields []field, path string) int {
	if k := slices.IndexFunc(fields, func(f field) bool { return f.lang == m.officeLang() && f.covers(path) }); k >= 0 {
		return k
	}
	return slices.IndexFunc(fields, func(f field) bool { return f.covers(path) })
}
