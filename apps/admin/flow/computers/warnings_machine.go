package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
	"okienko/office/queue"
	"time"
)

// This file warns of a computer's problems that do not stop its work yet, such as a disk that is
// filling up. warnings_fault.go covers the problems that do. A member is the process that stores the
// office's data on a computer, and ownWarnings is what this window's computer reports about itself.

// certificateWarningPeriod is how long before a certificate expires a warning is shown. Renewal is due long before
// that, so something is blocking it.
const certificateWarningPeriod = 30 * 24 * time.Hour

// machineRisks returns a warning for each such problem of a machine. For disk and clock it uses the
// same causes as ownWarnings, so that a problem which both report is listed once.
func (f fleet) machineRisks(machine machines.Machine) (all []section.Warning) {
	name := machine.Title()
	status, _ := f.memberStatus(machine.ID)
	add := func(cause string, text phrase.Text) {
		all = append(all, section.NewWarning(cause+"/"+string(machine.ID), section.Risk, text, showRemedy(machine)))
	}

	if f.mustStayOn(machine) {
		add("keep_on", f.keepOnText(machine))
	}

	if window, _ := f.programs.windowReport(machine); window.InSetUp {
		add("fault", phrase.T("attention.in_set_up", "Name", name))
	} else if !f.programs.printerProblem(machine).Empty() && !f.programs.isPrinterStopped(machine) {
		add("paper", f.printerText(machine))
	}

	if f.measuredStatus(machine).DiskWarning && machine.ID != f.office.night.Machine { // nightWarning reports that one
		add("disk", phrase.T("admin.alarm_disk", "Name", name))
	}
	if f.checkClock(machine).verdict == faulty {
		add("clock", phrase.T("admin.alarm_clock", "Name", name))
	}
	if text := f.certificateRisk(machine); !text.Empty() {
		add("certificate", text)
	}
	if other := f.unreachablePeerName(status); other != "" {
		add("uncalled", phrase.T("computers.alarm_uncalled", "Name", name, "Other", other))
	}
	if status.Reachable && status.FileHeld != "" { // why its office file is not applied in full
		add("office_file", phrase.T("place.file."+status.FileHeld, "Name", name))
	}
	if machine.PlaceUnsaid() && f.needsLocation(machine.Role, machine.Keeps) { // nobody has said whether it is in public
		add("place", phrase.T("place.alarm_unsaid", "Name", name))
	}
	if machine.OpenToAccounts() {
		add("accounts", phrase.T("accounts.alarm_open", "Name", name))
	}
	return all
}

// keepOnText asks to leave a machine on, because the office needs its vote although it is marked as
// switched off at times. The text says whether other members will take that vote over.
func (f fleet) keepOnText(machine machines.Machine) phrase.Text {
	canOthersTakeOver := len(f.members()) >= minAlwaysOn || len(f.soleVoterNames(f.otherAlwaysOn(machine))) > 0
	if canOthersTakeOver {
		return phrase.T("computers.keep_on_until", "Name", machine.Title())
	}
	return phrase.T("computers.keep_on_alone", "Name", machine.Title())
}

// certificateRisk says that a member's certificate has expired or soon will. Otherwise the text is
// empty.
func (f fleet) certificateRisk(machine machines.Machine) phrase.Text {
	_, hasStatus := f.memberStatus(machine.ID)
	isInOwnWarnings := machine.ID == f.env.Self && f.contact.Trouble == feed.CertificateExpired
	if !hasStatus || machine.Expires == 0 || isInOwnWarnings {
		return phrase.Text{}
	}

	switch {
	case machine.Expires < f.now:
		return phrase.T("admin.alarm_certificate_ended", "Name", machine.Title())
	case machine.Expires < f.now.Add(certificateWarningPeriod):
		return phrase.T("admin.alarm_certificate", "Name", machine.Title())
	}
	return phrase.Text{}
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
