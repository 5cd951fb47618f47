package flow

import (
	"strconv"

	"okienko/internal/feed"
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/refusal"
	"okienko/office"
)

// send sends a command to the office. next is the page to show if it succeeds.
func (m Model) send(c office.Command, next place) (Model, []Intent) {
	m.seq++
	m.pending, m.next = c.Kind()+"-"+strconv.Itoa(m.seq), next
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{feed.Send{Tag: m.pending, Command: c}}
}

// answered handles the result of a command.
func (m Model) answered(a feed.Answered) Model {
	if a.Tag == "" || a.Tag != m.pending {
		return m
	}
	switch {
	case a.Lost:
		m.pending = ""
		return m.say("admin.line_lost")
	case a.Answer.Refusal != nil:
		m.pending = ""
		m.line = page.Line{Weight: page.Warning, Text: refusal.Text(a.Answer.Refusal)}
		return m
	}
	return m.turn(m.next)
}
