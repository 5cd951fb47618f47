package listform

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// This file has the actions of the fields in the selected item's form. Each edits its own copy of the
// draft, in f, and returns it.

// setText takes the new text of a field. The field goes on showing it exactly as it was typed.
func (m *Model) setText(f Facts, field Field, text string) Result {
	d := &f.Draft
	now := f.Office.Time()
	d.SetText(now, field.Field, text)
	m.form.typed = m.form.typed.With(page.Typed{ID: field.ID, Text: text})
	m.isUnfolded = m.isUnfolded || field.IsRare // editing a field under "More" keeps that section open

	// The form's other texts that were refused may be valid now.
	for _, input := range d.InvalidInputs() {
		if other, isOnForm := m.fieldByID(d.Plan(), input.Field); isOnForm && other.ID != field.ID {
			d.RetryText(now, other, input.Text)
			m.form.typed = m.form.typed.With(page.Typed{ID: other.ID, Text: input.Text})
		}
	}

	if field.AfterTyping != nil {
		d.Edit(now, field.AfterTyping)
	}
	return Result{Draft: d}
}

// Typed returns the text that the user has typed into a field of the form, or false if there is none.
func (m *Model) Typed(fieldID string) (string, bool) {
	text, isTyped := m.form.typed[fieldID]
	return text, isTyped
}

// ForgetTyped makes the fields of the form show the draft's values again.
func (m *Model) ForgetTyped() { m.form.typed = nil }

// fieldByID returns a field of the selected item's form in p, or false if there is none.
func (m *Model) fieldByID(p *plan.Plan, id string) (forms.Field, bool) {
	for _, field := range m.at.Fields(p) {
		if field.ID == id {
			return field, true
		}
	}
	return forms.Field{}, false
}

// choose selects an option of a field, or toggles it in a field that allows several.
func (m *Model) choose(f Facts, field forms.Field, option string) Result {
	f.Draft.Choose(f.Office.Time(), field, option)
	m.ForgetTyped()
	m.isUnfolded = m.isUnfolded || field.IsRare
	if field.Role == forms.OfficeLanguage {
		m.langTab = 0
	}
	return Result{Draft: &f.Draft}
}

// showLangTab makes all names show another language. The focus stays in the name whose tab was used.
func (m *Model) showLangTab(p *plan.Plan, name forms.Field, tab int) Result {
	m.langTab = tab
	m.ForgetTyped()
	return Result{Focus: strings.TrimSuffix(name.ID, name.Lang) + m.EditedLang(p)}
}

// copyMonday copies Monday's hours, if they are valid, to the other working days of a form.
func (m *Model) copyMonday(f Facts, fields []forms.Field) Result {
	first := slices.IndexFunc(fields, func(field forms.Field) bool { return field.Role == forms.Monday })
	monday := fields[first]
	if _, isInvalid := f.Draft.InvalidText(monday.ID); isInvalid {
		return Result{Notice: Warn(phrase.T("setup.line_problems"))}
	}

	tuesdayToFriday := fields[first+1 : first+5]
	for _, day := range tuesdayToFriday {
		day, _ = m.fieldByID(f.Draft.Plan(), day.ID) // its error text depends on the days copied before it
		f.Draft = *m.setText(f, Field{Field: day}, monday.Get(f.Draft.Plan())).Draft
	}
	m.ResetForm()
	return Result{Draft: &f.Draft}
}

// LeaveField notes that the focus has left a field, which from now on shows its errors.
func (m *Model) LeaveField(id string) { m.form.visited = append(slices.Clip(m.form.visited), id) }
