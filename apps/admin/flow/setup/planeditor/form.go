package planeditor

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// This file turns the fields of an item, as package forms describes them, into controls. A name has three
// fields in a row, in the order of forms.Languages, but only the field of the chosen language tab is shown.

// itemForm adds the controls for the fields of item i. Rarely used fields are folded away under "More",
// which opens by itself if one of them has an error.
func (pb *pageBuilder) itemForm(l forms.List, i int) {
	fields := l.Form(pb.plan, i)
	errs := pb.mistakes().byField(fields)

	var folded []int // indexes in fields
	isOpen := pb.state.isUnfolded
	for k, f := range fields {
		if f.IsInOtherLanguage(pb.state.editedLang(pb.plan)) || !f.IsShownAt(pb.Office.Level) {
			continue
		}
		if f.Lang != "" && errs[k].Empty() {
			errs[k] = translationError(errs[firstOfName(fields, k):], pb.Lang)
		}

		if isFolded(f, pb.base) {
			folded = append(folded, k)
			isOpen = isOpen || !errs[k].Empty()
		} else {
			pb.formField(fields, k, errs[k], i)
		}
	}
	if folded == nil {
		return
	}

	toggle := func(bool) { pb.state.isUnfolded = !pb.state.isUnfolded }
	pb.Checkbox("more", "setup.more."+string(l.Kind), isOpen, toggle).Kind = page.Fold
	if isOpen {
		for _, k := range folded {
			pb.formField(fields, k, errs[k], i)
		}
	}
}

// isFolded reports whether a field is hidden under "More". For the weights in the order of calls, base,
// the plan in force, decides, so that they do not move while they are typed.
func isFolded(f forms.Field, base *plan.Plan) bool {
	if f.Role != forms.CallWeight {
		return f.IsRare
	}
	own, defaults := base.Rules.Filled(), plan.Rules{}.Filled()
	return own.WeightPreferential == defaults.WeightPreferential && own.WeightBooked == defaults.WeightBooked
}

// firstOfName returns the index of the first of the three fields of the name that field k belongs to.
func firstOfName(fields []forms.Field, k int) int {
	return k - slices.Index(forms.Languages, fields[k].Lang)
}

// translationError returns the first error of a name in any language, with the name of that language.
// errs begins with the errors of the name's fields.
func translationError(errs []phrase.Text, lang string) phrase.Text {
	for n, other := range forms.Languages {
		if !errs[n].Empty() {
			return phrase.Literal(i18n.Localize(lang, forms.LanguageName(other)) + ": " + i18n.Localize(lang, errs[n]))
		}
	}
	return phrase.Text{}
}

// formField adds the control of field k with its error, and what follows particular fields. item is the
// index of the form's item in its list.
func (pb *pageBuilder) formField(fields []forms.Field, k int, errText phrase.Text, item int) {
	f := fields[k]
	if f.Kind == forms.ListField {
		pb.nestedListButton(f, errText)
		return
	}
	if f.Role == forms.SharedHorizon {
		pb.horizonControls(f, errText)
		return
	}

	control := pb.control(f)
	control.Error = errText
	if f.Lang != "" {
		main := fields[firstOfName(fields, k)+slices.Index(forms.Languages, pb.plan.Lang())]
		controls.LanguageTabs{
			OfficeLang: pb.plan.Lang(),
			Tab:        pb.state.langTab,
			Main:       main.Get(pb.plan),
			Choose:     func(tab int) { pb.exits.Report(pb.state.showLangTab(pb.plan, f, tab)) },
		}.AddTo(pb.Builder, control)
	}

	switch f.Role {
	case forms.ServicePlace:
		if control.Hint.Empty() {
			control.Hint = newGroupHint(pb.base, pb.plan, item, pb.Lang)
		}
		pb.AddAll(madeRoomNotes(pb.Draft.BeforeEditOf(f.ID), pb.plan, item, pb.Lang)...)
	case forms.ServiceLength:
		pb.slotNotes(item)
		pb.firstDayOfSlots(pb.plan.Services[item].ID)
	case forms.ServiceAccess:
		pb.timesNotes(item, pb.Draft.BeforeEditOf(f.ID))
	case forms.Sunday:
		controls.WeekFooter(pb.Builder, func() { pb.exits.Report(pb.state.copyMonday(pb.Facts, fields)) })
	}
}

// control adds the control that edits a field, and returns its block.
func (pb *pageBuilder) control(f forms.Field) (b *page.Block) {
	setText := func(text string) { pb.exits.Report(pb.state.setText(pb.Facts, f, text)) }
	choose := func(option string) { pb.exits.Report(pb.state.choose(pb.Facts, f, option)) }

	switch f.Kind {
	case forms.TextField:
		b = pb.Field(f.ID, f.Title(), pb.textOf(f), setText)
		b.Multiline = f.IsMultiline
		b.Empty = phrase.T(f.EmptyKey)
		if f.HasCalendar {
			b.Today = pb.Office.Today().String()
		}
	case forms.CheckField:
		b = pb.Checkbox(f.ID, f.Title().Key, f.IsTicked(pb.plan), func(on bool) { choose(forms.YesID(on)) })
	default:
		dropDown := controls.DropDown{ID: f.ID, Label: f.Title(), Options: f.Options(pb.plan), Chosen: f.Chosen(pb.plan), Choose: choose}
		b = dropDown.Add(pb.Builder, pb.Lang)
		b.MultiSelect = f.Kind == forms.MultiSelectField
		b.Empty = phrase.T(cmp.Or(f.EmptyKey, "setup.none_chosen"))
		b.Grid = f.IsGrid
	}

	b.HalfWidth = f.IsHalfWidth
	b.Hint = phrase.T(f.HintKey)
	b.Form = true
	return b
}

// textOf returns what was typed into a field, or else its value in the edited plan.
func (pb *pageBuilder) textOf(f forms.Field) string {
	if text, isInvalid := pb.Draft.InvalidText(f.ID); isInvalid {
		return text
	}
	if text, isTyped := pb.state.form.typed[f.ID]; isTyped {
		return text
	}

	text := f.DisplayText(pb.plan, pb.Lang)
	if f.Role == forms.OfferFirstDay && !pb.plan.Appointments[forms.IndexIn(f.ID, "appointments")].ChangesAfter(pb.Office.Today()) {
		return "" // that day has come, so a further change applies from today
	}
	return text
}

// nestedListButton adds the button that opens a field's nested list, followed by the list's error,
// if any.
func (pb *pageBuilder) nestedListButton(f forms.Field, errText phrase.Text) {
	label := phrase.Literal(i18n.Localize(pb.Lang, f.Title()) + ": " + f.DisplayText(pb.plan, pb.Lang) + " ›")
	pb.Add(page.Block{
		Kind:  page.Actions,
		ID:    f.ID,
		Error: errText,
		Items: []screen.Item{pb.Button(f.ID, label, func() { pb.exits.Report(pb.state.openNestedList(f.ID)) })},
	})
	if !errText.Empty() {
		pb.Note(page.Warning, errText).ID = f.ID + " fault"
	}
}
