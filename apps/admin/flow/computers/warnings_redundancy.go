package computers

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// The warnings in this file say that the loss of a single computer would stop the office.
//
// A machine whose Keeps field is set runs a member, the process that stores a copy of the office's
// data. The office works while a majority of the voting members runs, and members that stay on are
// preferred as voters.

// protectionText says how many failures the queue survives.
func (f fleet) protectionText() phrase.Text {
	cannotCall := func(c MachineStatus) bool { return f.unreachablePeerName(c) != "" }
	switch {
	case f.isCutOff(), slices.ContainsFunc(f.health.Machines, cannotCall): // a warning says what is at risk
		return phrase.Text{}
	case !f.health.Known:
		return phrase.T("admin.protection_unknown")
	case f.health.TolerableFailures > 0:
		return phrase.Plural("admin.protected", f.health.TolerableFailures)
	}
	return phrase.T("attention.one_failure")
}

// protectionWarning warns that one failure would stop the office. It returns nil while a machine's
// problem explains that: such a machine has its own warning, and should be fixed before another is
// added.
func (f fleet) protectionWarning() []section.Warning {
	explainsRisk := func(machine machines.Machine) bool {
		status, _ := f.memberStatus(machine.ID)
		return f.isSilent(machine) || f.mustStayOn(machine) || status.NeedsUpdate || isOutOfSync(status)
	}

	missing := minAlwaysOn - f.countAlwaysOn()
	switch {
	case !f.health.Known || f.health.TolerableFailures > 0 || slices.ContainsFunc(f.list, explainsRisk):
		return nil
	case missing > 0:
		warning := section.NewWarning("protection", section.Risk, phrase.Plural("admin.protected_none", missing), addRemedy("admin.do_add"))
		warning.IsLongTerm = true
		warning.Risks = f.riskAmong(machines.FewComputers, func(machine machines.Machine) bool { return machine.Keeps && machine.StaysOn })
		return []section.Warning{warning}
	}

	// Enough machines stay on, so the office is expected to become protected by itself.
	return []section.Warning{section.NewWarning("protection", section.Notice, phrase.T("admin.protected_soon"), remedy("attention.do_computers", ""))}
}

// riskAmong returns the notice that a manager acknowledges in order to accept a risk. The notice
// carries the latest time at which a machine that matters joined or was removed. A notice with
// another time is another notice, so the risk must be accepted anew after each such change.
func (f fleet) riskAmong(kind machines.NoticeKind, matters func(machines.Machine) bool) []machines.Notice {
	n := machines.Notice{Kind: kind}
	for _, machine := range f.office.machines {
		if matters(machine) {
			n.At = max(n.At, machine.Joined, machine.Revoked)
		}
	}
	return []machines.Notice{n}
}

// minAlwaysOn is the number of always-on machines needed to tolerate one failure.
const minAlwaysOn = 3

// countAlwaysOn counts the machines that keep the office's data and stay on.
func (f fleet) countAlwaysOn() int {
	n := 0
	for _, machine := range f.list {
		if machine.Keeps && machine.StaysOn {
			n++
		}
	}
	return n
}
