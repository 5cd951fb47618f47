package office

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// A person's rights are checked in two steps. The command's [Permission], from its row in
// [commandTable], returns the list of rights that this command requires. [State.checkPermission]
// then refuses the command unless its sender has all of them.
//
// This file has the building blocks for such lists. The functions named rightsTo..., in the
// rights_*.go files, use them. The table pairs each of these functions with a type of command, so
// their type assertions cannot fail.

// Permission lists the rights that a command may require of its sender. Which are required, and in
// which department, depends on the command's fields.
type Permission struct {
	Command string       // its kind
	Rights  []plan.Right // if empty, no sign-in is needed

	// needs returns the rights that one command requires. It is nil if no sign-in is needed.
	needs func(check permissionCheck, c Command) []requiredRight
}

// permissionCheck is the input of a permission check: the state, the sender and the time.
type permissionCheck struct {
	*State
	machine string        // the sending machine
	by      plan.PersonID // the person signed in to the sending window, or ""
	at      queue.Moment
}

// requiredRight is one right that a command requires.
type requiredRight struct {
	right        plan.Right
	department   plan.DepartmentID // "" for all departments, anyDepartment for at least one
	desk         plan.DeskID       // if set, nobody but the person may sit at this desk
	unit         *plan.UnitID      // if set, the right is needed in this unit and department is ignored
	isForBooking bool              // the command is about an appointment, so plan.Plan.MayBook decides
}

// Permissions returns the permissions of all commands. PERMISSIONS.md lists them.
func Permissions() []Permission {
	all := make([]Permission, len(commandTable))
	for i, row := range commandTable {
		all[i] = row.permission
	}
	return all
}

// anyDepartment means that having the right in any one department is enough.
const anyDepartment plan.DepartmentID = "*"

// kind returns the name in the log of the command type C.
func kind[C Command]() string {
	var c C
	return c.Kind()
}

// free returns a permission that needs no sign-in.
func free[C Command]() Permission { return Permission{Command: kind[C]()} }

// byFields returns a permission that depends on the command's fields. The function needs chooses
// from the listed rights.
func byFields[C Command](needs func(permissionCheck, Command) []requiredRight, rights ...plan.Right) Permission {
	return Permission{kind[C](), rights, needs}
}

// everywhere returns a permission that requires r in all departments.
func everywhere[C Command](r plan.Right) Permission {
	needs := func(permissionCheck, Command) []requiredRight { return []requiredRight{{right: r}} }
	return byFields[C](needs, r)
}

// atDesk returns a permission that requires r and that the sender sits at the desk.
func atDesk[C Command](r plan.Right, desk func(C) plan.DeskID) Permission {
	needs := func(check permissionCheck, c Command) []requiredRight { return check.sittingAt(desk(c.(C)), r) }
	return byFields[C](needs, r)
}

// inService requires r in a service's department. An unknown service requires nothing, since the rules refuse it.
func (check permissionCheck) inService(id plan.ServiceID, r plan.Right) []requiredRight {
	s, known := check.Queue.Plan.Service(id)
	if !known {
		return nil
	}
	return []requiredRight{{right: r, department: s.Department}}
}

// inHall returns a permission that requires r in one of the departments that call into the hall,
// or everywhere if none does.
func inHall[C Command](r plan.Right, hall func(C) plan.HallID) Permission {
	return Permission{kind[C](), []plan.Right{r}, func(check permissionCheck, c Command) []requiredRight {
		required := requiredRight{right: r}
		for _, d := range check.Queue.Plan.Desks {
			if !d.CallsInto(hall(c.(C))) {
				continue
			}
			// Require a department in which the sender has the right. If there is none, the first stays, and the check fails.
			if required.department == "" || check.Queue.Plan.May(check.by, r, d.Department) {
				required.department = d.Department
			}
		}
		return []requiredRight{required}
	}}
}

// sittingAt requires the rights in a desk's department, and that the sender sits at the desk. An
// unknown desk requires nothing, since the rules refuse it.
func (check permissionCheck) sittingAt(id plan.DeskID, rights ...plan.Right) []requiredRight {
	needs := check.inDepartmentOf(id, rights...)
	for i := range needs {
		needs[i].desk = id
	}
	return needs
}

// inDepartmentOf requires the rights in a desk's department, wherever the sender sits.
func (check permissionCheck) inDepartmentOf(id plan.DeskID, rights ...plan.Right) []requiredRight {
	d, known := check.Queue.Plan.Desk(id)
	if !known {
		return nil
	}
	var needs []requiredRight
	for _, r := range rights {
		needs = append(needs, requiredRight{right: r, department: d.Department})
	}
	return needs
}

// forTicket requires rights for a ticket: in the desk's department if it is that desk's current
// ticket, otherwise in its service's department. If a desk is given, the sender must sit there.
func (check permissionCheck) forTicket(desk plan.DeskID, id queue.TicketID, rights ...plan.Right) []requiredRight {
	if t, busy := check.Queue.InHand(desk); busy && t.ID == id {
		return check.sittingAt(desk, rights...)
	}
	return check.forService(desk, id, rights...)
}

// forService requires the rights in the department of a ticket's service. The desk's own department counts instead if the
// service is unknown, or if the desk serves it as the stand-in for an absent colleague.
func (check permissionCheck) forService(desk plan.DeskID, id queue.TicketID, rights ...plan.Right) []requiredRight {
	t, _ := check.Queue.Ticket(id)
	service, known := check.Queue.Plan.Service(t.Service)
	if !known || check.Queue.StandsIn(desk, t.Service) {
		return check.sittingAt(desk, rights...)
	}

	var needs []requiredRight
	for _, r := range rights {
		needs = append(needs, requiredRight{right: r, department: service.Department, desk: desk})
	}
	return needs
}
