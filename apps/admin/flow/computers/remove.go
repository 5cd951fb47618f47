package computers

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/signage"
)

// removePage confirms the removal of a machine. Removal is irreversible, so the user must type
// the name: a stray key press removes nothing.
func (pb *pageBuilder) removePage() {
	machine, _ := pb.selected()
	pb.page.Title = phrase.T("admin.title_remove", "Name", machine.Title())
	pb.buttons(pb.backTo(overview))
	if off := pb.votersNeededToRemove(machine); len(off) > 0 {
		pb.Note(page.Warning, phrase.T("computers.remove_needed", "Names", strings.Join(off, ", "))).ID = "needed"
		return
	}

	pb.Heading(phrase.T("admin.remove_lead"))
	pb.Body(phrase.T("admin.remove_effect"))
	pb.Add(pb.noUndoNote(machine))
	pb.Add(pb.diskNote(machine))

	losses := slices.Concat(
		pb.onlyCopyNote(machine),
		pb.deskLossNote(machine),
		pb.replacedLossNote(machine),
		webSettingsLossNote(machine.Role),
		pb.residentLossNote(machine),
	)
	pb.AddAll(losses...)
	// For a machine without data this note says that nothing changes, which would contradict any loss above.
	if machine.Keeps || len(losses) == 0 {
		pb.Note(page.Warning, pb.afterRemovalText(machine)).ID = "after"
	}

	pb.page.Focus = nameID
	pb.confirmByName(machine.Title(), "admin.do_remove_now", func() {
		pb.sendWithNotice(overview, phrase.T("computers.line_removed", "Name", machine.Title()), machines.RevokeMachine{Machine: machine.ID})
	})
}

// votersNeededToRemove returns the names of the voters that are off, if no majority of the
// remaining voters would answer after the machine's removal. Otherwise it returns nil.
func (f fleet) votersNeededToRemove(machine machines.Machine) (off []string) {
	others := 0
	for _, other := range f.list {
		if c, _ := f.memberStatus(other.ID); c.IsVoter && other.ID != machine.ID {
			others++
			if !c.Reachable {
				off = append(off, other.Title())
			}
		}
	}

	answering := others - len(off)
	if answering > others/2 {
		return nil
	}
	return off
}

// residentLossNote says what residents lose with the last machine of a role.
func (f fleet) residentLossNote(machine machines.Machine) []page.Block {
	key := map[machines.Role]string{
		machines.Kiosk: "admin.remove_last_kiosk",
		machines.Hall:  "computers.remove_last_hall",
		machines.Web:   "admin.remove_last_web",
	}[machine.Role]
	standsIn := func(other machines.Machine) bool {
		return other.Role == machine.Role && other.ID != machine.ID && !f.showsOnlyInformation(other)
	}
	if key == "" || f.showsOnlyInformation(machine) || slices.ContainsFunc(f.list, standsIn) {
		return nil
	}

	return []page.Block{{Kind: page.Note, ID: "last_" + string(machine.Role), Severity: page.Alarm, Text: phrase.T(key)}}
}

// showsOnlyInformation reports whether a machine is a display that never shows calls. A display
// without screen settings, such as a removed one, is judged by what it was added for.
func (f fleet) showsOnlyInformation(machine machines.Machine) bool {
	screen, isKnown := (&signage.State{Screens: f.office.screens}).Screen(signage.ScreenID(machine.ID))
	if machine.Role != machines.Hall || !isKnown {
		return machine.Purpose == machines.ForInformation
	}

	setup, _ := (&machines.State{Setups: f.office.setups}).Setup(machine.ID)
	return screen.Settings.Layout == signage.ContentAlone && setup.Hall == ""
}

