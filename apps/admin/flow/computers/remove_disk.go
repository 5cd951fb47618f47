package computers

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// diskNote says what stays on a computer's disk after its removal, and how to erase it.
func (f fleet) diskNote(machine machines.Machine) page.Block {
	holds := "erasing.holds_little"
	how := "erasing.how"
	switch {
	case machine.Role == machines.Web: // it has no window
		holds = "erasing.holds_web"
		how = "erasing.how_web"
	case machine.Keeps:
		holds = "erasing.holds_data"
	case machine.Role == machines.Kiosk, machine.Role == machines.Hall:
		holds = "erasing.holds_public"
	}
	if machine.Role == machines.Kiosk { // its first page is for residents
		how = "erasing.how_kiosk"
	}

	text := i18n.LocalizeAll(f.env.Lang, []phrase.Text{phrase.T(holds), phrase.T(how)})
	return page.Block{Kind: page.Body, ID: "disk", Text: phrase.Literal(text)}
}
