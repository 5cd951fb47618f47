package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// A kiosk's staff menu is protected by a PIN. Management can order a kiosk to set a new PIN, and
// then shows it among the kiosk's details.

// KioskPINGiven is the result of an Order for remote.NewStaffPIN. Reason is as in Ordered.
type KioskPINGiven struct {
	Machine machines.ID
	Digits  string
	Reason  string
}

// kioskPIN is the staff PIN that was last ordered.
type kioskPIN struct {
	machine   machines.ID
	isAwaited bool
	digits    string
}

// kioskReport returns the report of a machine's kiosk, and whether that kiosk runs and can be given
// a staff PIN.
func (f fleet) kioskReport(machine machines.Machine) (remote.Status, bool) {
	s, _ := f.programs.report(machine.ID, string(machines.Kiosk))
	return s, s.StaffPIN != ""
}

// orderKioskPIN orders a new staff PIN. It asks for confirmation if the kiosk has a PIN already.
func (m *Model) orderKioskPIN(machine machines.Machine) {
	kiosk, ok := m.kioskReport(machine)
	switch {
	case !ok || m.pin.isAwaited: // two answers could cross
	case kiosk.StaffPIN == remote.HasPIN && !m.isAskingAbout(remote.NewStaffPIN):
		m.askToConfirm("admin.line_kiosk_pin_sure", remote.NewStaffPIN)
	default:
		m.pin = kioskPIN{machine: machine.ID, isAwaited: true}
		order := remote.Order{Machine: machine.ID, Program: kiosk.Program, Action: remote.NewStaffPIN}
		m.requestAndWait(Order{Order: order, Via: kiosk.Member})
	}
}

func (m *Model) onKioskPINGiven(g KioskPINGiven) {
	if !m.pin.isAwaited || g.Machine != m.pin.machine {
		return
	}

	m.pin.isAwaited = false
	if g.Reason != "" {
		m.warn(g.Reason)
		return
	}
	m.pin.digits = g.Digits
	m.nav.ClearNotice()
}

// note returns the block that shows the PIN, or nil if the PIN is not for that machine.
func (p kioskPIN) note(id machines.ID) []page.Block {
	if p.machine != id || p.digits == "" {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "kiosk_pin", Glyph: "key", Secret: true, Text: phrase.T("admin.line_kiosk_pin", "PIN", p.digits)}}
}

// kioskPINWarning names the first kiosk whose staff menu nobody can open.
func (f fleet) kioskPINWarning() []section.Warning {
	for _, machine := range f.list {
		if s, _ := f.kioskReport(machine); s.StaffPIN == remote.NoPIN && !s.InSetUp {
			text := phrase.T("admin.alarm_kiosk_pin", "Name", machine.Title())
			return []section.Warning{section.NewWarning("kiosk_pin", section.Risk, text, showRemedy(machine))}
		}
	}
	return nil
}
