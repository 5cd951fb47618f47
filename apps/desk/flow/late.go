package flow

import (
	"slices"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// late is a call that took effect after its command had timed out.
type late struct {
	ticket queue.TicketID
	number string
	given  queue.Moment // when the command was sent
}

// noAnswer unblocks the window after a timeout. The command is not retried, but the office may
// have received it, so a final answer is still expected.
func (m Model) noAnswer() Model {
	lost := m.pending
	m.lost, m.pending = append(slices.Clone(m.lost), lost), sent{}
	m.line = warn("desk.line_lost")
	if lost.asked.about == arranging || lost.asked.about == rebooking {
		m.line = warn("agenda.lost")
	}
	return m.askAgain(lost.asked)
}

// outcomeUnknown reports whether the status line says that a command's outcome is unknown.
func (m Model) outcomeUnknown() bool {
	return m.line.text.Key == "desk.line_lost" || m.line.text.Key == "agenda.lost"
}

// handleLateAnswer shows the outcome of a command that had timed out.
func (m Model) handleLateAnswer(a feed.Answered) (Model, []Intent) {
	i := slices.IndexFunc(m.lost, func(s sent) bool { return s.tag == a.Tag })
	if i < 0 {
		return m, nil
	}
	done := m.lost[i]
	m.lost = slices.Delete(slices.Clone(m.lost), i, i+1)
	switch r := a.Answer.Refusal; {
	case r != nil && r.Code == office.Expired && !m.outcomeUnknown():
		return m, nil // the clerk assumed so and has moved on
	case r != nil:
		return m.showRefusal(r), nil
	}
	if c, books := done.command.(booking.BookByStaff); books {
		return m.bookedLate(c.Booking), nil
	}
	m.line = status{}
	m = m.settle(done.asked)
	done.then, done.asked = nil, ask{} // too old to send its follow-up commands
	m, do := m.handleResult(done, a.Answer)
	for _, e := range a.Answer.Events {
		if e, is := e.(queue.TicketCalled); is {
			m.late, m.line = late{e.Ticket, e.Number, done.since}, status{}
			return m, do
		}
	}
	if !m.line.text.Empty() {
		m.line = status{weight: Warning, text: phrase.T("desk.late", "Time", m.clock(done.since), "What", i18n.Say(m.lang, m.line.text))}
	}
	return m, do
}

// lateNotice returns a warning if the ticket in hand was called without the clerk knowing.
func (m Model) lateNotice() []Notice {
	t, _ := m.hand()
	if m.late.ticket == "" || t.ID != m.late.ticket || t.Phase != queue.Called {
		return nil
	}
	return []Notice{{
		Weight: Alarm, Glyph: "warning", Item: m.item(Undo),
		Text: phrase.T("desk.late_call", "Time", m.clock(m.late.given), "Number", m.late.number),
	}}
}
