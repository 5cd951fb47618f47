package staff

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
	"okienko/office/plan"
)

// Warnings warns if only one person can issue PINs, although others depend on theirs.
func (m Model) Warnings() []section.Warning {
	othersNeedPINs := m.pinsAreRequired() || (m.isProtected() && len(m.staff.PINs) > 1)
	if !othersNeedPINs {
		return nil
	}
	names := m.managerNames()
	if len(names) != 1 {
		return nil
	}

	show := section.Link("attention.do_show", section.People, "")
	warning := section.NewWarning("no_deputy", section.Risk, phrase.T("staff.only_one", "Name", names[0]), show)
	warning.IsLongTerm = true
	warning.Risks = []machines.Notice{{Kind: machines.OneManager}}
	return []section.Warning{warning}
}

// managerNames returns the names of the people who have a PIN and may issue PINs.
func (m Model) managerNames() (names []string) {
	for _, p := range m.presentStaff() {
		if m.hasPIN(p.ID) && m.plan.MayEverywhere(p.ID, plan.EditPeople) {
			names = append(names, p.Name)
		}
	}
	return names
}
