package listimport

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// Outcome is the outcome of importing a row.
type Outcome string

// The outcomes.
const (
	Added     Outcome = "added"
	Changed   Outcome = "changed" // an entry with this name was updated
	Unchanged Outcome = "same"
	Skipped   Outcome = "left" // skipped as unusable
)

// RowResult is the import result for one row.
type RowResult struct {
	Sheet      string
	Line       int // spreadsheet row number; 0 for the whole sheet
	Outcome    Outcome
	Name       string        // of the entry, or the text of what was skipped
	Department string        // the name of the entry's department
	Role       plan.RoleID   // of a person
	Remarks    []phrase.Text // what was not understood, and what was done instead
}

// Merge returns a copy of the plan with the lists merged in, and the result for each row. Entries
// with matching names are updated; none are removed.
func Merge(office plan.Plan, sheets []Sheet) (plan.Plan, []RowResult) {
	in := newImporter(edit.Clone(office))
	for _, s := range sheets {
		in.importSheet(s)
		edit.AddTiles(&in.plan, in.lackTiles...)
		in.lackTiles = nil
	}
	return in.plan, in.results
}

// importSheet first reports what it leaves out of a whole sheet, and then merges the rows.
func (in *importer) importSheet(s Sheet) {
	skip := func(line int, text string, why phrase.Text) {
		in.results = append(in.results, RowResult{
			Sheet:   s.Name,
			Line:    line,
			Outcome: Skipped,
			Name:    text,
			Remarks: []phrase.Text{why},
		})
	}
	const wholeSheet = 0

	t, ok := s.list()
	if t.hasIgnoredCells {
		skip(wholeSheet, "", phrase.T("lists.only_names"))
	}
	in.defaultDepartment = s.DefaultDepartment
	if !ok {
		skip(wholeSheet, "", s.askForHeadings())
		return
	}
	if unread := t.ignoredHeadings(); len(unread) > 0 {
		skip(wholeSheet, strings.Join(unread, ", "), phrase.T("lists.unread"))
	}
	if len(t.rows) == 0 {
		skip(wholeSheet, "", phrase.T("lists.only_headings"))
	}

	// A row that names no department belongs to the last one above it. That may be a title such as
	// "II. REFERAT PODATKÓW", or a merged cell, whose text a text file has only in the first row.
	departmentAbove := ""
	for _, r := range t.rows {
		in.result = RowResult{Sheet: s.Name, Line: r.Line, Outcome: Unchanged}
		if why, text := t.whyNoEntry(r); why != "" {
			if why == sectionOfDepartment {
				departmentAbove = sectionName(text)
			}
			skip(r.Line, text, phrase.T(why))
			continue
		}

		departmentText := t.cell(r, department)
		if departmentText == "" && t.subject != department {
			departmentText = departmentAbove
		}
		departmentAbove = departmentText

		in.importRow(&t, r, departmentText)                 // fills in in.result
		if in.result.Outcome == Added && t.standsAlone(r) { // a lone cell among fuller rows may really be a title
			in.remark("table.list.only_name", "")
		}
		in.results = append(in.results, in.result)
	}
}

// askForHeadings returns the message for a sheet that was not understood. It proposes headings for
// the table from which the import began.
func (s Sheet) askForHeadings() phrase.Text {
	switch cmp.Or(s.Subject, s.OpenedFrom) {
	case Services:
		return phrase.T("lists.no_headings_services")
	case People:
		return phrase.T("lists.no_headings_people")
	case Departments:
		return phrase.T("lists.no_headings_departments")
	}
	return phrase.T("lists.no_headings")
}

// importer merges lists into a plan, row by row.
type importer struct {
	plan              plan.Plan
	results           []RowResult
	result            RowResult         // result for the current row
	defaultDepartment plan.DepartmentID // of new services
	newID             func() string     // returns an ID for a new item
	lackTiles         []plan.ServiceID  // the current sheet's new services, which are not on the kiosk's menu yet

	departments, services, people nameIndex
	hadDepartments                bool // the plan had departments before the import
}

func newImporter(p plan.Plan) importer {
	in := importer{
		plan:           p,
		newID:          edit.NewIDs(&p),
		hadDepartments: len(p.Departments) > 0,
		departments:    nameIndex{},
		services:       nameIndex{},
		people:         nameIndex{},
	}

	for i, d := range p.Departments {
		in.departments.add(i, d.Name, d.Short)
	}
	for i, s := range p.Services {
		in.services.add(i, s.Name)
	}
	for i, staff := range p.People {
		in.people.add(i, plan.Names{PL: staff.Name})
	}
	return in
}

// markChanged marks the current row as having changed an existing entry, if the argument is true.
func (in *importer) markChanged(hasChanged bool) {
	if hasChanged && in.result.Outcome == Unchanged {
		in.result.Outcome = Changed
	}
}

// remark adds a remark to the current row's result. written is the text of the cell that it is
// about.
func (in *importer) remark(key, written string) {
	in.result.Remarks = append(in.result.Remarks, phrase.T(key, "Written", written))
}

