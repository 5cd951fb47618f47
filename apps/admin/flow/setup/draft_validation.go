package setup

import (
	"reflect"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// validation is the cached result of checking the draft. It is computed once after each change, and
// not each time a page is built. Setting it to its zero value makes [Model.validate] compute it
// again.
type validation struct {
	isCurrent bool           // the fields below describe the present draft
	differs   bool           // the draft differs from the plan in force
	isCounted bool           // Model.changes is exact
	problems  []plan.Problem // they prevent applying the draft
	omissions []omission     // they only cause warnings
	days      *reviewedDays  // nil until a review needs them
}

// validate brings the validation and the count of changes up to date.
func (m *Model) validate() {
	if !m.validation.isCurrent {
		m.validation = validation{isCurrent: true, differs: differ(m.base, m.draft), omissions: omissionsIn(&m.draft)}
		if m.validation.differs {
			m.validation.problems = m.findProblems()
		}
	}

	// Counting is costly, and further letters in the same field are still the same change. So the
	// count is not repeated while the user types in the field in which it was last taken. isCounted
	// stays false meanwhile, so the count is taken again once the user leaves that field.
	isStillTyping := m.editedField != "" && m.editedField == m.countedField
	switch {
	case !m.validation.differs:
		m.changes = 0
		m.countedField = ""
		m.fileCalendar = nil
	case !m.validation.isCounted && !isStillTyping:
		m.changes = max(1, len(Changes(&m.base, &m.draft, m.activity, m.lang))) // the plans differ, even if no form shows how
		m.countedField = m.editedField
		m.validation.isCounted = true
	}
}

// hasProblemAt reports whether something is wrong at a path or below it.
func hasProblemAt(problems []plan.Problem, path string) bool {
	return slices.ContainsFunc(problems, func(p plan.Problem) bool { return isWithin(p.Path, path) })
}

// hasProblems reports whether something is wrong with the draft, or with a typed text.
func (m Model) hasProblems() bool { return len(m.validation.problems)+len(m.invalidInputs()) > 0 }

// hasChanges reports whether there are unapplied changes or invalid field texts.
func (m Model) hasChanges() bool { return m.validation.differs || len(m.invalidInputs()) > 0 }

// problemText describes a validation problem. A lower bound of plan.None is shown as 0, which is
// how it is typed in a form.
func problemText(p plan.Problem) phrase.Text {
	return phrase.T("problem."+string(p.Fault), "From", itoa(max(0, p.From)), "To", itoa(p.To))
}

// unprintableError returns an error message that locates the first character which residents would
// not see. It returns empty text if there is no such character.
func unprintableError(text string) phrase.Text {
	before, found := plan.Unshown(text)
	letters := []rune(before)
	switch {
	case !found:
		return phrase.Text{}
	case before == "":
		return phrase.T("setup.fault_first_sign")
	default:
		const maxQuoted = 20 // letters before the character
		return phrase.T("setup.fault_sign", "Before", string(letters[max(0, len(letters)-maxQuoted):]))
	}
}

// differ reports whether two plans differ, ignoring their revisions.
func differ(a, b plan.Plan) bool {
	a.Revision = b.Revision
	a.Rules.Order = orderOf(a.Rules)
	b.Rules.Order = orderOf(b.Rules) // an empty order equals the default
	return !reflect.DeepEqual(a, b)
}

// findProblems returns the draft's validation errors.
func (m Model) findProblems() []plan.Problem {
	p := m.draft                    // Check does not modify it
	p.Revision = max(1, p.Revision) // a first plan has no revision until it is sent

	// Some problems are rewritten for the forms: those of holidays get the paths of their fields,
	// and a role whose departments or units are not chosen yet asks for that choice.
	all := withHolidayPaths(withLimitRequests(p.Check()))

	tooLong := p.TooLong()
	if len(tooLong) == 0 {
		return all
	}
	inForce := m.base.TooLong() // overlong texts that the plan in force already has may stay
	return append(all, slices.DeleteFunc(tooLong, func(long plan.Problem) bool {
		return slices.ContainsFunc(inForce, func(b plan.Problem) bool { return b.Path == long.Path && b.Text == long.Text })
	})...)
}

// visibleProblems returns the problems to show beside the form. It omits those of the field being
// edited and of a new item's unvisited fields. A text that is too long is always reported at once.
func (m Model) visibleProblems() (visible []plan.Problem) {
	fields := m.selectedFields()
	for _, p := range m.validation.problems {
		if p.Fault == plan.TooLongText || !m.isDeferred(p, fields) {
			visible = append(visible, p)
		}
	}
	return visible
}

// isDeferred reports whether a problem is hidden for now, because the user has not had the chance
// to get its field right. fields is the form of the selected item.
func (m Model) isDeferred(p plan.Problem, fields []field) bool {
	for _, f := range fields {
		if f.covers(p.Path) && f.id == m.editedField {
			return true
		}
		if f.covers(p.Path) && slices.Contains(m.visitedFields, f.id) {
			return false
		}
	}

	// Any other problem is deferred if it concerns the item that was just added.
	return m.newItem != "" && strings.HasPrefix(p.Path+".", m.newItem+".")
}
