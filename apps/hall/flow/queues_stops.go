package flow

import (
	"fmt"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/public"
)

// A stop is a decision by staff to issue no tickets in a queue for a while. People who already wait
// keep their place, and the display tells them so.

// stopNews returns the spoken news about a row's stop. The reason is spoken only in the languages
// in which it was written.
func (m Model) stopNews(q departmentQueue, row public.Row) newsItem {
	stop := row.Stop
	zone := m.config.Zone
	item := m.newsOfRow(q, row, func(lang string) []phrase.Text {
		return []phrase.Text{
			queuetext.StopMessage(stop, zone),
			queuetext.StopReason(stop.Reason.Only(lang)),
			queuetext.DelayLine(stop),
			phrase.T("answer.place_kept"),
		}
	})

	// The default key contains all the text. This key omits the delay, so that the stop is not
	// announced again when only the delay ends.
	item.key = fmt.Sprint("stop ", q.department, stop.Until, stop.Reason, row.Service, row.Pool)
	return item
}

// stopMessages returns a line about each stop, for a layout that lists no queues.
func (m Model) stopMessages() (all []string) {
	lang := m.config.Lang
	for _, l := range m.queues {
		for _, r := range l.answer.Rows(m.forecasts.Forecast(), m.now) {
			if queuetext.IsStopAnnounced(r.Answer) {
				q := m.formatRow(l, r)
				all = append(all, q.Name+": "+i18n.Localize(lang, queuetext.JoinParts(lang, q.Notes...)))
			}
		}
	}
	return all
}

// withMessages returns b with extra messages that take turns with the staff's message.
func (m Model) withMessages(b Board, messages []string) Board {
	if len(messages) > 0 {
		b.Translations = append(b.Translations, messages...)
		turn := int(m.now.Since(0)/rotationPeriod) % len(b.Translations)
		b.Message = b.Translations[turn]
	}
	return b
}
