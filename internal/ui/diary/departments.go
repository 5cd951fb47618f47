package diary

import (
	"slices"
	"strings"

	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A week of several departments is a table by department and day. It may leave no room for single
// appointments, so moving the selection also switches to the day's list.

// departmentRow is the prefix of the ID of a row of that table.
const departmentRow = "department/"

// tableDepartments returns the departments of the week's table: those in the scope that have hours
// for appointments, or an appointment among the week's seats. It returns nil unless there are several.
func tableDepartments(s session.Session, shown scope, week [][]booking.Seat) (all []plan.DepartmentID) {
	if _, isOne := shown.department(s); isOne {
		return nil
	}

	isBooked := map[plan.ServiceID]bool{}
	for _, seats := range week {
		for _, seat := range seats {
			isBooked[seat.Service] = true
		}
	}
	for _, v := range shown.services(s) {
		isInUse := isBooked[v.ID] || s.Office.Plan.TakesBookings(v.ID)
		if isInUse && !slices.Contains(all, v.Department) {
			all = append(all, v.Department)
		}
	}

	if len(all) < 2 {
		return nil
	}
	return all
}

// departmentCells returns a day's cells of the table. services and seats are those of the whole scope.
func (c *content) departmentCells(s session.Session, services departmentServices, date calendar.Date, seats []booking.Seat) (cells []page.DiaryCell) {
	departmentOf := map[plan.ServiceID]plan.DepartmentID{}
	for department, own := range services {
		for i := range own {
			departmentOf[own[i].ID] = department
		}
	}

	ownSeats := map[plan.DepartmentID][]booking.Seat{}
	for _, seat := range seats {
		department := departmentOf[seat.Service]
		ownSeats[department] = append(ownSeats[department], seat)
	}

	for _, id := range c.departments {
		cells = append(cells, page.DiaryCell{
			ID:         departmentRow + string(id),
			Name:       scope(id).name(s),
			DaySummary: c.summary(s, services[id], date, ownSeats[id]),
		})
	}
	return cells
}

// departmentServices lists the services of each department.
type departmentServices map[plan.DepartmentID][]plan.Service

func groupByDepartment(services []plan.Service) departmentServices {
	groups := departmentServices{}
	for _, v := range services {
		groups[v.Department] = append(groups[v.Department], v)
	}
	return groups
}

// departmentOfRow returns the department of a row of the table, or false for any other ID.
func (c *content) departmentOfRow(row string) (plan.DepartmentID, bool) {
	name, isRow := strings.CutPrefix(row, departmentRow)
	id := plan.DepartmentID(name)
	return id, isRow && slices.Contains(c.departments, id)
}

// firstFreeService returns the service to which the free time in a cell of the table belongs. It is
// empty for any other row.
func (m *Model) firstFreeService(s session.Session, row string, date calendar.Date) plan.ServiceID {
	c := m.content(s)
	id, isRow := c.departmentOfRow(row)
	if !isRow {
		return ""
	}

	return c.bestAvailability(groupByDepartment(m.scope.services(s))[id], date).service
}

// revealSelection switches from the table to the list, in which the selected row can be seen.
func (m *Model) revealSelection(s session.Session) {
	m.asList = m.asList || m.content(s).departments != nil
}

// listDepartment opens a department's list from its cell. The button for the week leads back to the
// table.
func (m *Model) listDepartment(s session.Session, id plan.DepartmentID) {
	m.tableScope = new(m.scope)
	m.scope = scopeOf(s, id)
	m.asList = true
}
