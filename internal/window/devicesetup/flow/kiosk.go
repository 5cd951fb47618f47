package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// kiosksID is the list of the office's kiosks.
const kiosksID = "kiosks"

// decideKiosk asks for the kiosk's missing settings. It asks which kiosk this is only if that is
// ambiguous and no printer is set: a kiosk with a printer is not interrupted.
func (m Model) decideKiosk() (Model, []Intent) {
	if m.alone() {
		return m.kioskAlone("")
	}
	a := m.cfg.Said.or(m.kept)
	id, sure := m.ownKiosk(a.Kiosk)
	a.Kiosk = id
	if a.Printer != "" {
		return m.use(a.withDefaults())
	}
	if before, some := m.inherited(); some && before.Printer != "" {
		// Its cable may be in another socket, so somebody tries the printer.
		before.Kiosk, _ = m.ownKiosk(before.Kiosk)
		m.draft = before
		m, do := m.pickPrinter(before.Printer)
		return m, append(do, FindPrinters{}) // for the way back
	}
	m.draft, m.asksKiosk = a.withDefaults(), !sure
	if !sure {
		return m.turn(kiosks), nil
	}
	return m.askPrinter()
}

// ownKiosk returns this kiosk's most likely ID and whether it is certain.
func (m Model) ownKiosk(said plan.KioskID) (id plan.KioskID, sure bool) {
	all, machine := m.office.kiosks, plan.KioskID(m.cfg.Machine)
	switch {
	case has(all, said):
		return said, true
	case has(all, machine):
		return machine, true
	case len(all) == 1:
		return plan.KioskID(all[0].id), true
	}
	return first(said, machine), len(all) == 0
}

func (m Model) kiosks() page.Page {
	return page.Page{
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("settings.which_kiosk")},
			{Kind: page.List, ID: kiosksID, Rows: m.rows(m.office.kiosks, "ticket", string(m.draft.Kiosk))},
		},
		Buttons: m.buttons(),
	}
}

func (m Model) pickKiosk(row string) (Model, []Intent) {
	if m.draft.Kiosk = plan.KioskID(row); m.alone() {
		return m.kioskAlone(m.draft.Kiosk)
	}
	return m.askPrinter()
}
