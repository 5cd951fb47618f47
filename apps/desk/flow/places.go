package flow

import (
	"slices"

	"okienko/office/plan"
)

// places returns the desks offered at sign-in: those where the person may work, or all if the
// person is unknown.
func (m Model) places() []plan.Desk {
	all := m.office.Plan.Desks
	who, known := m.auth.Who()
	if !known || !m.auth.Guarded() {
		return all
	}
	theirs := slices.DeleteFunc(slices.Clone(all), func(d plan.Desk) bool {
		return !m.office.Plan.May(who.ID, plan.Serve, d.Department)
	})
	if len(theirs) == 0 {
		return all // the refusal says why
	}
	return theirs
}

// wanted returns the chosen desk, or the only one on offer.
func (m Model) wanted() plan.DeskID {
	all := m.places()
	if len(all) == 1 {
		return all[0].ID
	}
	if slices.ContainsFunc(all, func(p plan.Desk) bool { return p.ID == m.form.desk }) {
		return m.form.desk
	}
	return ""
}

// soleFreeDesk returns the only desk on offer and reports whether it is free, so that no choice is
// needed.
func (m Model) soleFreeDesk() (plan.Desk, bool) {
	all := m.places()
	if len(all) != 1 {
		return plan.Desk{}, false
	}
	d, _ := m.office.Desk(all[0].ID)
	return all[0], !m.takenByOther(d)
}

// movedPlace moves the selection among the desks available to this clerk, starting at the first
// that is nobody else's.
func (m Model) movedPlace(by int) Model {
	free := slices.DeleteFunc(slices.Clone(m.places()), func(p plan.Desk) bool {
		d, _ := m.office.Desk(p.ID)
		return m.barred(d)
	})
	if len(free) == 0 {
		return m
	}
	at := slices.IndexFunc(free, func(p plan.Desk) bool { return p.ID == m.wanted() })
	if at < 0 {
		at, by = max(0, slices.IndexFunc(free, func(p plan.Desk) bool {
			d, _ := m.office.Desk(p.ID)
			return !m.takenByOther(d)
		})), 0
	}
	return m.chose(free[max(0, min(at+by, len(free)-1))].ID)
}
