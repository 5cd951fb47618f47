package computers

import (
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
)

// keyIdle is how long a typed recovery key is kept without input. Whoever came next could use it.
const keyIdle = 3 * time.Minute

// follow drops what the next person must not find. A lock alone ends no task: it comes while the
// manager walks to a new computer, or copies a key.
func (m Model) follow(w section.Window) (_ Model, intents []Intent) {
	otherPerson, elsewhere := w.Who != m.w.Who, w.Entry != section.Computers && w.Entry != ""
	justLocked := w.Entry == "" && m.w.Entry != ""
	if m = m.in(w); w.Entry != section.Computers {
		m.pin.digits = ""
	}
	if justLocked || otherPerson || m.now.Since(m.touched) >= keyIdle {
		m = m.dropTypedKey()
	}
	switch at := m.nav.At(); {
	case otherPerson && !m.Rescuing():
		m, intents = m.leave()
		m.names, m.pin = nil, kioskPIN{}
		m.nav.Reset()
	case elsewhere && at != rescuing && (m.Rescuing() || at == checkingKey || m.paper.Key != ""):
		return m.leave()
	}
	return m, intents
}

func (m Model) dropTypedKey() Model {
	switch m.rescue.key = ""; m.nav.At() {
	case checkingKey, keying:
		m.typed, m.fault = "", phrase.Text{}
	case agreeing:
		return m.turn(keying)
	}
	return m
}

// leave gives up the task at hand, and withdraws a code that nobody would see any more.
func (m Model) leave() (_ Model, intents []Intent) {
	switch at := m.nav.At(); {
	case at == showing:
		intents = []Intent{CancelInvite{Invitation: m.invite.code.Invitation}}
	case at == comparing && !m.invite.decided:
		intents = []Intent{m.decide(false)}
	}
	m.invite, m.rescue, m.shot = newInvite(), rescue{}, screenshot{}
	unconfirmed := m.paper.Key != "" && m.recipient != m.office.recovery && m.nav.At() != keptKey && !m.nav.Busy()
	if m = m.dropKey().turn(overview); unconfirmed { // its sheet might replace the valid one in the safe
		m = m.say("computers.key_abandoned")
	}
	return m, intents
}
