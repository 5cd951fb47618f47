package computers

import (
	"okienko/internal/status/printerstate"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// Beside the table of computers are the details of the selected one: its name, its mark as staying
// on, its main actions and a list of facts. The details_*.go files build those parts.

// The IDs of the controls beside the table. The machine's ID follows nameFieldPrefix, so that a
// keystroke that arrives late cannot rename another machine.
const (
	nameFieldPrefix  = "name:"
	staysOnID        = "stays_on"
	replaceID        = "replace"
	screenSettingsID = "screen_settings"
	removeID         = "remove"
)

// details adds the form of the selected machine. buttons are all of the machine's actions.
func (pb *pageBuilder) details(machine machines.Machine, buttons []screen.Item) {
	pb.AddAll(pb.pin.note(machine.ID)...)

	pb.nameField(machine).Off = pb.env.Forbids(machines.RenameMachine{}) != nil
	if why := pb.whyLimited(machine); !why.Empty() {
		pb.Add(page.Block{Kind: page.SecondaryText, ID: "why", Text: why})
	}

	if machine.Role != machines.Web {
		pb.staysOnCheck(machine)
	}
	pb.Actions("actions", pb.mainButtons(machine, buttons)...)

	pb.Add(pb.detailsBlock(machine)) // last, since notes above may push it out of sight
	kiosk, _ := pb.kioskReport(machine)
	if kiosk.Printer == string(printerstate.Fault) || kiosk.Printer == string(printerstate.NoAnswer) {
		pb.Add(page.Block{Kind: page.SecondaryText, ID: "change_printer", Text: phrase.T("computers.change_printer")})
	}

	isUnprotected := pb.health.Known && pb.health.TolerableFailures <= 0
	mayWorkAlone := machine.ID == pb.office.night.Machine || isUnprotected
	if machine.Keeps && pb.office.offersAppointments && mayWorkAlone {
		pb.Add(page.Block{Kind: page.SecondaryText, ID: "one_copy", Text: phrase.T("computers.one_copy")})
	}

	pb.nameButtons(machine)
}

// whyLimited says why some of a machine's controls are disabled or missing: the user lacks the
// right, or the machine does not answer. Otherwise the text is empty.
func (f fleet) whyLimited(machine machines.Machine) phrase.Text {
	if refused := f.env.Forbids(machines.RenameMachine{}); refused != nil {
		return refusal.Text(refused)
	}

	switch {
	case f.isOnButSilent(machine):
		return phrase.T("check.network.closed")
	case f.isAbsent(machine) && !f.isNewcomer(machine):
		return phrase.T("computers.nothing_runs")
	}
	return phrase.Text{}
}
