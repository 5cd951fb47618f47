package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// A kiosk's questions are, in order: which of the plan's kiosks it is, its printer with the paper, and
// the staff PIN. The plan is the office's configuration. Answers go into m.draft, and from there into
// the device's own record, m.saved.

// kiosksID is the list of the office's kiosks.
const kiosksID = "kiosks"

// decideKiosk asks for the kiosk's missing settings. A kiosk that is already running (hasApplied)
// is not interrupted. A new one asks which kiosk it is only if that is ambiguous and no printer is
// set.
func (m Model) decideKiosk() (Model, []Intent) {
	if m.isUnattended() { // it has just been admitted, and nobody stands at it
		return m.setUpUnattendedKiosk("" /* no kiosk is chosen yet */)
	}
	m.draft = m.settings()
	switch {
	case m.hasApplied:
		return m.apply()
	case m.draft.Printer != "":
		// The printer is inherited from a replaced kiosk. Its cable may be in another socket, so
		// the questions begin at the page for the printer, which offers a test print. guardsPrinter
		// keeps an untested printer from replacing this one in the record.
		m.guardsPrinter = m.draft.hasPrinter()
		m, intents := m.pickPrinter(m.draft.Printer)
		return m, append(intents, FindPrinters{}) // fills the list of printers
	}

	_, isCertain := m.guessKiosk(m.draft.Kiosk)
	m.asksKiosk = !isCertain
	// The computer's name may mention one of the plan's kiosks, which saves the question.
	if mentioned, _ := namedIn(m.copy.name, m.office.kiosks); !isCertain && mentioned != "" {
		return m.pickKiosk(mentioned)
	}
	if !isCertain {
		return m.goTo(stepChooseKiosk), nil
	}
	return m.askPrinter()
}

// guessKiosk returns this kiosk's most likely ID and whether it is certain. It is certain if the
// plan has a kiosk with the configured ID or with the machine's ID, or has at most one kiosk.
func (m Model) guessKiosk(configured plan.KioskID) (id plan.KioskID, isCertain bool) {
	all := m.office.kiosks
	machine := plan.KioskID(m.cfg.Machine)
	switch {
	case hasID(all, configured):
		return configured, true
	case hasID(all, machine):
		return machine, true
	case len(all) == 1:
		return plan.KioskID(all[0].id), true
	}
	return firstSet(configured, machine), len(all) == 0 // a plan without kiosks leaves nothing to choose
}

func (m Model) chooseKioskPage() page.Page {
	return page.Page{
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("settings.which_kiosk")},
			{Kind: page.List, ID: kiosksID, Rows: m.placeRows(m.office.kiosks, "ticket", string(m.draft.Kiosk))},
		},
		Buttons: m.buttons(),
	}
}

func (m Model) pickKiosk(row string) (Model, []Intent) {
	m.draft.Kiosk = plan.KioskID(row)
	if m.isUnattended() {
		return m.setUpUnattendedKiosk(m.draft.Kiosk)
	}
	m.saved.Kiosk = m.draft.Kiosk
	return m.askPrinter()
}

// laterSteps returns the open questions that follow the printer. The screen's diagonal and height need
// a tape measure, and a kiosk works without them. So only a kiosk that is already running asks for them.
func (m Model) laterSteps() (steps []step) {
	if m.asksPIN() {
		steps = append(steps, stepStaffPIN)
	}
	if m.cfg.FromFile.KioskInches == 0 && m.hasApplied {
		steps = append(steps, stepDiagonal)
	}
	if m.cfg.FromFile.Mount == 0 && m.hasApplied {
		steps = append(steps, stepHeight)
	}
	return steps
}

// stepsAfter returns the laterSteps that follow s, or all of them if s is not among them.
func (m Model) stepsAfter(s step) []step {
	steps := m.laterSteps()
	return steps[slices.Index(steps, s)+1:]
}

// askAfter opens the kiosk's next open question after s, or finishes if there is none.
func (m Model) askAfter(s step) (Model, []Intent) {
	if rest := m.stepsAfter(s); len(rest) > 0 {
		return m.goTo(rest[0]), nil
	}
	return m.finish()
}

// previousKioskStep returns the question before the staff PIN, the diagonal or the height, or
// stepNone if there is none.
func (m Model) previousKioskStep() step {
	steps := m.laterSteps()
	switch i := slices.Index(steps, m.step); {
	case i > 0:
		return steps[i-1]
	case m.cfg.FromFile.Printer != "" || m.onlyPIN:
		return stepNone
	}
	return stepChoosePrinter
}

func (m Model) kioskNextButton() screen.Item {
	if len(m.stepsAfter(m.step)) > 0 {
		return nextButton("welcome.do_next", "arrow-right")
	}
	return nextButton("settings.do_finish", "check")
}
