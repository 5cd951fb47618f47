package computers

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// A warning is something about the office that needs a manager's attention. Its severity is Broken,
// Risk or Notice, and its remedies are buttons that lead to the page that fixes it. Of warnings that
// share a Cause, only one is listed. This file collects the section's warnings, most of which are
// built in the warnings_*.go files. Equally severe warnings are shown in the order of collection.

// Warnings returns what needs attention among the computers.
func (m Model) Warnings(w section.Env) []section.Warning {
	f := m.withEnv(w)
	if f.contact.RunsTwice() { // nothing else is reported until the split has ended
		return f.splitWarning()
	}

	all := slices.Concat(f.ownWarnings(), f.outageWarning(), m.rejoinWarning(w))
	if m.nav.Current() == comparingDigits && w.NavItem != section.Computers {
		all = append(all, section.NewWarning("digits", section.Risk, phrase.T("attention.awaits_digits"), remedy("attention.do_compare", "")))
	}
	for _, machine := range f.list {
		all = append(all, slices.Concat(f.faultWarning(machine), f.machineRisks(machine), f.machineNotices(machine), f.soundWarning(machine))...)
	}

	return slices.Concat(
		f.keyReplacedWarning(),
		all,
		f.paperKeyWarning(),
		f.protectionWarning(),
		f.staffComputerWarnings(),
		f.secretsWarnings(),
		f.nightWarning(),
		f.kioskPINWarning(),
		f.replacedDataWarning(),
		f.keyUseNotice(),
		f.officeFileNotice(),
		f.lastRemovedNotice(),
		f.checkWarnings(),
	)
}

// KnowsHealth reports whether the computers have reported their status, so that the absence of
// warnings means that all is well.
func (m Model) KnowsHealth() bool { return m.health.Known }

// remedy returns a button that opens an item of this section.
func remedy(label, item string) section.Remedy { return section.Link(label, section.Computers, item) }

func showRemedy(machine machines.Machine) section.Remedy {
	return remedy("attention.do_computer", machineItem+":"+string(machine.ID))
}

func addRemedy(label string) section.Remedy {
	r := remedy(label, addID)
	r.NeedsRightTo = machines.InviteMachine{}
	return r
}

// ownWarnings returns the warnings that this computer reports about itself.
func (f fleet) ownWarnings() (all []section.Warning) {
	show := showRemedy(machines.Machine{ID: f.env.Self})
	if problem := f.contact.Trouble; problem != feed.NoTrouble && !f.isStoppedByDamage() { // noContactText reports damage
		warning := section.NewWarning("trouble", section.Risk, phrase.T("trouble."+string(problem)), show)
		if problem == feed.DiskFull || problem == feed.DiskScarce {
			warning.Cause = "disk/" + string(f.env.Self) // the same cause as in machineRisks
		}
		if problem.Hinders() && !f.contact.ViaOtherMembers() {
			warning.Severity = section.Broken
		}
		all = append(all, warning)
	}

	if f.contact.LostTickets {
		all = append(all, section.NewWarning("lost_tickets", section.Risk, phrase.T("twice.lost_tickets"), remedy("attention.do_computers", "")))
	}
	// If most clocks differ from the office's time, this one may be right. machineRisks then compares
	// it with the majority.
	if f.contact.ClockIsWrong() && f.majorityOffset == 0 {
		text := phrase.T("desk.clock_off", "By", i18n.Localize(f.env.Lang, phrase.Difference(f.contact.ClockOff)))
		all = append(all, section.NewWarning("clock/"+string(f.env.Self), section.Risk, text, show))
	}
	return all
}

// joinFewNames joins the first names of a list, and replaces the rest with an ellipsis.
func joinFewNames(names []string) string {
	const maxNames = 3
	if len(names) > maxNames {
		names = append(names[:maxNames:maxNames], "…")
	}
	return strings.Join(names, ", ")
}
