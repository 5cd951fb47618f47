package flow

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
)

// numberDuration is how long each number is shown: enough to find and read it.
const numberDuration = 8 * time.Second

// oneNumber returns the calls that the OneNumber layout shows, which are the calls being announced.
// Between announcements, the unanswered calls and each department's newest call take turns.
func (m Model) oneNumber() []call {
	var announced, candidates []call
	for _, c := range m.calls {
		if m.isAnnouncing(c) {
			announced = append(announced, c)
		}
		departmentHasTurn := slices.ContainsFunc(candidates, func(o call) bool { return o.department == c.department })
		if c.isAtDesk() && (c.isAwaited(m.now) || !departmentHasTurn) {
			candidates = append(candidates, c)
		}
	}
	if len(announced) > 0 || len(candidates) == 0 {
		return announced
	}

	slices.SortFunc(candidates, func(a, b call) int { return cmp.Compare(a.to.Desk, b.to.Desk) })
	turn := int(m.now.Since(0)/numberDuration) % len(candidates)
	return []call{candidates[turn]}
}

// withAdvice tells those who wait where to ask, since this layout lists no queues. The advice takes the place of
// the welcome. Beside a number, it takes turns with the staff's message.
func (m Model) withAdvice(b Board) Board {
	lang, zone := m.config.Lang, m.config.Zone
	var messages []string
	var greetings []Greeting
	for _, department := range m.queues {
		for _, row := range department.answer.Rows(m.forecasts.Forecast(), m.now) {
			if !row.Advice.Given() || row.People == 0 {
				continue
			}

			q := m.formatRow(department, row)
			line := queuetext.JoinParts(lang, queuetext.HallSummary(row.Answer, lang, zone)...)
			messages = append(messages, q.Name+": "+i18n.Localize(lang, line))
			why := queuetext.JoinParts(lang, queuetext.PauseLine(row.Answer, zone), queuetext.ReopensOn(row.Advice, lang))
			greetings = append(greetings, Greeting{
				Title: queuetext.WhereToAsk(row.Advice, lang),
				Lines: []phrase.Text{phrase.Literal(q.Letters + ": " + q.Name), why},
			})
		}
	}

	if greetings != nil && b.Scene == Welcome && !m.commonBreak().Has(m.now) {
		turn := int(m.now.Since(0)/rotationPeriod) % len(greetings)
		b.Greeting = greetings[turn]
		messages = nil // the greeting gives the advice already
	}
	return m.withMessages(b, append(messages, m.stopMessages()...))
}
