package draft

import (
	"reflect"
	"slices"

	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/live"
	"okienko/apps/admin/flow/setup/omission"
	"okienko/office/plan"
)

// validation is the result of checking the edited plan. It is computed once after each change, and not
// each time a page is built.
type validation struct {
	differs   bool                // the edited plan differs from base, the plan in force
	problems  []plan.Problem      // they prevent applying it
	omissions []omission.Omission // they only cause warnings
}

func validate(base, edited *plan.Plan) validation {
	v := validation{differs: Differ(*base, *edited), omissions: omission.In(edited)}
	if v.differs {
		v.problems = findProblems(base, *edited)
	}
	return v
}

// Differ reports whether two plans differ, ignoring their revisions.
func Differ(a, b plan.Plan) bool {
	a.Revision = b.Revision
	a.Rules.Order = forms.OrderOf(a.Rules)
	b.Rules.Order = forms.OrderOf(b.Rules) // an empty order equals the default
	return !reflect.DeepEqual(a, b)
}

// findProblems returns what the office would refuse in p.
func findProblems(base *plan.Plan, p plan.Plan) []plan.Problem {
	p.Revision = max(1, p.Revision) // a first plan has no revision until it is sent
	all := forms.WithFormPaths(p.Check())

	tooLong := p.TooLong()
	if len(tooLong) == 0 {
		return all
	}

	// An overlong text that the plan in force already has may stay.
	inForce := base.TooLong()
	for _, long := range tooLong {
		if !slices.ContainsFunc(inForce, func(old plan.Problem) bool { return old.Path == long.Path && old.Text == long.Text }) {
			all = append(all, long)
		}
	}
	return all
}

// Differs reports whether the edited plan differs from the plan in force.
func (d *Draft) Differs() bool { return d.validation.differs }

// HasChanges reports whether the plan differs, or a typed text did not parse.
func (d *Draft) HasChanges() bool { return d.validation.differs || len(d.invalid) > 0 }

// Problems returns what the office would refuse in the edited plan.
func (d *Draft) Problems() []plan.Problem { return d.validation.problems }

// HasProblems reports whether the plan has problems, or a typed text did not parse.
func (d *Draft) HasProblems() bool { return len(d.validation.problems)+len(d.invalid) > 0 }

// Omissions returns what the items of the edited plan need in order to be useful.
func (d *Draft) Omissions() []omission.Omission { return d.validation.omissions }

// changeCount is the number of differences between the two plans, as it was last counted.
type changeCount struct {
	n       int
	isExact bool   // the plan has not changed since
	fieldID string // the field that was being typed in at the time, if any
}

// CountChanges brings [Draft.ChangeCount] up to date. typingIn is the ID of the field that the user is
// typing in, or "". Counting is costly, and further letters in one field are still the same change.
// So the count waits while the user types in the field in which it was last taken.
func (d *Draft) CountChanges(typingIn string) {
	isStillTyping := typingIn != "" && typingIn == d.count.fieldID
	if d.count.isExact || isStillTyping || !d.validation.differs {
		return
	}

	// The plans differ, even if no form shows how. The language does not affect the number.
	n := max(1, len(changes.Between(d.base, d.plan, live.Activity{}, d.plan.Lang())))
	d.count = changeCount{n: n, isExact: true, fieldID: typingIn}
}

// ChangeCount returns the number of unapplied changes, including the texts that did not parse.
func (d *Draft) ChangeCount() int { return d.count.n + len(d.invalid) }
