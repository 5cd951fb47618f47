package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// A computer joins an office with a code. Its screen then shows digits, which the manager compares
// and confirms at another computer.
//
// A kiosk asks for its printer and staff PIN while it waits for that confirmation, so that nobody has
// to come back to it. It asks only once the code has proved right, and keeps the answers unless the
// manager refuses the kiosk. The digits are shown only after the questions. Somebody who walks off
// with the digits to the manager therefore leaves no question open for a passer-by.

// DeviceSetup is the flow of those questions, as a value. Its messages and intents only pass
// through this package.
type DeviceSetup interface {
	Update(Msg) (DeviceSetup, []ForDevice)
	Page() page.Page
	IsAsking() bool
}

// ForDevice wraps an intent of a [DeviceSetup].
type ForDevice struct{ Intent any }

// SaveDeviceSettings asks to store the answers, because the kiosk was admitted before its questions
// were over. After a power cut, it must begin as after [Start].
type SaveDeviceSettings struct{}

// DiscardDeviceSettings asks to delete the answers. The manager has refused the kiosk, so a
// stranger may have given them.
type DiscardDeviceSettings struct{}

// stepDeviceQuestions stands for the pages of those questions.
const stepDeviceQuestions step = "device"

// deviceSetup is the state of those questions.
type deviceSetup struct {
	questions   DeviceSetup
	onlyPIN     bool // the printer comes from the kiosk that this one replaces
	isOver      bool // answered, or left alone for so long that a resident might answer
	hasTimedOut bool // with a question on the screen
	isAdmitted  bool // the program starts once they are over
}

func (m Model) hasDeviceQuestions() bool { return m.cfg.AskDevice != nil && !m.device.isOver }

// questionsPage returns the current question. Until the kiosk is admitted, it says when the digits
// will come, since the manager's screen already asks to compare them.
func (m Model) questionsPage() page.Page {
	p := m.device.questions.Page()
	if !m.device.isAdmitted {
		p.Subtitle = phrase.T("welcome.digits_follow")
	}
	return p
}

// timedOutNote tells somebody who comes back where the questions have gone.
func (m Model) timedOutNote() []page.Block {
	if !m.device.hasTimedOut || m.device.onlyPIN {
		return nil
	}
	return []page.Block{
		{Kind: page.Note, ID: "timed-out", Text: phrase.T("settings.timed_out")},
		{Kind: page.Body, Text: phrase.T("check.staff_menu")},
	}
}

// updateWaitingKiosk is Update from the right code until the kiosk is both admitted and done with
// its questions. Those two may happen in either order. If Joined comes first, it is stored, and
// handled once the questions are over.
func (m Model) updateWaitingKiosk(msg Msg) (_ Model, intents []Intent) {
	if j, is := msg.(Joined); is && m.hasDeviceQuestions() {
		m.joined = j
		m.device.isAdmitted = true
		return m, []Intent{SaveDeviceSettings{}}
	}

	if m.step == stepDeviceQuestions {
		m, intents = m.updateDeviceQuestions(msg)
	} else {
		m, intents = update(m, msg)
	}

	switch {
	case m.step == stepFailed && m.failureKey == "joining.said_no": // the manager has refused the kiosk
		return m, append(intents, DiscardDeviceSettings{})
	case m.device.isAdmitted && m.device.isOver:
		m, start := m.onJoined(m.joined)
		return m, append(intents, start...)
	}
	return m, intents
}

// updateDeviceQuestions is Update while the questions are shown.
func (m Model) updateDeviceQuestions(msg Msg) (Model, []Intent) {
	switch msg.(type) {
	case Failed, Discovered, AnswerFileChecked: // these concern the join, not the questions
		return update(m, msg)
	case MembershipChecked: // it comes once a second, and so measures the time without input
		m = m.closeIfIdle()
		if m.device.isOver {
			m.device.hasTimedOut = true
			return m.goTo(stepCompareDigits), nil
		}
		return m, nil
	}
	m.idleTicks = 0
	return m.showQuestions(m.device.questions.Update(msg))
}

// showQuestions stores the next state of the questions and passes their intents on. It returns to
// the digits once they ask nothing more.
func (m Model) showQuestions(next DeviceSetup, wanted []ForDevice) (_ Model, intents []Intent) {
	m.device.questions = next
	for _, w := range wanted {
		intents = append(intents, w)
	}
	if !next.IsAsking() {
		m.device.isOver = true
		m = m.goTo(stepCompareDigits)
	}
	return m, intents
}
