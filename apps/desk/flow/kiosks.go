package flow

import (
	"cmp"
	"slices"

	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/machines"
)

// Programs is what the office's running programs have reported. It is not in the log.
type Programs struct{ Running []remote.Status }

// kiosks is what the desk knows about the kiosks' computers.
type kiosks struct {
	machines []machines.Machine
	names    map[string]string // see machines.State.KioskNames
	seen     machines.Sightings
	gaveUp   []machines.ID // their watchdogs show "out of order"
}

func kiosksIn(s *machines.State) []machines.Machine {
	return slices.DeleteFunc(slices.Clone(s.Machines), func(one machines.Machine) bool {
		return !one.Belongs() || one.Role != machines.Kiosk
	})
}

func (m Model) hearPrograms(p Programs) Model {
	var reporting, gaveUp []machines.ID
	for _, s := range p.Running {
		switch {
		case s.GaveUp:
			gaveUp = append(gaveUp, s.Machine)
		case s.Program == string(machines.Kiosk):
			reporting = append(reporting, s.Machine)
		}
	}
	cutOff := !m.contact.Current || len(p.Running) == 0 // not even this window's own report came back
	m.kiosks.seen, m.kiosks.gaveUp = m.kiosks.seen.With(reporting, cutOff, m.now), gaveUp
	return m
}

// deadKiosks returns a notice for each kiosk that gives no tickets, or is silent and may give reserve ones.
func (m Model) deadKiosks() (all []Notice) {
	if !m.contact.Current {
		return nil
	}
	expected := m.office.Day.Open && m.level >= office.RollOutLevel // older programs do not report
	for _, one := range m.kiosks.machines {
		n := Notice{Weight: Warning, Glyph: "warning", Where: cmp.Or(one.Name, string(one.ID))}
		switch {
		case slices.Contains(m.kiosks.gaveUp, one.ID):
			n.Text = phrase.T("desk.kiosk_dead")
		case expected && m.kiosks.seen.Misses(one, m.now):
			n.Text = phrase.T("computers.desk_kiosk_silent")
		default:
			continue
		}
		all = append(all, n)
	}
	return all
}
