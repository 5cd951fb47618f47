package health

import (
	"cmp"
	"slices"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/printerstate"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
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

// OnPrograms notes which kiosks have reported.
func (m *Model) OnPrograms(w part.Window, p Programs) {
	var reporting, gaveUp []machines.ID
	for _, s := range p.Running {
		switch {
		case s.GaveUp:
			gaveUp = append(gaveUp, s.Machine)
		case s.Program == string(machines.Kiosk):
			reporting = append(reporting, s.Machine)
		}
	}
	cutOff := !w.Contact.Current || len(p.Running) == 0 // not even this window's own report came back
	m.kiosks.seen, m.kiosks.gaveUp = m.kiosks.seen.With(reporting, cutOff, w.Now), gaveUp
}

// KioskNotices returns the faults of kiosks and printers, and the tickets that were not printed.
func (m *Model) KioskNotices(w part.Window) []viewmodel.Notice {
	return slices.Concat(m.deadKioskNotices(w), m.printerNotices(w), unprintedNotice(w))
}

// deadKioskNotices returns a notice for each kiosk that gives no tickets, or is silent and may give reserve ones.
func (m *Model) deadKioskNotices(w part.Window) (all []viewmodel.Notice) {
	if !w.Contact.Current {
		return nil
	}
	expected := w.Office.Day.Open && w.Level >= office.RollOutLevel // older programs do not report
	for _, one := range m.kiosks.machines {
		n := viewmodel.Notice{Weight: viewmodel.Warning, Glyph: "warning", Where: cmp.Or(one.Name, string(one.ID))}
		switch {
		case slices.Contains(m.kiosks.gaveUp, one.ID):
			n.Text = phrase.T("desk.kiosk_dead")
		case expected && m.kiosks.seen.Misses(one, w.Now):
			n.Text = phrase.T("computers.desk_kiosk_silent")
		default:
			continue
		}
		all = append(all, n)
	}
	return all
}

func (m *Model) printerNotices(w part.Window) []viewmodel.Notice {
	var all []viewmodel.Notice
	for _, p := range w.Office.Printers {
		condition := printerstate.Condition(p.Condition)
		if !condition.InTrouble() || w.LacksKiosk(plan.KioskID(p.Place)) {
			continue
		}
		all = append(all, viewmodel.Notice{
			Weight: viewmodel.Warning, Glyph: "printer-off", Where: m.kioskName(w, p.Place), Text: phrase.T(condition.Key()),
		})
	}
	return all
}

// EquipmentNotices returns an informational notice for each kiosk without a printer or without speech.
func (m *Model) EquipmentNotices(w part.Window) []viewmodel.Notice {
	var all []viewmodel.Notice
	for _, k := range w.Office.Plan.Kiosks {
		if w.LacksKiosk(k.ID) {
			continue
		}
		name := m.kioskName(w, string(k.ID))
		if w.LacksPrinter(k.ID) {
			all = append(all, viewmodel.Notice{Weight: viewmodel.Info, Glyph: "printer-off", Where: name, Text: phrase.T("printer.no_printer")})
		}
		if slices.Contains(w.Office.Mute, string(k.ID)) {
			all = append(all, viewmodel.Notice{Weight: viewmodel.Info, Glyph: "info", Where: name, Text: phrase.T("desk.kiosk_mute")})
		}
	}
	return all
}

// kioskName returns a kiosk's name, or id if it is not in the plan.
func (m *Model) kioskName(w part.Window, id string) string {
	if name := m.kiosks.names[id]; name != "" {
		return name
	}
	for _, k := range w.Office.Plan.Kiosks {
		if k.ID == plan.KioskID(id) {
			return cmp.Or(k.Name.In(w.Lang), i18n.Say(w.Lang, phrase.T("role.kiosk")))
		}
	}
	return id
}
