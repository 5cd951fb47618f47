package office

import (
	"slices"

	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The functions below compare the rights that a command requires (see permission.go) with the
// rights that the plan grants to its sender. They apply only in a protected office (see package
// people), because otherwise nobody proves who they are.

// Refusal codes of permission checks. Each has a catalogue text that includes a remedy.
const (
	NotSignedIn queue.Code = "not_signed_in" // nobody is signed in to this window
	NoRight     queue.Code = "no_right"      // the person may not do this
	NotYourDesk queue.Code = "not_your_desk" // somebody else sits there
)

// Codes returns this package's refusal codes, so that tests can check their texts.
func Codes() []queue.Code {
	return []queue.Code{NotAllowed, NotSignedIn, NoRight, NotYourDesk, Expired}
}

// Forbids returns why the person signed in to a window may not send c, or nil if they may. Windows
// call it before offering an action.
func (s *State) Forbids(machine, client string, c Command, at queue.Moment) *queue.Refusal {
	c = s.keepingManagers(c, false /* isAutomatic */)
	return s.checkPermission(c, machine, client, s.People.Who(machine, client, at), at)
}

// checkPermission refuses a command for which the person lacks a right. by is the person who is
// signed in to the sending window, or "".
func (s *State) checkPermission(c Command, machine, client string, by plan.PersonID, at queue.Moment) *queue.Refusal {
	row, listed := rowByKind[c.Kind()]
	if !listed {
		return &queue.Refusal{Code: NotAllowed}
	}

	// No right is needed for a command that anybody may send, or in an unprotected office. A clerk
	// may also finish a visit that began before PINs became required.
	if row.permission.needs == nil || !s.People.Protected(&s.Queue.Plan) || s.finishesVisit(c) {
		return nil
	}
	if !s.People.Guarded(&s.Queue.Plan) && s.isOpenUntilGuarded(c, client, at) {
		return nil
	}

	needs := row.permission.needs(permissionCheck{s, machine, by, at}, c)
	if len(needs) > 0 && by == "" {
		return &queue.Refusal{Code: NotSignedIn}
	}

	for _, required := range needs {
		if !s.hasRight(by, required) {
			return &queue.Refusal{Code: NoRight, Facts: map[string]string{"right": string(required.right)}}
		}
	}

	// A right may name a desk, at which nobody else may then sit. An empty desk ID finds no desk.
	for _, required := range needs {
		if d, known := s.Queue.Desk(required.desk); known && d.Taken() && !s.sitsAt(by, d) {
			return &queue.Refusal{Code: NotYourDesk, Facts: map[string]string{"clerk": d.Clerk}}
		}
	}

	return s.checkLastManager(c)
}

// hasRight reports whether a person has a required right. It ignores n.desk.
func (s *State) hasRight(by plan.PersonID, n requiredRight) bool {
	if n.unit != nil {
		return s.Queue.Plan.MayInUnit(by, n.right, *n.unit)
	}
	if n.isForBooking {
		return s.Queue.Plan.MayBook(by, n.department)
	}
	switch n.department {
	case "":
		return s.Queue.Plan.MayEverywhere(by, n.right)
	case anyDepartment:
		return s.Queue.Plan.May(by, n.right, "") // to May, "" means any department
	}
	return s.Queue.Plan.May(by, n.right, n.department)
}

// sitsAt reports whether a person sits at a desk.
func (s *State) sitsAt(by plan.PersonID, d queue.Desk) bool {
	p, known := s.Queue.Plan.Person(by)
	tookItByName := d.Person == "" && d.Clerk == p.Name // without signing in
	return known && (d.Person == string(by) || tookItByName)
}

// checkLastManager refuses a plan under which no permanent manager has a PIN. In a guarded
// office, a plan without people is allowed and turns PINs off.
func (s *State) checkLastManager(c Command) *queue.Refusal {
	adopt, ok := c.(queue.AdoptPlan)
	if !ok || s.People.Protected(&adopt.Plan) {
		return nil
	}
	if len(adopt.Plan.People) == 0 && s.People.Guarded(&s.Queue.Plan) {
		return nil
	}

	var names []string
	for _, p := range s.Queue.Plan.People {
		if _, hasPIN := s.People.PIN(p.ID); hasPIN && s.Queue.Plan.IsPermanentManager(p.ID) {
			names = append(names, p.Name)
		}
	}
	// names is not empty: this check runs only in a protected office, which needs such a person.
	slices.Sort(names)
	return &queue.Refusal{Code: people.LastManager, Facts: map[string]string{"name": names[0]}}
}

// keepingManagers returns c, with the managers who have a PIN added if it is a plan that comes from
// an office file or is the office's first. Nobody has decided in such a plan to remove them.
func (s *State) keepingManagers(c Command, isAutomatic bool) Command {
	adopt, ok := c.(queue.AdoptPlan)
	if !ok || !isAutomatic && s.Queue.Plan.Revision > 0 {
		return c
	}

	adopt.Plan = s.People.KeepingManagers(&s.Queue.Plan, adopt.Plan)
	return adopt
}