// importRow merges one entry, and records the outcome in in.result. departmentText names the
// entry's department, from its own row or from a row above.
func (in *importer) importRow(t *list, r Row, departmentText string) {
	switch t.subject {
	case service:
		in.importService(t, r, departmentText)
	case person:
		in.importPerson(t, r, departmentText)
	case department:
		in.importDepartment(t, r, departmentText)
	}
}

// importDepartment adds a row's department, or updates the department of that name.
func (in *importer) importDepartment(t *list, r Row, departmentText string) {
	in.result.Name = plan.Tidy(departmentText)
	if isNoName(in.result.Name) {
		in.skipNameless()
		return
	}

	i := in.ensureDepartment(departmentText, true /* isRowSubject */)
	d := &in.plan.Departments[i]
	before := *d
	in.setLocation(t, r, d)
	setTranslations(t, r, &d.Name)
	in.departments.add(i, d.Name) // later rows may use its new translations
	in.markChanged(!reflect.DeepEqual(*d, before))
}

// isNoName reports whether a name is empty, or labels a total or a vacancy.
func isNoName(entryName string) bool {
	return meaning.IsTotal(entryName) || slices.Contains([]string{"", "wakat", "vacat", "vacancy", "вакансія"}, normalize(entryName))
}

// meansNothing reports whether a cell is empty, a dash, or a word for nothing.
func meansNothing(cell string) bool {
	return slices.Contains([]string{"", "brak", "nic", "nie dotyczy", "none", "nothing", "немає"}, normalize(cell))
}

func (in *importer) skipNameless() {
	in.result.Outcome = Skipped
	in.remark("lists.no_name", "")
}

// ensureDepartment returns the index of the named department, creating it if necessary.
// isRowSubject is set if the row is about the department itself, and not about something in it.
func (in *importer) ensureDepartment(entryName string, isRowSubject bool) int {
	entryName = plan.Tidy(entryName)
	p := &in.plan
	i := in.findDepartment(entryName)
	if i >= 0 {
		return i
	}

	d := plan.Department{ID: plan.DepartmentID(in.newID()), Name: p.Named(entryName)}
	if len(p.Sites) == 1 {
		d.Site = p.Sites[0].ID
	}
	i = len(p.Departments)
	p.Departments = append(p.Departments, d)
	in.departments.add(i, d.Name)

	if isRowSubject {
		in.result.Outcome = Added
	} else if in.hadDepartments { // it may be an alias of an existing one
		in.remark("lists.new_department", entryName)
	}
	return i
}

// findDepartment returns the index of the named department, or -1.
func (in *importer) findDepartment(entryName string) int {
	return in.departments.first(entryName, func(i int) bool {
		d := in.plan.Departments[i]
		return hasName(entryName, d.Name) || hasName(entryName, d.Short)
	})
}

// departmentsIn returns the departments listed in a cell. Names may contain commas, so the cell is
// split only if every part is a known department.
func (in *importer) departmentsIn(cell string) (ids []plan.DepartmentID) {
	parts := strings.FieldsFunc(cell, func(r rune) bool { return strings.ContainsRune(",;/\n", r) })
	isUnknown := func(text string) bool { return in.findDepartment(text) < 0 }
	isOneName := !isUnknown(cell) || slices.ContainsFunc(parts, isUnknown)
	if isOneName {
		parts = []string{cell}
	}
	for _, name := range parts {
		i := in.ensureDepartment(name, false /* isRowSubject */)
		ids = append(ids, in.plan.Departments[i].ID)
	}
	return ids
}

// setLocation sets a department's room and floor from the row.
func (in *importer) setLocation(t *list, r Row, d *plan.Department) {
	at := in.plan.DepartmentLocation(*d)
	if s := t.cell(r, room); s != "" {
		at.Room = plan.Tidy(s)
	}
	if s := plan.Tidy(t.cell(r, floor)); s != "" && s != at.Floor.Main() {
		at.Floor = in.plan.Named(s)
	}
	edit.LocateDepartment(&in.plan, d, at)
}

// setTranslations sets the English and Ukrainian names from the row.
func setTranslations(t *list, r Row, n *plan.Names) {
	if s := t.cell(r, english); s != "" {
		n.EN = plan.Tidy(s)
	}
	if s := t.cell(r, ukrainian); s != "" {
		n.UK = plan.Tidy(s)
	}
}

