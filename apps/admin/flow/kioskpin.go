package flow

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
	b, _ := m.allowed(page.Button(kioskPINID, phrase.T("admin.order.staff_pin"), "key"), machines.RenameMachine{})
	return []screen.Item{b}
}

// giveKioskPIN orders a new staff PIN. It asks first if that ends another.
func (m Model) giveKioskPIN(one machines.Machine) (Model, []Intent) {
	s, can := m.kioskOn(one)
	switch {
	case !can || m.line.Text.Key == "admin.line_running": // two answers could cross
		return m, nil
	case s.StaffPIN == remote.HasPIN && m.line.Text.Key != "admin.line_kiosk_pin_sure":
		return m.say("admin.line_kiosk_pin_sure"), nil
	}
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{Order{remote.Order{Machine: one.ID, Program: s.Program, Action: remote.NewStaffPIN}, s.Member}}
}

func (m Model) kioskPINGiven(g KioskPINGiven) Model {
	switch one, _ := m.machine(); {
	case m.at != inspecting || one.ID != g.Machine:
	case g.Why != "":
		return m.say(g.Why)
	default:
		m.line = page.Line{Text: phrase.T("admin.line_kiosk_pin", "PIN", g.Digits)}
	}
	return m
}

// kioskWithoutPIN returns a warning about the first kiosk whose staff menu nobody can open.
func (m Model) kioskWithoutPIN() phrase.Text {
	for _, one := range m.list() {
		if s, _ := m.kioskOn(one); s.StaffPIN == remote.NoPIN && !s.InSetUp {
			return phrase.T("admin.alarm_kiosk_pin", "Name", nameOf(one))
		}
	}
	return phrase.Text{}
}
