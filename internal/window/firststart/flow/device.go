package flow

import (
	device "okienko/internal/window/devicesetup/flow"
)

// A kiosk asks for its printer and staff PIN while it waits to be admitted, so that nobody has to come back.
// It asks only once the code has proved right, and keeps the answers only if it is admitted.

// equipping stands for the pages of those questions.
const equipping place = "device"

// equipment is their state.
type equipment struct {
	questions device.Model
	over      bool // answered, or left alone for so long that a resident might answer
	admitted  bool // meanwhile
}

func (m Model) mayEquip() bool { return m.cfg.NeedsPrinter && !m.equipment.over }

func (m Model) comparingDoes(id string) (_ Model, intents []Intent) {
	if id != nextID || !m.mayEquip() {
		return m.joiningDoes(id)
	}
	m.equipment.questions, intents = device.Early(m.look)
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
	questions, asked := device.Update(m.equipment.questions, msg)
	m.equipment.questions, m.idle = questions, 0
	for _, i := range asked {
		switch i := i.(type) {
		case device.KeepPIN:
			m.start.PIN = i.Digits
		case device.Keep:
			m.start.Device, m.equipment.over = i.Answers, true
		case device.FindPrinters, device.TestTicket:
			intents = append(intents, i)
		}
	}
	if !questions.Asks() {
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
