// Package listform has what the pages that edit an office's configuration, its plan, have in common: the
// tabs, a table of items such as services, and the selected item's form. It draws them as package forms
// describes them, and knows no particular kind of item. Package planeditor composes each page from them.
//
// The [Model] holds only the selection and the state of the form. The plan is in a draft, of which a
// [Page] gets a copy among its [Facts]. Each control is bound to an action, which may change the model,
// and returns everything else as a [Result], including any change to the draft. The actions are in
// selection.go, items.go and fields.go. The other files only draw.
package listform

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// Model is the selection and the state of the form. It is a value: changing a copy leaves the original
// as it was.
type Model struct {
	at      forms.Position                     // the part that is shown, and its selected item
	visited map[section.NavItem]forms.Position // where the user left each item of the sidebar

	// These two stay from item to item, which helps whoever translates a list.
	langTab    int  // the tab of the language that names show; 0 is the office's
	isUnfolded bool // forms show their rare fields

	form formState
}

// formState is what is remembered about the selected item's form. Selecting another item clears it.
type formState struct {
	id      FormID
	typed   page.Fields // texts exactly as they were typed, by field ID
	visited []string    // the IDs of the fields that the focus has left
	newItem string      // the item's path if it was just added, which defers its errors
}

// FormID identifies one use of a form. It changes whenever the form starts afresh, as when another item
// is selected. A page that remembers something about its form stores the ID beside it.
type FormID int

// New returns the model at the first part of the plan.
func New() Model { return Model{at: forms.StartOf(forms.Parts[0], new(plan.Plan))} }

// Facts is what a page needs to know. An action edits its own copy of the draft, and returns it.
type Facts struct {
	Draft    draft.Draft
	Office   live.Office
	Lang     string // of the window
	Folder   string // where file dialogs begin
	TypingIn string // the ID of the field that the user is typing in, whose errors are deferred

	// OnlyFields is set when the page is built just to handle a typed letter. What is costly to build
	// is then left out.
	OnlyFields bool
}

// Edited returns the result of an action that only applies a change to the draft.
func (f Facts) Edited(change draft.Change) Result {
	f.Draft.Edit(f.Office.Time(), change)
	return Result{Draft: &f.Draft}
}

// Intent is a side effect that a page requests.
type Intent = any

// Result is what an action does beyond the page's own state. Each field is optional.
type Result struct {
	Draft     *draft.Draft // the draft with the action's change
	IsNewView bool         // another part or list is shown now
	Focus     string       // the ID of the control that gets the keyboard focus
	Notice    page.StatusLine
	Intent    Intent
}

// Exits is how a page reports what the user has done.
type Exits struct {
	Report func(Result)

	// These begin the import of a spreadsheet, which has a page of its own.
	ImportList, PasteList func()
}

// Inform returns a notice for a [Result].
func Inform(text phrase.Text) page.StatusLine { return page.StatusLine{Text: text} }

// Warn returns a warning for a [Result].
func Warn(text phrase.Text) page.StatusLine {
	return page.StatusLine{Severity: page.Warning, Text: text}
}

// FormID returns the ID of the form that is shown.
func (m *Model) FormID() FormID { return m.form.id }

// NewItem returns the path of the selected item if it was just added, and otherwise "".
func (m *Model) NewItem() string { return m.form.newItem }

// IsUnfolded reports whether the user has opened "More", which has the rare fields.
func (m *Model) IsUnfolded() bool { return m.isUnfolded }

// EditedLang returns the language of the names that the forms of p show.
func (m *Model) EditedLang(p *plan.Plan) string { return controls.TabLang(p.Lang(), m.langTab) }
