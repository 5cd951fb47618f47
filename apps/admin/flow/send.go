package flow

import (
	"strconv"
	"strings"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
)

// send sends a command to the office. next is the page to show if it succeeds.
func (m Model) send(c office.Command, next place) (Model, []Intent) {
	return m.sendSaying(c, next, phrase.Text{})
}

// sendSaying is like send, with a status message for success.
func (m Model) sendSaying(c office.Command, next place, done phrase.Text) (Model, []Intent) {
	m.done = done
	m.seq++
	m.pending, m.next = c.Kind()+"-"+strconv.Itoa(m.seq), next
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{feed.Send{Tag: m.pending, Command: c}}
}

// answered handles the result of a command.
func (m Model) answered(a feed.Answered) Model {
	switch why := failure(a); {
	case strings.HasPrefix(a.Tag, withdrawTag):
		return m.withdrawn(a)
	case a.Tag == "" || a.Tag != m.pending:
		return m
	case !why.Empty():
		m.pending, m.line = "", page.Line{Weight: page.Warning, Text: why}
		return m
	}
	m = m.turn(m.next)
	m.line.Text = m.done
	return m
}

// failure says why a command has not succeeded. It is empty if it has.
func failure(a feed.Answered) phrase.Text {
	switch {
	case a.Lost:
		return phrase.T("admin.line_lost")
	case a.Answer.Refusal != nil:
		return refusal.Text(a.Answer.Refusal)
	}
	return phrase.Text{}
}
