package computers

import (
	"cmp"
	"slices"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/feature"
	"okienko/office/machines"
)

// Only a computer with Management can add other computers, and only a holder (a trusted computer
// that stores the office's data) can read the office's keys and passwords. This file warns if either
// depends on a single computer.

// staffComputerWarnings returns the warnings about what depends on one staff computer. The loss of
// contacts has a warning of its own, so that it still shows when the office has accepted the lesser
// risk of a single manager's computer.
func (f fleet) staffComputerWarnings() []section.Warning {
	if !f.health.Known {
		return nil
	}
	return append(f.contactsWarning(), f.oneManagerWarning()...)
}

// oneManagerWarning warns if one computer alone manages the office, or stores its keys and
// passwords. A second computer with Management fixes both, so they share a warning.
func (f fleet) oneManagerWarning() []section.Warning {
	text, detail := f.oneManagerTexts()
	if text.Empty() {
		return nil
	}

	addManager := remedy("attention.do_add_manager", addID+":"+string(machines.Admin))
	addManager.NeedsRightTo = machines.InviteMachine{}
	warning := section.NewWarning("one_manager", section.Risk, text, addManager)
	warning.Detail = detail
	warning.IsLongTerm = true
	warning.Risks = f.riskAmong(machines.OneManagerComputer, func(machine machines.Machine) bool { return machine.Role == machines.Admin })
	return []section.Warning{warning}
}

// oneManagerTexts describes the risk. Both texts are empty if there is none, or if another warning
// covers it: that of a silent manager's computer, or contactsWarning.
func (f fleet) oneManagerTexts() (text, detail phrase.Text) {
	hasKeyCommands := f.office.level >= feature.RecoveryKeyCommands
	isSilentManager := func(machine machines.Machine) bool { return machine.Role == machines.Admin && f.isSilent(machine) }
	if len(f.managerMachines()) == 1 && !slices.ContainsFunc(f.list, isSilentManager) {
		if hasKeyCommands && f.office.recovery != "" { // the recovery key can admit another
			detail = phrase.T("attention.one_manager_loss")
		}
		return phrase.T("risk.one_manager"), detail
	}

	if sole, isAlone := f.soleHolder(); isAlone && !f.takesContacts() && hasKeyCommands {
		return phrase.T("place.alarm_one_holder", "Name", sole.Title()), phrase.Text{}
	}
	return phrase.Text{}, phrase.Text{}
}

// managerMachines returns the machines from which the office can be managed, except machines that
// seem dead.
func (f fleet) managerMachines() (all []machines.Machine) {
	for _, machine := range f.list {
		canManage := machine.Role == machines.Admin && machine.RunsProgram() && machine.Copied == 0 // a copied key is refused
		if canManage && (machine.ID == f.env.Self || !f.seemsDead(machine)) {
			all = append(all, machine)
		}
	}
	return all
}

// maxManagerAbsence is how long a manager's computer that may be off still counts as one.
const maxManagerAbsence = 7 * 24 * time.Hour

// seemsDead reports whether a machine should be on and does not answer, or has been off for long.
func (f fleet) seemsDead(machine machines.Machine) bool {
	// Members forget at a restart whom they have heard. If nobody remembers the machine, it has
	// been absent at least since the longest-running member started.
	seen, _ := f.lastSeen(machine)
	seen = cmp.Or(seen, f.earliestStart())
	wasSeenLongAgo := seen != 0 && f.now.Since(seen) > maxManagerAbsence

	isLongAbsent := f.isAbsent(machine) && !f.isNewcomer(machine) && wasSeenLongAgo
	return f.isSilent(machine) || isLongAbsent
}
