package flow

import (
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/plan"
)

// A new computer is admitted to the office at the manager's desk, so by then nobody stands at the
// kiosk or display. A kiosk therefore asks for its printer and PIN while it waits to be
// admitted. What is still open afterwards is settled without a question where possible, often from
// the computer's name in the office.

// NewBeforeJoin returns the flow of a kiosk that waits to be admitted. It asks only the questions
// that need no office.
func NewBeforeJoin(prefs page.Preferences, fromFile, saved Settings, ownsOutputs bool) (Model, []Intent) {
	cfg := Config{Role: "kiosk", NeedsPIN: true, FromFile: fromFile, OwnsOutputs: ownsOutputs}
	m := Model{cfg: cfg, prefs: prefs, isBeforeJoin: true, saved: saved, guardsPrinter: saved.hasPrinter()}
	m.draft = m.settings()
	return m.askPrinter()
}

// NewPINBeforeJoin is like [NewBeforeJoin], but asks only for the staff PIN. It is for a kiosk that
// inherits its printer from the kiosk that it replaces. A PIN is not inherited, since it never
// leaves a kiosk.
func NewPINBeforeJoin(prefs page.Preferences) Model {
	return Model{
		cfg:          Config{Role: "kiosk", NeedsPIN: true},
		prefs:        prefs,
		isBeforeJoin: true,
		onlyPIN:      true,
		step:         stepStaffPIN,
	}
}

func (m Model) isUnattended() bool { return m.cfg.Unattended && !m.hasApplied }

// setUpUnattendedKiosk finishes the set-up with the settings at hand. It asks only which kiosk this
// is, if that cannot be guessed; id is the answer, or empty. It never asks for the staff PIN, which
// the first resident would choose.
func (m Model) setUpUnattendedKiosk(id plan.KioskID) (Model, []Intent) {
	m.draft = m.cfg.FromFile.or(m.saved).or(Settings{Printer: NoPrinter}).withDefaults()
	mentioned, _ := namedIn(m.copy.name, m.office.kiosks)
	var isCertain bool
	m.draft.Kiosk, isCertain = m.guessKiosk(firstSet(id, m.draft.Kiosk, plan.KioskID(mentioned)))
	if !isCertain {
		return m.goTo(stepChooseKiosk), nil
	}
	return m.finish()
}

// hallByName returns the settings of a display whose computer is named after a hall or a unit, or
// false if the name mentions neither, or both equally.
func (m Model) hallByName() (a Settings, ok bool) {
	hall, hallLength := namedIn(m.copy.name, m.office.halls)
	unit, unitLength := namedIn(m.copy.name, m.office.units)
	a.Hall = plan.HallID(hall)
	if unitLength > hallLength {
		a = Settings{Layout: layoutInformation, Unit: plan.UnitID(unit)}
	}
	a = m.cfg.FromFile.or(a).or(m.saved).withDefaults()

	// The lengths are equal, and ok is false, also if the name mentions nothing, since both are
	// then 0.
	return a, hallLength != unitLength && m.matchesPlan(a)
}

// namedIn returns the ID of the place with the longest name that occurs in a computer's name, and
// the length of that name. It returns "" and 0 if there is none, or if two places tie. For example,
// "Hall B screen" names "Hall B" rather than "Hall".
func namedIn(computer string, all []namedPlace) (id string, length int) {
	for _, n := range all {
		for _, name := range []string{n.name.PL, n.name.EN, n.name.UK} {
			switch {
			case !machines.NameHas(computer, name): // this name does not occur
			case len(name) > length:
				id, length = n.id, len(name)
			case len(name) == length && id != n.id:
				id = "" // a tie; length stays, so that only a longer name can still win
			}
		}
	}
	if id == "" {
		return "", 0
	}
	return id, length
}
