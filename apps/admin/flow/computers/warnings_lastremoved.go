package computers

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// An office may do without a kiosk or a display. So the removal of its last one raises only a
// notice, which can be acknowledged and expires after some days.

// lastRemovedNotice reports that the last kiosk or display was removed lately.
func (f fleet) lastRemovedNotice() []section.Warning {
	var texts []phrase.Text
	if f.hasLostLast(machines.Kiosk) {
		texts = append(texts, phrase.T("places.no_kiosk"))
	}
	if f.hasLostLast(machines.Hall) {
		texts = append(texts, phrase.T("computers.no_display"))
	}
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

// hasLostLast reports whether a machine of a role was removed lately, and no other does its work. A
// display that never shows calls counts neither way.
func (f fleet) hasLostLast(role machines.Role) bool {
	wasRemoved := func(machine machines.Machine) bool {
		isRecent := machine.Revoked > 0 && f.now.Since(machine.Revoked) < removalNoticePeriod
		return machine.Role == role && isRecent && !f.showsOnlyInformation(machine)
	}
	doesItsWork := func(machine machines.Machine) bool {
		if machine.Role == role {
			return !f.showsOnlyInformation(machine)
		}
		return machine.HasRun(role) // such as a clerk's computer that also drives a display
	}
	return slices.ContainsFunc(f.office.machines, wasRemoved) && !slices.ContainsFunc(f.list, doesItsWork)
}
