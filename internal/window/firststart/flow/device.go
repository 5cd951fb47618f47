package flow

import "okienko/internal/ui/page"

// A kiosk asks for its printer and staff PIN while it waits to be admitted, so that nobody has to come back.
// It asks only once the code has proved right, and keeps the answers only if it is admitted.

// Questions are those questions, as a value. Their messages and intents only pass through this flow.
type Questions interface {
	Update(Msg) (Questions, []Intent)
	Page() page.Page
	// Result reports whether they have ended. The answers are zero if the user went back.
	Result() (_ Device, ended bool)
}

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

func (m Model) comparingDoes(id string) (_ Model, intents []Intent) {
	if id != nextID || !m.mayEquip() {
		return m.joiningDoes(id)
	}
	m.equipment.questions, intents = m.cfg.AskDevice(m.look)
	return m.turn(equipping), intents
}

// equip is Update while the questions are shown.
func (m Model) equip(msg Msg) (_ Model, intents []Intent) {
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
	m.equipment.questions, intents = m.equipment.questions.Update(msg)
	if told, ended := m.equipment.questions.Result(); ended {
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
