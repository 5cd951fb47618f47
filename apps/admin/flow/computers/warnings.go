package computers

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A warning is something about the office that needs a manager's attention. Its severity is Broken,
// Risk or Notice, and its remedies are buttons that lead to the page that fixes it. Warnings that
// describe the same problem share a Cause. This file collects the section's warnings, and builds
// the warnings about a single machine.
//
// Three ways of being missing are told apart. isSilent means that a member (the process that stores
// the office's data) does not answer although its computer should stay on. isOnButSilent means that
// a member does not answer although another program on its computer reports. isScreenDark means
// that a kiosk's or a display's window is missing while it is needed.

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

// faultWarning returns why a machine does not do its work. It names only the first fault, which
// causes the others.
func (f fleet) faultWarning(machine machines.Machine) []section.Warning {
	text := f.faultText(machine)
	if text.Empty() {
		return nil
	}

	warning := section.NewWarning("fault/"+string(machine.ID), section.Broken, text, showRemedy(machine))
	isLastFailure := f.isSilent(machine) && f.health.TolerableFailures <= 0 // the office would survive no further one
	if isLastFailure && !f.isLeftBehind(machine) {
		warning.Detail = phrase.T("attention.next_failure")
	} else if f.isScreenDark(machine) && !f.isSilent(machine) && f.hours.AreMissing(machine.ID) {
		warning.Detail = phrase.T("screens.give_hours")
	} else if text.Key == "admin.alarm_printer" {
		warning.Detail = f.networkPrinterAdvice(machine)
	}
	return []section.Warning{warning}
}

// faultText describes a machine's first fault. The text is empty if there is none. The order of the
// cases matters: a cause, or a more exact description, comes before the symptoms that it shares
// with later cases.
func (f fleet) faultText(machine machines.Machine) phrase.Text {
	status, _ := f.memberStatus(machine.ID)
	_, isOn := f.programs.mainReport(machine)
	isKiosk := machine.Role == machines.Kiosk
	seemsOff := f.isSilent(machine) && !isOn

	var key string
	switch {
	case machine.ID == f.env.Self && f.contact.Trouble.Hinders(): // ownWarnings has the cause
		return phrase.Text{}
	case machine.Copied > 0: // its key was found in use on two machines
		key = "admin.alarm_copied"
	case f.programs.isOutOfOrder(machine):
		key = "admin.alarm_out_of_order"
	case f.isScreenDark(machine) && isOn: // the computer runs, but its window has ended
		key = "admin.alarm_ended"
	case isKiosk && (f.isScreenDark(machine) || seemsOff):
		key = "computers.kiosk_silent"
	case f.isSilent(machine) && f.isOnButSilent(machine):
		key = "admin.alarm_closed"
	case f.isLeftBehind(machine): // a computer admitted by the recovery key has probably taken its place
		key = "bykey.left_behind"
	case f.isSilent(machine):
		key = "admin.alarm_silent"
	case f.isScreenDark(machine):
		key = "admin.alarm_dark"
	case f.isWebDown(machine):
		key = "admin.alarm_web"
	case status.NeedsUpdate:
		key = "admin.alarm_update"
	case isOutOfSync(status):
		key = "adrift.alarm"
	case f.programs.isPrinterStopped(machine):
		return f.printerText(machine)
	default:
		return phrase.Text{}
	}
	return phrase.T(key, "Name", machine.Title())
}

func (f fleet) printerText(machine machines.Machine) phrase.Text {
	return phrase.T("admin.alarm_printer", "Name", machine.Title(), "Trouble", i18n.Localize(f.env.Lang, f.programs.printerProblem(machine)))
}

