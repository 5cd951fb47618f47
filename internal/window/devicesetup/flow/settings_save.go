package flow

// Answers are collected in the draft (m.draft). The record (m.saved) is what the device stores on its
// disk. An answer goes into the record as soon as it is given, so an interruption loses none. Only a
// change that could stop a working printer, or take the calls off a display, waits in the draft until
// the questions are finished. Outputs are the monitor, its rotation and the loudspeaker.

// settings returns the device's settings: from the machine file, or else from the record, or else
// the defaults. The record also decides where the file names a kiosk, hall or desk that the plan
// lacks.
func (m Model) settings() Settings {
	a := m.cfg.FromFile.or(m.saved).withDefaults()
	if m.cfg.Role == "kiosk" {
		if !hasID(m.office.kiosks, a.Kiosk) && hasID(m.office.kiosks, m.saved.Kiosk) {
			a.Kiosk = m.saved.Kiosk
		}
		a.Kiosk, _ = m.guessKiosk(a.Kiosk) // an uncertain guess serves until somebody is asked
	} else if m.office.state == planReady && !m.matchesPlan(a) {
		recordFirst := m.saved.or(m.cfg.FromFile).withDefaults()
		if m.matchesPlan(recordFirst) {
			a = recordFirst
		}
	}

	if a.Layout == layoutInformation { // an information screen has a hall only if its machine file names one
		a.Hall = m.cfg.FromFile.Hall
	}
	a.IsNew = false
	return a
}

// changesSince returns the intents that follow from a change of the record. They precede all others, or the watchdog
// might undo a new choice of outputs.
func (m Model) changesSince(before Model) (intents []Intent) {
	if m.saved != before.saved {
		intents = append(intents, Save{m.saved})
	}
	if m.Monitor() != before.Monitor() {
		intents = append(intents, UseMonitor{m.Monitor()})
	}
	return intents
}

// savePrinter records the draft's printer, unless that would replace a working one.
func (m Model) savePrinter() Model {
	if m.guardsPrinter {
		return m
	}
	return m.replacePrinter()
}

// confirmPrinter is called when the user leaves the page for the printer. It records the draft's
// printer and paper, unless the printer or its model has changed and no test ticket was printed. A
// printer that has printed is guarded from then on: savePrinter no longer replaces it.
func (m Model) confirmPrinter() Model {
	isOtherPrinter := m.draft.Printer != m.saved.Printer || m.draft.PrinterModel != m.settings().PrinterModel
	if isOtherPrinter && !m.test.isPrinted() {
		return m
	}
	m.guardsPrinter = m.guardsPrinter || m.test.isPrinted()
	return m.replacePrinter()
}

// replacePrinter copies the draft's printer and paper into the record.
func (m Model) replacePrinter() Model {
	m.saved.Printer = m.draft.Printer
	m.saved.Paper = m.draft.Paper
	m.saved.PrinterModel = m.draft.PrinterModel
	m.saved.ReportsStatus = m.draft.ReportsStatus
	if m.cfg.FromFile.PrinterModel != "" {
		// The machine file's model may be a path. It is not recorded, so that it goes when its key is removed.
		m.saved.PrinterModel = ""
		m.saved.ReportsStatus = false
	}
	return m
}

// saveHallAndLayout records the draft's hall and layout. A display that is already running records
// them only if it would still show calls with them.
func (m Model) saveHallAndLayout() Model {
	showsCalls := m.draft.Layout != layoutInformation && m.matchesPlan(m.draft)
	if !m.hasApplied || showsCalls {
		m.saved.Hall = m.draft.Hall
		m.saved.Layout = m.draft.Layout
	}
	return m
}

// finish records the whole draft, and ends the questions.
func (m Model) finish() (Model, []Intent) {
	// Outputs, controls and IsNew are written straight to the record, so the draft's may be out of date.
	before := m.saved
	m.saved = m.draft.WithOutputsOf(before)
	m.saved.IsNew = before.IsNew
	m.saved.Controls = before.Controls
	return m.replacePrinter().apply() // replacePrinter keeps a machine file's model out of the record
}

// apply shows the program's own screen, and requests Apply if the settings have changed. It leaves
// out the outputs, which the program does not set.
func (m Model) apply() (Model, []Intent) {
	m = m.goTo(stepNone)
	a := m.settings().WithOutputsOf(Settings{})
	a.Inches = firstSet(a.Inches, defaultInches)
	isInEffect := m.hasApplied && a == m.applied
	if m.isBeforeJoin || isInEffect { // no program runs before the machine has joined
		return m, nil
	}
	m.applied = a
	m.hasApplied = true
	return m, []Intent{Apply{a}}
}
