package computers

import (
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// KioskPINGiven is the result of an Order for remote.NewStaffPIN. Why is as in Ordered.
type KioskPINGiven struct {
	Machine machines.ID
	Digits  string
	Why     string
}

// kioskPIN is the staff PIN that was last ordered.
type kioskPIN struct {
	machine machines.ID
	asked   bool
	digits  string
}

const kioskPINID = string(remote.NewStaffPIN)

// kioskOn returns the report of a machine's kiosk, if that runs and can be given a staff PIN.
func (m Model) kioskOn(one machines.Machine) (remote.Status, bool) {
	s, _ := m.program(one.ID, string(machines.Kiosk))
	return s, s.StaffPIN != ""
}

// kioskPINButton returns the button that gives a machine's kiosk a staff PIN, if it can take one.
func (m Model) kioskPINButton(one machines.Machine) []screen.Item {
	if _, can := m.kioskOn(one); !can {
		return nil
	}
	b, _ := m.w.Forbids.Allow(page.Button(kioskPINID, phrase.T("admin.order.staff_pin"), ""), machines.RenameMachine{})
	return []screen.Item{b}
}

// giveKioskPIN orders a new staff PIN. It asks first if that ends another.
func (m Model) giveKioskPIN(one machines.Machine) (Model, []Intent) {
	s, can := m.kioskOn(one)
	switch {
	case !can || m.pin.asked: // two answers could cross
		return m, nil
	case s.StaffPIN == remote.HasPIN && m.nav.Line().Text.Key != "admin.line_kiosk_pin_sure":
		return m.askIfSure("admin.line_kiosk_pin_sure", remote.NewStaffPIN), nil
	}
	m.pin = kioskPIN{machine: one.ID, asked: true}
	m.nav.Tell(phrase.T("sending.running"))
	return m, []Intent{Order{remote.Order{Machine: one.ID, Program: s.Program, Action: remote.NewStaffPIN}, s.Member}}
}

func (m Model) kioskPINGiven(g KioskPINGiven) Model {
	if !m.pin.asked || g.Machine != m.pin.machine {
		return m
	}
	if m.pin.asked = false; g.Why != "" {
		return m.say(g.Why)
	}
	m.pin.digits = g.Digits
	m.nav.Clear()
	return m
}

func (m Model) pinNote(one machines.Machine) []page.Block {
	if m.pin.machine != one.ID || m.pin.digits == "" {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "kiosk_pin", Glyph: "key", Text: phrase.T("admin.line_kiosk_pin", "PIN", m.pin.digits)}}
}

// kioskWithoutPIN returns a warning about the first kiosk whose staff menu nobody can open.
func (m Model) kioskWithoutPIN() phrase.Text {
	for _, one := range m.list {
		if s, _ := m.kioskOn(one); s.StaffPIN == remote.NoPIN && !s.InSetUp {
			return phrase.T("admin.alarm_kiosk_pin", "Name", one.Title())
		}
	}
	return phrase.Text{}
}
