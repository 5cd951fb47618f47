package overview

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// This file words a department's state, and chooses how much it stands out. The outlook is what a
// resident who comes now can expect: a wait, or a reason why there are no tickets. A tone is a cell's
// highlighting, which rises from Plain and Dim through Strong (bold) to Bad (red).

const (
	slowAfter = 15 * time.Minute // a longer wait is emphasized
	longAfter = 30 * time.Minute // a longer wait is shown as bad
)

// outlookText returns a department's outlook, with remarks on a duty and on stopped services.
func (m Model) outlookText(status departmentStatus) phrase.Text {
	text := m.bareOutlook(status)
	if m.isOnDuty(status.services) {
		text = m.joined(phrase.T("differs.on_duty"), text)
	}
	if status.stoppedServices > 0 {
		text = m.joined(text, phrase.T("now.stopped", "Number", itoa(status.stoppedServices)))
	}
	return text
}

func (m Model) bareOutlook(status departmentStatus) phrase.Text {
	stateName := phrase.T("now.state." + string(status.state))
	refusals := status.issuance.notice() // empty unless the kiosk turns people away by itself

	switch status.state {
	case absent:
		return m.reopeningText(status.services...)
	case middayBreak:
		return phrase.T("now.state.midday", "Time", m.clock(status.breakEnds))
	case nobodyCalls:
		return stateName
	case closed:
		if status.isWhollyStopped() { // The count of stopped services says it, and the desks may still serve.
			return firstText(m.plannedText(status.services...), refusals)
		}
		return firstText(m.plannedText(status.services...), refusals, stateName)
	case working:
		if status.hasForecast {
			return firstText(refusals, phrase.BriefWait(status.wait.From, status.wait.To))
		}
		return refusals
	}
	return firstText(refusals, stateName)
}

// firstText returns the first of the texts that is not empty, or else an empty text.
func firstText(texts ...phrase.Text) phrase.Text {
	for _, t := range texts {
		if !t.Empty() {
			return t
		}
	}
	return phrase.Text{}
}

// isWhollyStopped reports whether the department gives no tickets only because staff have stopped them all.
func (status *departmentStatus) isWhollyStopped() bool {
	return status.state == closed && status.stoppedServices > 0 && status.stoppedServices == len(status.services)
}

// isAlarming reports whether the manager should act at once. A forecast alone is never an alarm. Tickets
// usually run out shortly before closing, so that is an alarm only with a long wait.
func (status *departmentStatus) isAlarming() bool {
	return status.state == nobodyCalls || status.state == noTickets && status.medianWait > time.Hour
}

// outlookTone returns the highlighting of [Model.outlookText].
func (status *departmentStatus) outlookTone() page.Tone {
	if status.isAlarming() {
		return page.Bad
	}
	isSlow := status.state == working && status.medianWait > longAfter
	if isSlow || status.issuance.turnsAway() || status.isWhollyStopped() {
		return page.Strong
	}
	if status.state != working {
		return page.Dim
	}
	return page.Plain
}

// toneOf returns the highlighting of a wait that has really occurred, as opposed to a forecast.
func toneOf(wait time.Duration, isLate bool) page.Tone {
	switch {
	case isLate || wait > longAfter:
		return page.Bad
	case wait > slowAfter:
		return page.Strong
	}
	return page.Plain
}

// longestTone returns the highlighting of the longest wait. There is none during the midday break,
// of which the waiting residents were informed.
func (status *departmentStatus) longestTone() page.Tone {
	if status.state == middayBreak {
		return page.Plain
	}
	return toneOf(status.longest, status.isLate)
}

// urgency ranks a department: the higher it is, the sooner a manager should look. It relies on the
// order of the tones, in which Bad is above Strong. A department without such highlighting gets 0,
// or -1 if it is not working today or is closed with nobody waiting.
func (status *departmentStatus) urgency() int {
	tone := max(status.longestTone(), status.outlookTone())
	switch {
	case tone >= page.Strong:
		return int(tone)
	case status.state == absent, status.state == closed && len(status.waiting) == 0:
		return -1
	}
	return 0
}

// notes returns a note that says what is wrong in a department, or nil if it works as usual.
func (status *departmentStatus) notes() []page.Block {
	note := page.Block{Kind: page.Note, ID: "state", Text: phrase.T("now.state_says." + string(status.state))}
	switch status.state {
	case working:
		return nil
	case closed, absent, middayBreak:
		note.Severity = page.Info
	case nobodyCalls, noTickets, onBreak, unstaffed:
		note.Severity = page.Warning
	}
	if status.isAlarming() {
		note.Severity = page.Alarm
	}
	return []page.Block{note}
}
