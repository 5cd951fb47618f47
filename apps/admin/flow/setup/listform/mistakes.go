package listform

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/omission"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The page points out three kinds of mistakes in the draft. A problem makes the plan invalid. An invalid
// input is a typed text that did not parse. An omission is something that a valid item lacks, such as a
// desk for a service. This file decides which are shown yet, and where.

// mistakes holds the mistakes in a plan that are shown now.
type mistakes struct {
	plan      *plan.Plan
	problems  []plan.Problem
	inputs    []draft.InvalidInput
	omissions []omission.Omission
}

// mistakes leaves out what the user has not had the chance to get right. A text that is too long is
// always reported at once.
func (pg *Page) mistakes() mistakes {
	shown := mistakes{plan: pg.Plan, omissions: pg.Draft.Omissions()}
	for _, input := range pg.Draft.InvalidInputs() {
		if input.Field != pg.TypingIn {
			shown.inputs = append(shown.inputs, input)
		}
	}
	if len(pg.Draft.Problems()) == 0 {
		return shown
	}

	fields := pg.State.at.Fields(pg.Plan)
	for _, p := range pg.Draft.Problems() {
		if p.Fault == plan.TooLongText || !pg.State.form.defers(p, fields, pg.TypingIn) {
			shown.problems = append(shown.problems, p)
		}
	}
	return shown
}

// defers reports whether a problem is hidden for now: its field is being typed in, or belongs to a new
// item and was not visited yet. fields is the form of the selected item.
func (s formState) defers(p plan.Problem, fields []forms.Field, typingIn string) bool {
	for _, f := range fields {
		if f.Covers(p.Path) && f.ID == typingIn {
			return true
		}
		if f.Covers(p.Path) && slices.Contains(s.visited, f.ID) {
			return false
		}
	}
	return s.newItem != "" && strings.HasPrefix(p.Path+".", s.newItem+".")
}

// byField returns the error of each field of a form, or empty text for a field without one. A field
// shows only its first error, and an invalid input comes before a problem.
func (m mistakes) byField(fields []forms.Field) []phrase.Text {
	errs := make([]phrase.Text, len(fields))
	put := func(path string, why phrase.Text) {
		if k := forms.FieldAt(fields, m.plan, path); k >= 0 && errs[k].Empty() {
			errs[k] = why
		}
	}

	for _, input := range m.inputs {
		put(input.Field, phrase.T(input.Error))
	}
	for _, p := range m.problems {
		put(p.Path, forms.ProblemText(p))
	}
	for _, f := range fields {
		if f.Kind == forms.TextField {
			put(f.ID, forms.UnprintableError(forms.InOneLine(f.Get(m.plan))))
		}
	}
	return errs
}

// byItem returns the most serious warning about each item of a list, by index. Errors are marked last,
// so that they overwrite omissions.
func (m mistakes) byItem(l forms.List) map[int]phrase.Text {
	worst := make(map[int]phrase.Text)
	for _, o := range m.omissions {
		if forms.IsWithin(o.Path, l.Path) {
			worst[forms.IndexIn(o.Path, l.Path)] = phrase.T("setup.lack_short." + string(o.Kind))
		}
	}

	var wrongPaths []string
	for _, p := range m.problems {
		wrongPaths = append(wrongPaths, p.Path)
	}
	for _, input := range m.inputs {
		wrongPaths = append(wrongPaths, input.Field)
	}
	for _, path := range wrongPaths {
		if i, found := itemAt(l, m.plan, path); found {
			worst[i] = phrase.T("setup.to_mend")
		}
	}
	return worst
}

// itemAt returns the index of the list's item that a path concerns. A path without an index, such as
// "rules.order", is looked up among the fields of the items.
func itemAt(l forms.List, p *plan.Plan, path string) (i int, found bool) {
	if strings.HasPrefix(path, l.Path+"[") {
		return forms.IndexIn(path, l.Path), true
	}
	if trail := l.TrailTo(p, path); trail != nil {
		return trail[0].Index, true
	}
	return 0, false
}

// OmissionNotes adds a warning for each omission of the selected item. If offerRemedy is not nil, it may
// add a button to each warning.
func (pg *Page) OmissionNotes(offerRemedy func(omission.Kind, *page.Block)) {
	path := pg.List.Item(pg.Index)
	for _, o := range pg.Draft.Omissions() {
		if o.Path != path {
			continue
		}

		note := pg.Note(page.Warning, phrase.T("setup.lack."+string(o.Kind)))
		note.ID = "lacks_" + string(o.Kind)
		if offerRemedy != nil {
			offerRemedy(o.Kind, note)
		}
	}
}
