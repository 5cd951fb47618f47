package draft

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A field of a form edits the draft through this file. A text that does not parse, such as "abc" for a
// number of minutes, cannot go into the plan. The draft keeps it under its field's ID until it is
// corrected, and cannot be applied meanwhile.
//
// In every function here, now is the present time in the office's time zone.

// InvalidInput is a field text that did not parse.
type InvalidInput struct {
	Field string `json:"Field"` // the field's ID
	Text  string `json:"Text"`
	Error string `json:"Fault"` // a key in the catalogue of texts
}

// InvalidInputs returns the texts that did not parse, the latest last.
func (d *Draft) InvalidInputs() []InvalidInput { return d.invalid }

// InvalidText returns the text of a field that did not parse, or false if the field has none.
func (d *Draft) InvalidText(fieldID string) (string, bool) {
	for _, input := range d.invalid {
		if input.Field == fieldID {
			return input.Text, true
		}
	}
	return "", false
}

// SetText takes the new text of a field.
func (d *Draft) SetText(now time.Time, f forms.Field, text string) {
	context := forms.Context{Base: d.base, Today: dateOf(now)}
	var isValid bool
	d.editField(now, f, func(p *plan.Plan) { isValid = f.Set(p, text, context) })
	d.noteInput(f, text, isValid)
}

// RetryText tries again a text that was refused, since another edit may have made it valid. For
// example, the only open day can be emptied once another day has hours.
func (d *Draft) RetryText(now time.Time, f forms.Field, text string) {
	retried := edit.Clone(*d.plan)
	isValid := f.Set(&retried, text, forms.Context{Base: d.base, Today: dateOf(now)})
	if isValid {
		d.Edit(now, func(p *plan.Plan) { *p = retried })
	}
	d.noteInput(f, text, isValid)
}

// noteInput forgets a field's invalid text, and keeps the new text instead if that is invalid too.
func (d *Draft) noteInput(f forms.Field, text string, isValid bool) {
	d.invalid = slices.DeleteFunc(slices.Clone(d.invalid), func(input InvalidInput) bool { return input.Field == f.ID })
	if !isValid && f.ParseErrorKey != "" {
		d.invalid = append(d.invalid, InvalidInput{Field: f.ID, Text: text, Error: f.ErrorKey(text)})
	}
}

// ForgetInputs drops the invalid texts at a path and below it.
func (d *Draft) ForgetInputs(path string) {
	d.invalid = slices.DeleteFunc(slices.Clone(d.invalid), func(input InvalidInput) bool { return forms.IsWithin(input.Field, path) })
}

// Choose selects an option of a field, or toggles it in a field that allows several.
func (d *Draft) Choose(now time.Time, f forms.Field, option string) {
	before := d.plan
	d.editField(now, f, func(p *plan.Plan) { f.Choose(d.base, p, option) })
	d.remapInputs(before)
}

// Rearrange is like [Draft.Edit], for a change that may move or remove items.
func (d *Draft) Rearrange(now time.Time, change Change) {
	before := d.plan
	d.Edit(now, change)
	d.remapInputs(before)
}

// remapInputs lets the invalid texts follow their fields, whose IDs contain the indexes of items.
// before is the plan in which they were typed. The texts of fields that are gone are dropped.
func (d *Draft) remapInputs(before *plan.Plan) {
	var kept []InvalidInput
	for _, input := range d.invalid {
		if id, exists := forms.RemapID(before, d.plan, input.Field); exists {
			input.Field = id
			kept = append(kept, input)
		}
	}
	d.invalid = kept
}

// provisionalEdit is the latest edit, if it was made in a field that also changes other items. The
// next edit of the same field replaces it, so that a half-typed text or a corrected choice leaves no
// trace. Any other edit makes it final.
type provisionalEdit struct {
	fieldID string
	before  *plan.Plan
}

// editField applies a change on behalf of a field.
func (d *Draft) editField(now time.Time, f forms.Field, change Change) {
	if before := d.BeforeEditOf(f.ID); before != nil {
		d.plan = before
	}

	before := d.plan
	d.Edit(now, change)
	if f.ChangesOthers {
		d.provisional = provisionalEdit{fieldID: f.ID, before: before}
	}
}

// BeforeEditOf returns the plan as it was before a field's provisional edit, or nil if there is none.
func (d *Draft) BeforeEditOf(fieldID string) *plan.Plan {
	if d.provisional.fieldID != fieldID {
		return nil
	}
	return d.provisional.before
}

// Settle makes the provisional edit final.
func (d *Draft) Settle() { d.provisional = provisionalEdit{} }
