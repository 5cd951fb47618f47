// Package guide is the pages that create the first configuration, or plan, of a new office. The first
// step asks for the office's name, kind, language and hours. The kind selects a preset of departments
// and services (presets.go), and the second step asks how many desks each department has.
//
// [Answers] is the whole state of the guide, and [Answers.Compose] turns it into a plan.
package guide

import (
	"reflect"
	"slices"
	"strconv"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/newdepartment"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Answers holds the answers that set up a new office. They are stored like a draft.
type Answers struct {
	Name             string        `json:"Name"`
	Lang             string        `json:"Lang,omitempty"`  // the office's language; Polish if empty, whatever the window's is
	Zone             string        `json:"Zone,omitempty"`  // if empty, the language's default time zone
	Kind             string        `json:"Kind,omitempty"`  // ID of a preset; the first if unknown
	Hours            page.Fields   `json:"Hours,omitempty"` // typed hours by weekday; other days have the default
	Desks            page.Fields   `json:"Desks,omitempty"` // number of desks by department; 0 leaves it out
	AddedDepartments []page.Fields `json:"Own,omitempty"`   // in the form of newdepartment.Department.Stored
	FrontOffice      string        `json:"Front,omitempty"` // ID of the department that helps residents; see frontOffice
	AtSecondStep     bool          `json:"Second,omitempty"`
}

// IsBegun reports whether there is any answer.
func (a Answers) IsBegun() bool { return !reflect.DeepEqual(a, Answers{}) }

// kind returns the index of the chosen preset.
func (a Answers) kind() int {
	return max(0, slices.IndexFunc(presets, func(p preset) bool { return p.id == a.Kind }))
}

func (a Answers) lang() string     { return plan.Languages(a.Lang)[0] }
func (a Answers) name() plan.Names { return plan.NameIn(a.Lang, plan.Tidy(a.Name)) }
func (a Answers) inPoland() bool   { return a.zone() == plan.UsualZone("") }

// zone returns the office's time zone. An office whose language is Polish always has Poland's.
func (a Answers) zone() string {
	if a.lang() == "pl" || a.Zone == "" {
		return plan.UsualZone(a.Lang)
	}
	return a.Zone
}

// preset returns the departments of the chosen kind of office. Outside Poland, it leaves out the
// service for PESEL, the Polish personal number.
func (a Answers) preset() []presetDepartment {
	all := slices.Clone(presets[a.kind()].departments)
	for i, d := range all {
		all[i].services = slices.DeleteFunc(slices.Clone(d.services), func(s presetService) bool {
			return s.id == "pesel" && !a.inPoland()
		})
	}
	return all
}

// departments returns the preset's departments that have at least one desk.
func (a Answers) departments() []presetDepartment {
	return slices.DeleteFunc(a.preset(), func(d presetDepartment) bool { return a.desksOf(d.id, 1) == 0 })
}

// desksOf returns the number of desks chosen for a department, or byDefault if none was chosen.
func (a Answers) desksOf(id string, byDefault int) int {
	text, isChosen := a.Desks[id]
	if !isChosen {
		return byDefault
	}

	var desks int
	forms.SetNumber(&desks, text, 0)
	return min(desks, newdepartment.MaxDesks)
}

// addedDepartment is a department that the user has added, with the number of desks that it has now.
type addedDepartment struct {
	newdepartment.Department
	id string // its key in Answers.Desks
}

func (a Answers) added() (all []addedDepartment) {
	for i, stored := range a.AddedDepartments {
		d := addedDepartment{newdepartment.FromStored(stored), "own-" + strconv.Itoa(i)}
		d.Desks = a.desksOf(d.id, d.Desks)
		all = append(all, d)
	}
	return all
}

// AddDepartment adds a department of the user's own.
func (a *Answers) AddDepartment(d newdepartment.Department) {
	a.AddedDepartments = append(slices.Clip(a.AddedDepartments), d.Stored())
}

// Office returns the office that a further department would join.
func (a Answers) Office() newdepartment.Office {
	chosen := a.Compose()
	a.Desks = nil // in this copy, no department is left out for having no desks
	return newdepartment.Office{Plan: &chosen, Letters: new(a.Compose())}
}

// hoursOn returns the text of the hours of a weekday, such as "mon". By default, the office is open
// from 8:00 to 16:00 on Monday to Friday.
func (a Answers) hoursOn(day string) string {
	if text, typed := a.Hours[day]; typed || day == "sat" || day == "sun" {
		return text
	}
	return calendartext.FormatHours(calendar.Span{From: 8 * 60, To: 16 * 60})
}

// week returns the parsed hours of all weekdays.
func (a Answers) week() (w calendar.Week) {
	for _, d := range forms.Weekdays {
		w[d.Day], _ = calendartext.ParseHours(a.hoursOn(d.Name))
	}
	return w
}

// frontOffice returns the department to which p should send residents for help: the chosen one, or
// else the first. It returns "" if p has no departments, or one is recognised as the front office
// by its name.
func (a Answers) frontOffice(p *plan.Plan) plan.DepartmentID {
	if _, named := p.FrontDepartment(); named || len(p.Departments) == 0 {
		return ""
	}
	if chosen, ok := p.Department(plan.DepartmentID(a.FrontOffice)); ok {
		return chosen.ID
	}
	return p.Departments[0].ID
}

// tooLong returns the problem of an office's name that is too long, if any.
func (a Answers) tooLong() []plan.Problem {
	return (&plan.Plan{Name: a.name()}).TooLong()
}

// incompleteReason returns why the step is incomplete, or empty text.
func (a Answers) incompleteReason() phrase.Text {
	for _, d := range forms.Weekdays {
		if _, ok := calendartext.ParseHours(a.hoursOn(d.Name)); !ok {
			return phrase.T("setup.line_hours")
		}
	}

	switch {
	case plan.Tidy(a.Name) == "":
		return phrase.T("setup.line_no_name")
	case len(a.tooLong()) > 0:
		return phrase.T("setup.line_problems")
	case a.week() == calendar.Week{}:
		return phrase.T("setup.line_never_open")
	case a.AtSecondStep && len(a.Compose().Departments) == 0:
		return phrase.T("setup.line_no_department")
	}
	return phrase.Text{}
}

func (a *Answers) setHours(day, text string) { a.Hours = a.Hours.With(page.Typed{ID: day, Text: text}) }

// copyMonday copies Monday's hours to the days from Tuesday to Friday.
func (a *Answers) copyMonday() {
	for _, d := range forms.Weekdays[1:5] {
		a.setHours(d.Name, a.hoursOn("mon"))
	}
}
