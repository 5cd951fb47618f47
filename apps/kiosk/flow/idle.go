package flow

import "time"

// warnFor is how long the warning is shown before a visit times out.
const warnFor = 20 * time.Second

// idleWhileListening leaves a minute after the longest speech, or film, at the slowest rate.
const idleWhileListening = 150 * time.Second

// idleAtTheTicket is shorter: the listener has probably left, and the next person is waiting.
const idleAtTheTicket = 90 * time.Second

// timesOut reports whether there is a visit to end. Nothing may cover an alert.
func (m Model) timesOut() bool { return !m.fresh() && m.visit.page != pageAlert }

// idleAfter returns the idle timeout of the current visit.
func (m Model) idleAfter() time.Duration {
	switch v := m.visit; {
	case v.voice.on && v.page == pageTicket:
		return max(idleAtTheTicket, m.cfg.IdleAfter)
	case v.voice.on || v.page == pageFilm || v.staff.admitted:
		return max(idleWhileListening, m.cfg.IdleAfter)
	}
	return m.cfg.IdleAfter
}

// idle returns the time since the last touch or page change. A page that appears by itself, such
// as the ticket after a slow answer, thus gets the full timeout.
func (m Model) idle() time.Duration {
	return m.now.Since(max(m.visit.touched, m.visit.since))
}

// warning reports whether the idle warning is shown, and the fraction of it that remains.
func (m Model) warning() (float32, bool) {
	left := m.idleAfter() - m.idle()
	if !m.timesOut() || left > warnFor {
		return 0, false
	}
	return max(0, float32(left)/float32(warnFor)), true
}
