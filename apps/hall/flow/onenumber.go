package flow

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/answer"
	"okienko/internal/text/i18n"
)

// numberDuration is how long each number is shown: enough to find and read it.
const numberDuration = 8 * time.Second

// oneNumber returns the calls of the OneNumber layout: those that are being announced. Between calls,
// the unanswered ones and each department's newest take turns.
func (m Model) oneNumber() []call {
	var news, turns []call
	for _, c := range m.calls {
		if m.isAnnouncing(c) {
			news = append(news, c)
		}
		if c.isAtDesk() && (c.isAwaited(m.now) || !slices.ContainsFunc(turns, func(o call) bool { return o.department == c.department })) {
			turns = append(turns, c)
		}
	}
	if len(news) > 0 || len(turns) == 0 {
		return news
	}
	slices.SortFunc(turns, func(a, b call) int { return cmp.Compare(a.to.Desk, b.to.Desk) })
	return turns[int(m.now.Since(0)/numberDuration)%len(turns):][:1]
}

// withAdvice tells those who wait where to ask. This layout lists no queues, so that takes turns with the staff's message.
func (m Model) withAdvice(b Board) Board {
	lang, ofStaff := m.config.Lang, len(b.Translations)
	for _, l := range m.queues {
		for _, r := range l.answer.Rows(m.forecasts.Forecast(), m.now) {
			if r.Advice.Given() && r.People > 0 {
				advice := answer.Line(lang, answer.Displayed(r.Answer, lang, m.config.Zone)...)
				b.Translations = append(b.Translations, m.formatRow(l, r).Letters+": "+i18n.Say(lang, advice))
			}
		}
	}
	if n := len(b.Translations); n > ofStaff {
		b.Message = b.Translations[int(m.now.Since(0)/rotationPeriod)%n]
	}
	return b
}
