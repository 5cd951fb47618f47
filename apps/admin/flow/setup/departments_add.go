package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A department is of no use without a service, desks and ticket letters, so a new one has a page of
// its own that asks for all of them. The page is opened both from the list of departments and from
// the guide for a new office. Its answers stay in Model.department, as texts by field ID, until the
// user presses Add.

// maxDesks is the most desks that a new department can begin with.
const maxDesks = 20

// beginDepartment opens the form for a new department. An unfinished form keeps its answers.
func (m *Model) beginDepartment() {
	p := m.departmentPlan()
	if m.department == nil {
		m.department = page.Fields{
			"letters": freeLetters(p),
			"minutes": "10",
			"desks":   "1",
			"site":    string(p.Sites[0].ID),
		}
		if l, i, selected := m.selectedItem(); selected && l.kind == "department" {
			m.department["site"] = string(m.draft.Departments[i].Site)
		}
	}

	m.langTab = 0
	m.resetForm()
	m.openPage(departmentPageID)
}

// departmentPlan returns the plan that the department will join. That is the draft, unless the
// office has no plan yet (its revision is 0). Then it is the plan that the guide would create,
// including the departments that are left out for now, so that their ticket letters count as taken.
func (m Model) departmentPlan() *plan.Plan {
	if m.base.Revision > 0 {
		return &m.draft
	}

	m.guide.Desks = nil // in this copy of the model, no department is left out for having zero desks
	p := m.guide.compose()
	return &p
}

// freeLetters returns the first letter that no series of tickets has. Once the single letters are
// used up, it returns two letters.
func freeLetters(p *plan.Plan) string {
	const alphabet = 26
	letters := edit.NextLetter(p)
	for n := 0; letters == "" || servicesWith(p, letters) > 0; n++ {
		letters = string([]rune{'A' + rune(n/alphabet), 'A' + rune(n%alphabet)}) // AA, AB, … AZ, BA
	}
	return letters
}

// namesIn returns the name that the fields "id.pl", "id.en" and "id.uk" contain.
func namesIn(f page.Fields, id string) (names plan.Names) {
	for _, lang := range languages {
		*names.At(lang) = plan.Tidy(plaintext.Decode(f[id+"."+lang]))
	}
	return names
}

// numberIn returns a field's number, or 0 if it has none.
func numberIn(f page.Fields, id string) (n int) {
	setNumber(&n, f[id], 0)
	return n
}

// addDepartment adds to p the department that the form f describes, with its first service, its
// series of tickets and a number of desks.
func addDepartment(p *plan.Plan, f page.Fields, desks int) {
	newID := edit.NewIDs(p)
	department, service := departmentOf(f, newID(), newID())

	// The letters were free when the form was filled in. But the guide adds its departments anew
	// each time it builds a plan, and the user may since have chosen a kind of office that uses
	// these letters.
	if servicesWith(p, service.Series) > 0 {
		service.Series = freeLetters(p)
	}
	if _, exists := p.SeriesOf(service.Series); !exists {
		p.Series = append(p.Series, fullSeries(service.Series))
	}

	p.Departments = append(p.Departments, department)
	p.Services = append(p.Services, service)

	hasHall := slices.ContainsFunc(p.Halls, func(h plan.Hall) bool { return h.Site == department.Site })
	for range desks {
		desk := newDesk(p, newID(), plan.Desk{Department: department.ID})
		if hasHall { // newDesk gave it every hall; it keeps those of its own building
			desk.Halls = slices.DeleteFunc(desk.Halls, func(id plan.HallID) bool {
				h, _ := p.Hall(id)
				return h.Site != department.Site
			})
		}
		p.Desks = append(p.Desks, desk)
	}

	edit.PlaceService(p, service.ID)
}

// departmentOf returns the department and the service that the form f describes, with the given
// IDs.
func departmentOf(f page.Fields, id, serviceID string) (plan.Department, plan.Service) {
	d := plan.Department{
		ID:   plan.DepartmentID(id),
		Site: plan.SiteID(f["site"]),
		Name: namesIn(f, "name"),
		Room: plan.Tidy(f["room"]),
	}
	return d, plan.Service{
		ID:         plan.ServiceID(serviceID),
		Department: d.ID,
		Name:       namesIn(f, "first_service"),
		Series:     upperCase(f["letters"]),
		Minutes:    numberIn(f, "minutes"),
	}
}

// departmentFields lists the form's text fields. path is where the value is in [Model.planOfForm].
var departmentFields = []struct {
	id, label, path string
	isName          bool // in three languages
}{
	{id: "name", label: "name", path: "departments[0].name", isName: true},
	{id: "first_service", label: "first_service", path: "services[0].name", isName: true},
	{id: "minutes", label: "minutes", path: "services[0].minutes"},
	{id: "letters", label: "letters", path: "series[0]"},
	{id: "desks", label: "desk_count"},
	{id: "room", label: "room", path: "departments[0].room"},
}

