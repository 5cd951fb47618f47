package newdepartment

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/office/plan"
)

// Form is the state of the page.
type Form struct {
	typed   answers
	langTab int      // the tab of the language that the names show
	visited []string // the IDs of the controls that the focus has left; only they show errors
}

// answers is what the user has typed and chosen, before it is tidied and parsed.
type answers struct {
	name, firstService            plan.Names
	minutes, letters, desks, room string
	site                          plan.SiteID
}

// Office is where the department will be added.
type Office struct {
	Plan *plan.Plan

	// Letters is the plan whose ticket letters are taken. It is Plan, except in the guide, where it
	// also has the departments that are left out for now.
	Letters *plan.Plan
}

// New returns a form for a department in a building of an office.
func New(o Office, site plan.SiteID) Form {
	return Form{typed: answers{minutes: "10", letters: freeLetters(o.Letters), desks: "1", site: site}}
}

// Reopened returns the form with its answers, as it is shown when the user comes back to it.
func (f Form) Reopened() Form { return Form{typed: f.typed} }

// Left returns the form after the focus has left a control.
func (f Form) Left(id string) Form {
	f.visited = append(slices.Clip(f.visited), id)
	return f
}

// department parses the answers. A number that is not valid becomes 0.
func (a answers) department() Department {
	d := Department{Site: a.site, Room: plan.Tidy(a.room), Letters: forms.TidyLetters(a.letters)}
	for _, lang := range forms.Languages {
		*d.Name.At(lang) = plan.Tidy(plaintext.Decode(*a.name.At(lang)))
		*d.FirstService.At(lang) = plan.Tidy(plaintext.Decode(*a.firstService.At(lang)))
	}
	forms.SetNumber(&d.Minutes, a.minutes, 0)
	forms.SetNumber(&d.Desks, a.desks, 0)
	return d
}

// mistakes has the error of each text field, or empty text for a field that is right.
type mistakes struct{ name, firstService, minutes, letters, desks, room phrase.Text }

// check validates a department that is to join an office.
func check(d Department, o Office) mistakes {
	alone := d.alone(o.Plan.Lang())
	problems := append(alone.Check(), alone.TooLong()...)
	m := mistakes{
		name:         lastProblemAt(problems, "departments[0].name"),
		firstService: lastProblemAt(problems, "services[0].name"),
		minutes:      lastProblemAt(problems, "services[0].minutes"),
		letters:      lastProblemAt(problems, "series[0]"),
		room:         lastProblemAt(problems, "departments[0].room"),
	}

	isNamesake := func(other plan.Department) bool {
		return other.Site == d.Site && strings.EqualFold(other.Name.Main(), d.Name.Main())
	}
	if slices.ContainsFunc(o.Plan.Departments, isNamesake) {
		m.name = phrase.T("setup.fault_department_name")
	}
	if forms.ServicesWith(o.Letters, d.Letters) > 0 {
		m.letters = phrase.T("setup.fault_letters")
	}
	if d.Desks < 1 || d.Desks > MaxDesks {
		m.desks = phrase.T("problem.out_of_range", "From", "1", "To", strconv.Itoa(MaxDesks))
	}
	return m
}

// lastProblemAt describes the last problem at a path or below it, or returns empty text.
func lastProblemAt(problems []plan.Problem, path string) phrase.Text {
	for _, p := range slices.Backward(problems) {
		if forms.IsWithin(p.Path, path) {
			return forms.ProblemText(p)
		}
	}
	return phrase.Text{}
}