// machineRisks returns a machine's problems that do not stop its work yet. For disk and clock it
// uses the same Cause as ownWarnings, since both may report one fault.
func (f fleet) machineRisks(machine machines.Machine) (all []section.Warning) {
	status, known := f.memberStatus(machine.ID)
	add := func(cause, key string, pairs ...string) {
		text := phrase.T(key, append(pairs, "Name", machine.Title())...)
		all = append(all, section.NewWarning(cause+"/"+string(machine.ID), section.Risk, text, showRemedy(machine)))
	}

	// Warn if the office needs the vote of a machine that is marked as switched off at times.
	switch {
	case !f.mustStayOn(machine): // nothing to warn of
	case len(f.members()) < minAlwaysOn && len(f.soleVoterNames(f.otherAlwaysOn(machine))) == 0: // no others could take over
		add("keep_on", "computers.keep_on_alone")
	default:
		add("keep_on", "computers.keep_on_until")
	}

	if s, _ := f.programs.windowReport(machine); s.InSetUp {
		add("fault", "attention.in_set_up")
	} else if !f.programs.printerProblem(machine).Empty() && !f.programs.isPrinterStopped(machine) {
		all = append(all, section.NewWarning("paper/"+string(machine.ID), section.Risk, f.printerText(machine), showRemedy(machine)))
	}
	if f.measuredStatus(machine).DiskWarning && machine.ID != f.office.night.Machine { // nightWarning reports that one
		add("disk", "admin.alarm_disk")
	}
	if f.checkClock(machine).verdict == faulty {
		add("clock", "admin.alarm_clock")
	}

	switch {
	case !known || machine.Expires == 0: // the member's status or the certificate's expiry is unknown
	case machine.ID == f.env.Self && f.contact.Trouble == feed.CertificateExpired: // ownWarnings reports it
	case machine.Expires < f.now:
		add("certificate", "admin.alarm_certificate_ended")
	case machine.Expires < f.now.Add(certificateWarningPeriod):
		add("certificate", "admin.alarm_certificate")
	}

	if other := f.unreachablePeerName(status); other != "" {
		add("uncalled", "computers.alarm_uncalled", "Other", other)
	}
	if status.Reachable && status.FileHeld != "" { // why its office file is not applied in full
		add("office_file", "place.file."+status.FileHeld)
	}
	if machine.PlaceUnsaid() && f.needsLocation(machine.Role, machine.Keeps) { // nobody has said whether it is in public
		add("place", "place.alarm_unsaid")
	}
	if machine.OpenToAccounts() {
		add("accounts", "accounts.alarm_open")
	}
	return all
}

// machineNotices returns the notices about a machine's recently lost or repaired data.
func (f fleet) machineNotices(machine machines.Machine) (all []section.Warning) {
	add := func(kind machines.NoticeKind, at queue.Moment, r section.Remedy, key string, pairs ...string) {
		text := phrase.T(key, append(pairs, "Name", machine.Title())...)
		all = append(all, section.NewNotice(machines.Notice{Kind: kind, Machine: machine.ID, At: at}, text, r))
	}

	status, _ := f.memberStatus(machine.ID)
	if status.LostFound != 0 && f.now.Since(status.LostFound) < restoreNoticePeriod {
		add(machines.DataLost, status.LostFound, showRemedy(machine), "restore.lost", "From", f.dateTime(status.LostSince), "Until", f.dateTime(status.LostFound))
	}
	if f.wasRepairedLately(status) {
		add(machines.DataRepaired, status.Repaired, showRemedy(machine), "computers.alarm_repaired", "When", f.dateTime(status.Repaired))
	}
	return all
}

// lastRemovedNotice reports that the last kiosk or display was removed.
func (f fleet) lastRemovedNotice() []section.Warning {
	texts := f.lastRemovedTexts()
	if texts == nil {
		return nil
	}

	// The notice gets the time of the latest such removal, so that it appears again after another
	// removal even if it was acknowledged.
	n := machines.Notice{Kind: machines.LastRemoved}
	for _, machine := range f.office.machines {
		if isPublic(string(machine.Role)) {
			n.At = max(n.At, machine.Revoked)
		}
	}
	return []section.Warning{section.NewNotice(n, phrase.Literal(i18n.LocalizeAll(f.env.Lang, texts)), addRemedy("admin.do_add"))}
}
