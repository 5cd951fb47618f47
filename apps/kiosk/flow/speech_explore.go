package flow

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// A listener is a resident who has the screen read aloud. A listener without a keypad "explores"
// the screen: the item under the finger is read, and nothing is chosen until a double tap. This
// file recognizes those gestures, and the long press that starts speech. It only sets the focus and
// m.cue; narrate then speaks.

// FingerEvent reports where a finger is. Taps are also reported as Touched. While a listener
// explores the screen, only FingerEvent counts: sliding reads, lifting does nothing, and a double
// tap anywhere chooses what was last read.
type FingerEvent struct {
	Phase FingerPhase
	X, Y  float32
	Now   queue.Moment
	NewID queue.TicketID
}

// FingerPhase is what a finger does.
type FingerPhase int

// The phases.
const (
	FingerDown FingerPhase = iota
	FingerMoved
	FingerUp
)

const (
	speechHoldDuration = 3 * time.Second        // a finger that rests this long starts speech
	maxTapDuration     = 400 * time.Millisecond // a longer touch explores
	doubleTapTimeout   = 600 * time.Millisecond
	maxTapSlipMM       = 5
	maxDoubleTapGapMM  = 20
)

// finger is the current or last touch of the screen.
type finger struct {
	down        bool
	consumed    bool // the touch has had its effect, so lifting the finger is no tap
	slid        bool
	x, y        float32 // where it came down
	downAt      queue.Moment
	firstTapAt  queue.Moment // when it was lifted, if it was a first tap
	isSecondTap bool         // it follows a first tap
	target      string       // what was last read before the first tap
}

// onFinger follows a finger from the moment that it comes down until it is lifted.
func (m *Model) onFinger(f FingerEvent) []Intent {
	p := &m.finger
	if f.Phase == FingerDown {
		followsTap := p.firstTapAt != 0 && m.now.Since(p.firstTapAt) < doubleTapTimeout
		isSecondTap := followsTap && m.cfg.millimetres(f.X-p.x, f.Y-p.y) < maxDoubleTapGapMM
		*p = finger{down: true, x: f.X, y: f.Y, downAt: m.now, isSecondTap: isSecondTap, target: p.target}

		// The first tap of a double tap reads whatever it lands on, and so moves the focus. The
		// target is therefore chosen now, before that happens, and is kept through the second tap.
		if !isSecondTap {
			p.target = m.pointedAt(m.Screen())
		}
	}
	if !p.down {
		return nil
	}

	p.slid = p.slid || m.cfg.millimetres(f.X-p.x, f.Y-p.y) > maxTapSlipMM
	if f.Phase == FingerUp {
		return m.onFingerUp(f)
	}

	// The finger reads nothing if the listener is not exploring, or if it still rests where its
	// long press has started speech. Coming down only silences the kiosk.
	if v := m.session.voice; !v.exploring || p.consumed && !p.slid {
		if v.on && f.Phase == FingerDown {
			return []Intent{StopSpeech{}}
		}
		return nil
	}

	// A second tap must not read the item under it, since it is about to choose the target.
	if p.isSecondTap && !p.slid {
		return []Intent{StopSpeech{}}
	}
	return m.explore(f)
}

// explore reads the item that a finger has reached.
func (m *Model) explore(f FingerEvent) []Intent {
	m.session.touchedAt = m.now
	s := m.Screen()
	for _, it := range s.Items {
		if it.Rect.Contains(f.X, f.Y) {
			m.pointAt(s, it.ID)
			m.cue.readItem = f.Phase == FingerDown // a sliding finger reads an item only on reaching it
			return nil
		}
	}
	if f.Phase == FingerDown {
		m.remark(phrase.T("speech.nothing_here")) // silence would seem like a dead screen
	}
	return nil
}

// pointAt focuses the item id if it is a control. Any other item cannot have the focus, and is
// recorded in exploredID instead.
func (m *Model) pointAt(s screen.Screen, id string) {
	m.session.voice.exploredID = id
	if slices.Contains(focusableIDs(s), id) {
		m.session.focus = id
		m.session.voice.exploredID = ""
	}
}

func (m *Model) onFingerUp(f FingerEvent) []Intent {
	p := &m.finger
	p.down = false
	tap := !p.slid && m.now.Since(p.downAt) < maxTapDuration
	switch {
	case !m.session.voice.exploring:
		return m.onStaffTap(f)
	case tap && p.isSecondTap:
		return m.onDoubleTap(f.NewID)
	case tap:
		p.firstTapAt = m.now
	}
	return nil
}

func (m *Model) onDoubleTap(newID queue.TicketID) []Intent {
	s := m.Screen()
	m.finger.consumed = true // the tap that the view reports next is this one
	m.pointAt(s, m.finger.target)

	if m.isDoublePress(Select) {
		m.cue.readScreen = true
		return nil
	}
	if m.session.voice.exploredID != "" { // the target is no control
		m.remark(phrase.T("speech.no_button"))
		m.cue.readItem = true
		return nil
	}
	return m.selectWhileSpeaking(m.finger.target, newID)
}

// checkHold starts speech under a finger that rests on the screen.
func (m *Model) checkHold() {
	p := &m.finger
	isHeld := p.down && !p.consumed && m.now.Since(p.downAt) >= speechHoldDuration
	if isHeld && !m.session.voice.exploring {
		p.consumed = true
		p.slid = false // the finger explores only once it is found away from where it came down
		m.session.touchedAt = m.now
		m.askForSpeech()
		m.focusHeldControl()
	}
}

// focusHeldControl gives the focus to the control under a finger that has started speech. The
// listener then hears that control, and a double tap chooses it.
func (m *Model) focusHeldControl() {
	if !m.session.voice.on {
		return
	}
	s := m.Screen()
	if held, found := s.At(m.finger.x, m.finger.y); found && slices.Contains(focusableIDs(s), held.ID) {
		m.session.focus = held.ID
	}
}