// importService adds a row's service, or updates the service of that name in its department. An
// empty cell changes nothing.
func (in *importer) importService(t *list, r Row, departmentText string) {
	p := &in.plan
	in.result.Name = plan.Tidy(t.cell(r, service))
	in.result.Department = plan.Tidy(departmentText)
	if isNoName(in.result.Name) {
		in.skipNameless()
		return
	}

	var departmentID plan.DepartmentID
	switch {
	case !meansNothing(departmentText):
		at := in.ensureDepartment(departmentText, false /* isRowSubject */)
		departmentID = p.Departments[at].ID
	case len(p.Departments) == 1:
		departmentID = p.Departments[0].ID
	}

	// Find the service by its name. If the row's department is unknown, a service of any department
	// matches.
	i := in.services.first(in.result.Name, func(i int) bool {
		return hasName(in.result.Name, p.Services[i].Name) && (departmentID == "" || p.Services[i].Department == departmentID)
	})
	isNew := i < 0

	// The default department is only for new services. Applied earlier, it would have narrowed the search above.
	if d, ok := p.Department(in.defaultDepartment); isNew && departmentID == "" && ok {
		departmentID = d.ID
		in.result.Department = d.Name.Main()
	}
	if isNew {
		i = len(p.Services)
		in.result.Outcome = Added
		p.Services = append(p.Services, plan.Service{
			ID:         plan.ServiceID(in.newID()),
			Department: departmentID,
			Series:     edit.SeriesFor(p, departmentID),
			Name:       p.Named(in.result.Name),
			Minutes:    defaultMinutes,
		})
	}

	s := &p.Services[i]
	before := *s
	setTranslations(t, r, &s.Name)
	in.services.add(i, s.Name)

	if text := t.cell(r, minutes); text != "" {
		if n, ok := readMinutes(text); ok {
			s.Minutes = n
		} else {
			in.remark("lists.no_minutes", text)
		}
	}

	toBring := SplitItems(t.cell(r, bring))
	isSameList := slices.EqualFunc(toBring, s.Bring, func(a string, b plan.Names) bool { return a == b.Main() })
	if len(toBring) > 0 && !isSameList { // an unchanged list keeps its translations
		s.Bring = nil
		for _, one := range toBring {
			s.Bring = append(s.Bring, p.Named(one))
		}
	}

	if text := t.cell(r, hours); text != "" {
		week, ok := calendartext.ParseWeek(text, p.Hours.Week)
		switch {
		case !ok || week == (calendar.Week{}):
			in.remark("lists.no_hours", text)
		case week == p.Hours.Week: // a service without hours of its own follows the office's
			s.Hours = calendar.Week{}
		default:
			s.Hours = week
		}
	}

	if text := t.cell(r, series); text != "" {
		in.setSeries(s, text)
	}

	if isNew {
		edit.StaffService(p, s.ID)
		in.lackTiles = append(in.lackTiles, s.ID)
	}
	in.assignDesks(t, r, *s, isNew)
	in.markChanged(!reflect.DeepEqual(*s, before))
}

// defaultMinutes is the length of a new service whose row gives none.
const defaultMinutes = 10

// setSeries gives a service the ticket letters in text, and adds their series if the plan lacks it.
func (in *importer) setSeries(s *plan.Service, text string) {
	letters := strings.ToUpper(text)
	if !seriesLetters.MatchString(letters) {
		in.remark("lists.no_series", text)
		return
	}
	s.Series = letters
	if _, exists := in.plan.SeriesOf(letters); !exists {
		in.plan.Series = append(in.plan.Series, plan.Series{Letters: letters, First: 1, Last: 999})
	}
}

// seriesLetters matches the letters of a series of tickets, such as "A" or "USC".
var seriesLetters = regexp.MustCompile(`^[A-Z]{1,3}$`)

// assignDesks assigns a service to the desks that the row names, creating missing ones. A new service is
// removed from other desks, unless it is their only one.
func (in *importer) assignDesks(t *list, r Row, s plan.Service, isNew bool) {
	text := t.cell(r, desk)
	if text == "" {
		return
	}
	numbers, ok := readDesks(text)
	if !ok {
		in.remark("lists.no_desks", text)
		return
	}

	p := &in.plan
	for i := range p.Desks {
		d := &p.Desks[i]
		isUnwanted := d.Offers(s.ID) && !slices.Contains(numbers, d.Number)
		// edit.StaffService has already given a new service to desks of its own choice.
		if isNew && isUnwanted && len(d.Services) > 1 {
			d.Services = slices.DeleteFunc(slices.Clone(d.Services), func(id plan.ServiceID) bool { return id == s.ID })
		}
	}

	for _, n := range numbers {
		i := slices.IndexFunc(p.Desks, func(d plan.Desk) bool { return d.Number == n })
		if i < 0 {
			i = len(p.Desks)
			p.Desks = append(p.Desks, plan.Desk{
				ID:         plan.DeskID(in.newID()),
				Number:     n,
				Department: s.Department,
				Room:       plan.Tidy(t.cell(r, room)),
				Halls:      hallsNear(p, s.Department),
			})
		}
		in.markChanged(!p.Desks[i].Offers(s.ID))
		edit.Serve(p, i, s.ID)
	}
}

// hallsNear returns the halls in a department's building.
func hallsNear(p *plan.Plan, id plan.DepartmentID) (all []plan.HallID) {
	d, _ := p.Department(id)
	for _, h := range p.Halls {
		if h.Site == d.Site {
			all = append(all, h.ID)
		}
	}
	return all
}