// planOfForm returns a plan that has only the form's department, service and series. It is used to
// validate the form with the plan's own checks, and for the preview.
func (m Model) planOfForm() *plan.Plan {
	d, s := departmentOf(m.department, "department", "service")
	return &plan.Plan{
		Language:    m.officeLang(),
		Departments: []plan.Department{d},
		Services:    []plan.Service{s},
		Series:      []plan.Series{fullSeries(s.Series)},
	}
}

// departmentErrors validates the form, and returns the errors by the IDs of departmentFields.
func (m Model) departmentErrors() map[string]phrase.Text {
	errs := make(map[string]phrase.Text)
	form := m.planOfForm()
	for _, p := range append(form.Check(), form.TooLong()...) {
		for _, f := range departmentFields {
			if isWithin(p.Path, f.path) {
				errs[f.id] = problemText(p)
			}
		}
	}

	if servicesWith(m.departmentPlan(), form.Series[0].Letters) > 0 {
		errs["letters"] = phrase.T("setup.fault_letters")
	}
	if m.hasDepartmentLike(form.Departments[0]) {
		errs["name"] = phrase.T("setup.fault_department_name")
	}
	if n := numberIn(m.department, "desks"); n < 1 || n > maxDesks {
		errs["desks"] = phrase.T("problem.out_of_range", "From", "1", "To", itoa(maxDesks))
	}
	return errs
}

// hasDepartmentLike reports whether d's building has a department of the same name.
func (m Model) hasDepartmentLike(d plan.Department) bool {
	all := m.draft.Departments
	if m.base.Revision == 0 {
		all = m.guide.compose().Departments
	}
	return slices.ContainsFunc(all, func(other plan.Department) bool {
		return other.Site == d.Site && strings.EqualFold(other.Name.Main(), d.Name.Main())
	})
}

// departmentPage builds the page with the form for a new department.
func (pb *pageBuilder) departmentPage() {
	set := func(id string) func(string) {
		return func(text string) { pb.department = pb.department.With(page.Typed{ID: id, Text: text}) }
	}
	pb.Page.Focus = "name." + pb.officeLang()

	errs := pb.departmentErrors()
	for _, f := range departmentFields {
		id := f.id
		if f.isName {
			id += "." + pb.editedLang()
		}
		control := pb.Field(id, phrase.T("setup.field."+f.label), pb.department[id], set(id))
		control.Form = true
		control.HalfWidth = !f.isName
		if f.isName {
			control.Required = pb.langTab == 0
			pb.languageTabs(control, pb.department[f.id+"."+pb.officeLang()])
		}

		control.Error = unprintableError(control.Value)

		// A field shows its error only once the focus has left it, and not while the user types in
		// it.
		if why, isWrong := errs[f.id]; isWrong && id != pb.editedField && slices.Contains(pb.visitedFields, id) {
			control.Error = why
		}
	}

	if sites := siteOptions(&pb.draft); len(sites) > 1 {
		pb.dropDown("site", phrase.T("setup.field.site"), sites, []string{pb.department["site"]}, set("site"))
	}

	v := previewer{plan: pb.planOfForm(), lang: pb.lang}
	pb.SmallPrint(phrase.T("setup.looks"))
	pb.Add(v.tiles([]plan.MenuItem{{Service: v.plan.Services[0].ID}}))

	pb.FooterButton(pb.button(builder.BackID, "setup.do_cancel", "", pb.cancelDepartment), page.BackKey)
	pb.FooterButton(pb.nextButton("setup.do_add", pb.finishDepartment), page.ForwardKey)
}

func (m *Model) cancelDepartment() {
	m.department = nil
	m.goBack()
}

// finishDepartment adds the department to the guide or the draft. If the form has errors, it moves
// the focus to the first wrong field instead.
func (m *Model) finishDepartment() {
	form := m.department
	errs := m.departmentErrors()
	for _, f := range departmentFields {
		if _, isWrong := errs[f.id]; isWrong {
			if f.isName {
				f.id += "." + m.officeLang()
				m.langTab = 0 // the tab of that language
			}
			m.visitedFields = append(slices.Clip(m.visitedFields), f.id) // only a visited field shows its error
			m.focusOn(f.id)
			return
		}
	}

	m.department = nil

	// An office without a plan has no draft to edit, so the guide stores the form.
	if m.base.Revision == 0 {
		m.guide.AddedDepartments = append(slices.Clip(m.guide.AddedDepartments), form)
		m.goBack()
		return
	}

	m.editDraft(func(p *plan.Plan) { addDepartment(p, form, numberIn(form, "desks")) })
	m.goTo(itemPath("departments", len(m.draft.Departments)-1))
}
