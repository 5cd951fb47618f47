package computers

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/feature"
	"okienko/office/machines"
)

// The office's secrets are its key, the PINs and the passwords. This file warns when a manager
// should change them, as after the removal of a computer that knew them, and while a change is
// unfinished. It also warns of an office that works without PINs.

// How long the window reports a removed computer that knew the secrets, and PINs that were switched
// off.
const (
	removalNoticePeriod = 7 * 24 * time.Hour
	pinsOffNoticePeriod = 30 * 24 * time.Hour
)

// secretsWarnings returns the warnings about the office's secrets and PINs.
func (f fleet) secretsWarnings() (all []section.Warning) {
	if gone, ok := f.removedWithSecrets(); ok && f.now.Since(gone.Revoked) < removalNoticePeriod {
		name := f.displayName(gone.Title(), f.isNameTaken(gone.Title(), gone.ID))
		text := phrase.T("place.alarm_removed", "Name", name)
		all = append(all, section.NewNotice(removalNotice(gone), text, remedy("place.way", string(changingSecrets))))
	}
	if slices.ContainsFunc(f.secretSteps(), secretStep.isOpen) {
		progress := remedy("computers.do_progress", string(changingSecrets))
		all = append(all, section.NewWarning("secrets", section.Risk, phrase.T("place.alarm_unfinished"), progress))
	}
	if text := f.keyExpiryText(); !text.Empty() {
		all = append(all, section.NewWarning("key_ends", section.Risk, text, remedy("place.way", string(changingSecrets))))
	}
	return append(all, f.pinsWarning()...)
}

func removalNotice(gone machines.Machine) machines.Notice {
	return machines.Notice{Kind: machines.HolderRemoved, Machine: gone.ID, At: gone.Revoked}
}

// pinsWarning reports that PINs were switched off recently. That warning cannot be acknowledged,
// since without PINs anybody could acknowledge it. At other times it warns that without PINs an
// installed Management is open to every account of its computer.
func (f fleet) pinsWarning() []section.Warning {
	switchOn := section.Link("attention.do_pins", section.People, "")
	if at := f.office.secrets.pinsOffAt; at != 0 && f.now.Since(at) <= pinsOffNoticePeriod {
		text := phrase.T("place.pins_off", "Date", f.date(at), "Time", f.clock(at))
		return []section.Warning{section.NewWarning("pins_off", section.Risk, text, switchOn)}
	}

	var names []string
	n := machines.Notice{Kind: machines.OpenWithoutPIN}
	for _, machine := range f.list {
		if machine.Role == machines.Admin && machine.Keys.Windows != "" { // its windows (programs, not the system) have their own key
			names = append(names, machine.Title())
			n.At = max(n.At, machine.Joined)
		}
	}
	if names == nil || f.office.requiresPINs {
		return nil
	}
	return []section.Warning{section.NewNotice(n, phrase.T("accounts.alarm_no_pins", "Names", joinFewNames(names)), switchOn)}
}

// removedWithSecrets returns the last removed machine that knew the present secrets.
func (f fleet) removedWithSecrets() (last machines.Machine, ok bool) {
	for _, machine := range f.office.machines {
		// A display knows the secrets only if it keeps the office's data.
		knew := machine.Trusted() && (machine.Keeps || machine.Role != machines.Hall)
		if knew && machine.Revoked > max(f.office.secrets.exposure.At, last.Revoked) {
			last = machine
			ok = f.office.level >= feature.ChangingSecrets // below that level the secrets cannot be changed
		}
	}
	return last, ok
}
