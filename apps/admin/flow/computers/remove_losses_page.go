package computers

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// The page that removes a computer has a note for each thing that the office would lose with it.
// remove_losses.go decides what that is. Each function here returns one note, or nil if there is no such loss.

// lossNotes returns all the notes about what would be lost with a machine.
func (f fleet) lossNotes(machine machines.Machine) []page.Block {
	lost := f.lossesOf(machine)
	return slices.Concat(
		onlyCopyNote(lost.onlyCopy, f.env.Lang),
		f.deskLossNote(machine),
		recoveryLossNote(lost.recovery),
		webSettingsLossNote(machine.Role),
		lastOfRoleNote(lost.lastOfRole),
	)
}

// onlyCopyNote names the data that no other computer has, and says how to have it copied.
func onlyCopyNote(only onlyCopy, lang string) []page.Block {
	var sentences []phrase.Text
	if only.ofContacts {
		sentences = append(sentences, phrase.T("copies.only_contacts"))
	}
	if only.ofFiles {
		sentences = append(sentences, phrase.T("copies.only_files"))
	}
	if sentences == nil {
		return nil
	}

	remedy := phrase.T("copies.switch_on")
	if only.isOn {
		remedy = phrase.T("copies.hand_over")
	}
	return lossAlarm("only_copy", phrase.Literal(i18n.LocalizeAll(lang, append(sentences, remedy))))
}

// recoveryLossNote says what should be recovered from the computer before it goes.
func recoveryLossNote(loss recoveryLoss) []page.Block {
	switch loss {
	case losesEntries:
		return lossAlarm("bookings", phrase.T("takendesk.entries"))
	case losesBookings:
		return lossAlarm("bookings", phrase.T("takendesk.bookings"))
	case losesBookingsAwaitingUpgrade:
		return lossAlarm("bookings", phrase.T("takendesk.bookings_upgrade"))
	}
	return nil
}

// webSettingsLossNote warns that a web computer's settings are lost with it, since neither the log
// nor a backup has them.
func webSettingsLossNote(r machines.Role) []page.Block {
	if r != machines.Web {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "web_settings", Severity: page.Warning, Text: phrase.T("computers.web_settings_go")}}
}

// lastOfRoleNote says what residents lose with the last computer of a role.
func lastOfRoleNote(role machines.Role) []page.Block {
	id := "last_" + string(role)
	switch role {
	case machines.Kiosk:
		return lossAlarm(id, phrase.T("admin.remove_last_kiosk"))
	case machines.Hall:
		return lossAlarm(id, phrase.T("computers.remove_last_hall"))
	case machines.Web:
		return lossAlarm(id, phrase.T("admin.remove_last_web"))
	}
	return nil
}

func lossAlarm(id string, text phrase.Text) []page.Block {
	return []page.Block{{Kind: page.Note, ID: id, Severity: page.Alarm, Text: text}}
}
