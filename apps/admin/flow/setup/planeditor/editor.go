// Package planeditor is the page on which services, departments, desks, people and the other parts of an
// office's configuration, its plan, are edited. It shows a table of items beside the selected item's
// form, both as package forms describes them.
//
// The [Model] holds only the selection and the state of the form. The plan is in a draft, which the
// page gets among its [Facts]. Each control is bound to an action: a method of the model that changes
// the model, and returns everything else as a [Result]. The actions are in selection.go, items.go and
// fields.go. The other files only draw, or have the controls of one kind of item.
package planeditor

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

// Model is the page's own state. It is a value: changing a copy leaves the original as it was.
type Model struct {
	at      forms.Position                     // the part that is shown, and its selected item
	visited map[section.NavItem]forms.Position // where the user left each item of the sidebar

	// These two stay from item to item, which helps whoever translates a list.
	langTab    int  // the tab of the language that names show; 0 is the office's
	isUnfolded bool // forms show their rare fields

	form  formState
	crest ReadCrest // the request whose result is awaited
}

// formState is what the page remembers about the selected item's form. Selecting another item clears it.
type formState struct {
	typed          page.Fields    // texts exactly as they were typed, by field ID
	visited        []string       // the IDs of the fields that the focus has left
	newItem        string         // the item's path if it was just added, which defers its errors
	dayCopies      int            // how many items were appended for the further days of its date
	untickedOffers []plan.OfferID // the offers that the shared horizon field leaves alone
}

// New returns the page at the first part of the plan.
func New() Model { return Model{at: forms.StartOf(forms.Parts[0], new(plan.Plan))} }

// Facts is what the page needs to know. An action edits its own copy of the draft, and returns it.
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

// Intent is a side effect that the page requests.
type Intent = any

// Result is what an action does beyond the page's own state. Each field is optional.
type Result struct {
	Draft     *draft.Draft // the draft with the action's change
	IsNewView bool         // another part or list is shown now
	Focus     string       // the ID of the control that gets the keyboard focus
	Notice    page.StatusLine
	Intent    Intent
}

// Exits is how the page reports what the user has done.
type Exits struct {
	Report func(Result)

	// These begin tasks that have pages of their own.
	AddDepartment, ImportList, PasteList func()
}

func inform(text phrase.Text) page.StatusLine { return page.StatusLine{Text: text} }
func warn(text phrase.Text) page.StatusLine {
	return page.StatusLine{Severity: page.Warning, Text: text}
}

// editedLang returns the language of the names that the forms of p show.
func (m *Model) editedLang(p *plan.Plan) string { return controls.TabLang(p.Lang(), m.langTab) }
