package computers

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/signage"
)

// Before a computer is removed, the page warns of what the office would lose with it. Each note in
// this file is about one kind of loss, and is nil if that loss does not apply.

// lossNotes returns all the notes about what would be lost with a machine.
func (f fleet) lossNotes(machine machines.Machine) []page.Block {
	return slices.Concat(
		f.onlyCopyNote(machine),
		f.deskLossNote(machine),
		f.replacedLossNote(machine),
		webSettingsLossNote(machine.Role),
		f.residentLossNote(machine),
	)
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

// webSettingsLossNote warns that a web computer's settings are lost with it, since neither the log
// nor a backup has them.
func webSettingsLossNote(r machines.Role) []page.Block {
	if r != machines.Web {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "web_settings", Severity: page.Warning, Text: phrase.T("computers.web_settings_go")}}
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
