package computers

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/machines"
)

// Nobody opens a computer's check (see check.go) without a reason, so its faults also appear among
// the window's warnings. Computers with the same fault share one warning.

// sharedFault is a faulty line of the check, and the machines that have it.
type sharedFault struct {
	cause    string    // identifies the fault's warning
	line     checkLine // of the first machine
	machines []machines.Machine
}

// checkWarnings returns a warning for each fault that the checks find, unless another warning
// covers it.
func (f fleet) checkWarnings() []section.Warning {
	return builder.Map(f.sharedFaults(), f.sharedFaultWarning)
}

// sharedFaults checks every machine, and groups the machines by their faults.
func (f fleet) sharedFaults() (all []sharedFault) {
	for _, machine := range f.list {
		for _, line := range f.check(machine) {
			if line.verdict != faulty || f.hasOwnWarning(machine, line) {
				continue
			}

			cause := causeOf(line.fault, machine.ID)
			if i := slices.IndexFunc(all, func(known sharedFault) bool { return known.cause == cause }); i >= 0 {
				all[i].machines = append(all[i].machines, machine)
			} else {
				all = append(all, sharedFault{cause, line, []machines.Machine{machine}})
			}
		}
	}
	return all
}

// causeOf returns the cause of the warning about a machine's fault. Each machine has its own warning about
// missing voices, since each may lack other languages.
func causeOf(found checkFault, machine machines.ID) string {
	if found == voiceMissing {
		return string(found) + "/" + string(machine)
	}
	return string(found)
}

// sharedFaultWarning returns the warning about a fault. It leads to the first machine's check.
func (f fleet) sharedFaultWarning(shared sharedFault) section.Warning {
	names := joinFewNames(builder.Map(shared.machines, machines.Machine.Title))
	topic := i18n.Localize(f.env.Lang, phrase.T("check.topic."+shared.line.topic))
	text := phrase.T("attention.check_failed", "Names", names, "Topic", topic)

	warning := section.NewWarning(shared.cause, section.Risk, text, remedy("attention.do_check", checkItem(shared.machines[0].ID)))
	warning.Detail = shared.line.text
	warning.IsLongTerm = true
	if shared.line.risk != "" {
		for _, machine := range shared.machines {
			warning.Risks = append(warning.Risks, machines.Notice{Kind: shared.line.risk, Machine: machine.ID})
		}
	}
	return warning
}

// hasOwnWarning reports whether another warning covers a faulty line or its cause.
func (f fleet) hasOwnWarning(machine machines.Machine, l checkLine) bool {
	if s, _ := f.programs.windowReport(machine); s.InSetUp {
		return true
	}

	switch l.topic {
	case "graphics":
		return f.programs.isOutOfOrder(machine) || f.isScreenDark(machine)
	case "sound":
		return !f.soundProblem(machine).Empty() || f.isOutputWrong(machine)
	case "voice":
		return !f.soundProblem(machine).Empty()
	case "printer":
		return !f.programs.printerProblem(machine).Empty()
	case "clock", "disk": // see machineRisks and machineNotices
		return true
	case "network": // the warning about a failed call belongs to the caller
		return f.isOnline(machine) || f.isSilent(machine)
	}
	return false
}
