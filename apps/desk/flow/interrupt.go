package flow

import "time"

// Interrupted reports that an alarm has taken the keyboard from another program.
type Interrupted struct{}

// typingPause is the gap that shows that the clerk has looked up from the other program.
const typingPause = 1500 * time.Millisecond

// straysIn reports whether a message was meant for the program that an alarm has interrupted. Only
// letters prolong that time, so somebody who keeps pressing the key for help gets through.
func (m Model) straysIn(msg Msg) (Model, bool) {
	if !isUserInput(msg) || m.now >= m.straysUntil {
		return m, false
	}
	switch msg.(type) {
	case Struck, Wrote, Typed:
		m.straysUntil = m.now.Add(typingPause)
	}
	return m, true
}
