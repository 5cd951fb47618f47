package computers

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// acceptable maps the catalogue keys of the faults that an office may choose to accept to the kind
// of notice that records the choice.
var acceptable = map[string]machines.NoticeKind{
	"check.start.no_service":  machines.NoAutostart,
	"check.start.no_watchdog": machines.NoAutostart,
	"check.sleep.may":         machines.MaySleep,
	"check.printer.none":      machines.NoPrinter,
	"check.voice.missing":     machines.VoiceMissing,
}

// checkWarnings returns a warning for each faulty line of each machine's check, unless another
// warning covers it. Machines with the same fault share a warning, whose text is rewritten as each
// name is added.
func (f fleet) checkWarnings() (all []section.Warning) {
	names := map[string][]string{}
	for _, machine := range f.list {
		for _, line := range f.check(machine) {
			if line.verdict != faulty || f.hasOwnWarning(machine, line) {
				continue
			}

			cause := line.text.Key
			if line.topic == "voice" { // each may lack other languages
				cause += "/" + string(machine.ID)
			}
			if names[cause] == nil {
				warning := section.NewWarning(cause, section.Risk, phrase.Text{}, remedy("attention.do_check", checkItem(machine.ID)))
				warning.Detail = line.text
				warning.IsLongTerm = true
				all = append(all, warning)
			}

			names[cause] = append(names[cause], machine.Title())
			at := slices.IndexFunc(all, func(warning section.Warning) bool { return warning.Cause == cause })
			warning := &all[at]
			topic := i18n.Localize(f.env.Lang, phrase.T("check.topic."+line.topic))
			warning.Text = phrase.T("attention.check_failed", "Names", joinFewNames(names[cause]), "Topic", topic)
			if kind, isAcceptable := acceptable[line.text.Key]; isAcceptable {
				warning.Risks = append(warning.Risks, machines.Notice{Kind: kind, Machine: machine.ID})
			}
		}
	}
	return all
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