// onlyCopyNote names the data that no other machine has. While the machine is on, the office refuses to
// remove it until that has been copied.
func (f fleet) onlyCopyNote(machine machines.Machine) []page.Block {
	var texts []phrase.Text
	c, _ := f.memberStatus(machine.ID)
	if c.HasOnlyCopyOfKeys {
		texts = append(texts, phrase.T("copies.only_contacts"))
	}
	if c.HasOnlyCopyOfFiles {
		texts = append(texts, phrase.T("copies.only_files"))
	}

	switch {
	case texts == nil:
		return nil
	case c.Reachable:
		texts = append(texts, phrase.T("copies.hand_over"))
	default:
		texts = append(texts, phrase.T("copies.switch_on"))
	}
	return []page.Block{{Kind: page.Note, ID: "only_copy", Severity: page.Alarm, Text: phrase.Literal(i18n.LocalizeAll(f.env.Lang, texts))}}
}

// replacedLossNote warns if a machine has appointments or calendar entries to recover after a
// restore, and no other machine has data as new. See [ReplacedData].
func (f fleet) replacedLossNote(machine machines.Machine) []page.Block {
	own, _ := f.memberStatus(machine.ID)
	hasThemToo := func(other machines.Machine) bool {
		c, _ := f.memberStatus(other.ID)
		lacksBookings := own.Replaced.Bookings != 0 && c.Replaced.Bookings <= 0
		isAsNew := c.Replaced.Until >= own.Replaced.Until
		return other.ID != machine.ID && isAsNew && !lacksBookings
	}
	if own.Replaced.Bookings+own.Replaced.Entries == 0 || slices.ContainsFunc(f.list, hasThemToo) {
		return nil
	}

	key := "takendesk.bookings"
	if own.Replaced.Bookings == 0 {
		key = "takendesk.entries"
	} else if !f.canReturnBookings() {
		key = "takendesk.bookings_upgrade"
	}
	return []page.Block{{Kind: page.Note, ID: "bookings", Severity: page.Alarm, Text: phrase.T(key)}}
}

// lastRemovedTexts returns, for some days, texts that say that the last kiosk or display was
// removed. They expire because an office may do without either.
func (f fleet) lastRemovedTexts() (all []phrase.Text) {
	add := func(role machines.Role, key string) {
		removed := func(machine machines.Machine) bool {
			isRecent := machine.Revoked > 0 && f.now.Since(machine.Revoked) < removalNoticePeriod
			return machine.Role == role && isRecent && !f.showsOnlyInformation(machine)
		}
		serves := func(machine machines.Machine) bool {
			if machine.Role == role {
				return !f.showsOnlyInformation(machine)
			}
			return machine.HasRun(role)
		}
		if slices.ContainsFunc(f.office.machines, removed) && !slices.ContainsFunc(f.list, serves) {
			all = append(all, phrase.T(key))
		}
	}

	add(machines.Kiosk, "places.no_kiosk")
	add(machines.Hall, "computers.no_display")
	return all
}

// afterRemovalText says what the office loses with a machine.
func (f fleet) afterRemovalText(machine machines.Machine) phrase.Text {
	switch {
	case machine.ID == f.env.Self:
		return phrase.T("admin.remove_this_one")
	case machine.Keeps:
		return phrase.T("admin.remove_keeper")
	}
	return phrase.T("admin.remove_guest")
}

// noUndoNote says that a removal cannot be undone, and how the machine could come back. Without
// a manager's computer nobody can invite one.
func (f fleet) noUndoNote(machine machines.Machine) page.Block {
	managers := f.managerMachines()
	isLastManager := len(managers) == 1 && managers[0].ID == machine.ID
	if !isLastManager {
		return page.Block{Kind: page.Body, Text: phrase.T("admin.remove_for_good")}
	}

	key := "bykey.remove_last_manager_for_good"
	if f.office.level >= feature.RecoveryKeyCommands && f.office.recovery != "" { // the recovery key can admit another
		key = "bykey.remove_last_manager"
	}
	return page.Block{Kind: page.Note, ID: "last_manager", Severity: page.Alarm, Text: phrase.T(key)}
}
