package flow

import "okienko/internal/ui/page"

// A kiosk asks for its printer and staff PIN while it waits to be admitted, so that nobody has to come back.
// It asks only once the code has proved right, and keeps the answers only if it is admitted.

// Questions are those questions, as a value. Their messages and intents only pass through this flow.
type Questions interface {
	Update(Msg) (Questions, []ForDevice)
	Page() page.Page
	// Result reports whether they have ended. The answers are zero if the user went back.
	Result() (_ Device, ended bool)
}

// ForDevice passes on what the questions want done.
type ForDevice struct{ Wanted any }

// Device is what a kiosk was told.
type Device struct {
	Printer string // as in a machine file
	Paper   int    // millimetres
	PIN     string // of the staff menu, if one was chosen
}

// equipping stands for the pages of those questions.
const equipping place = "device"

// equipment is their state.
type equipment struct {
	questions Questions
	over      bool // answered, or left alone for so long that a resident might answer
	admitted  bool // meanwhile
}

func (m Model) mayEquip() bool { return m.cfg.AskDevice != nil && !m.equipment.over }

func (m Model) comparingDoes(id string) (Model, []Intent) {
	if id != nextID || !m.mayEquip() {
		return m.joiningDoes(id)
	}
	return m.turn(equipping).ask(m.cfg.AskDevice(m.look))
}

// equip is Update while the questions are shown.
func (m Model) equip(msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case Joined:
		m.joined, m.equipment.admitted = msg, true
		return m, nil
	case Failed, Discovered, AnswersChecked:
		return update(m, msg)
	case MembershipChecked:
		if m = m.closeIfIdle(); m.equipment.over {
			return m.equipped()
		}
		return m, nil
	}
	m.idle = 0
	return m.ask(m.equipment.questions.Update(msg))
}

func (m Model) ask(next Questions, wanted []ForDevice) (_ Model, intents []Intent) {
	m.equipment.questions = next
	for _, w := range wanted {
		intents = append(intents, w)
	}
	if told, ended := next.Result(); ended {
		m.start.Device, m.equipment.over = told, told != Device{}
		return m.equipped()
	}
	return m, intents
}

func (m Model) equipped() (Model, []Intent) {
	if m.equipment.admitted {
		return m.hasJoined(m.joined)
	}
	return m.turn(comparing), nil
}
