package flow

import (
	"okienko/internal/text/answer"
	"okienko/internal/text/hours"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// greeting returns the text of a scene without numbers.
func (m Model) greeting(scene Scene) Greeting {
	switch scene {
	case Closed:
		return m.closedGreeting()
	case Welcome:
		if m.midday.Has(m.now) {
			return Greeting{Title: answer.BreakUntil(m.midday.To, m.config.Zone), Lines: []phrase.Text{phrase.T("answer.place_kept")}}
		}
		take := phrase.T("hall.welcome_take")
		if m.ticketsOver() {
			take = phrase.T("hall.welcome_over")
		}
		return Greeting{
			Title: phrase.T("hall.welcome"),
			Lines: []phrase.Text{take, phrase.T("hall.welcome_wait")},
		}
	}
	return Greeting{
		Title: phrase.T("hall.starting"),
		Lines: []phrase.Text{phrase.T("hall.stale_advice")},
	}
}

// closedGreeting returns the next opening and the reason for any exceptional closure today.
func (m Model) closedGreeting() Greeting {
	g := Greeting{Title: phrase.T("hall.closed"), Week: m.audience.Week(m.localTime())}
	today := m.today()
	day := m.audience.Opening(today)
	if why := hours.Why(day.Day); !day.Open && !day.ByHand && !why.Empty() {
		g.Lines = append(g.Lines, why)
	}
	if _, closed, ok := day.Hours.On(today, m.config.Zone); ok && day.ByHand && queue.At(closed) <= m.now {
		g.Lines = append(g.Lines, phrase.T("hall.closed_at", "Time", phrase.Clock(closed.In(m.config.Zone))))
	}
	m.droppedNow().addTo(&g, m.now)
	opens, ok := m.audience.Next(m.day, m.now, m.config.Zone)
	switch date := calendar.DateOf(opens, m.config.Zone); {
	case !ok:
	case queue.At(opens) <= m.now:
		g.Lines = append(g.Lines, phrase.T("answer.opens_soon"))
	case date == today:
		g.Lines = append(g.Lines, phrase.T("hall.opens_today", "Time", phrase.Clock(opens)))
	case date == today.AddDays(1):
		g.Lines = append(g.Lines, phrase.T("hall.opens_tomorrow", "Time", phrase.Clock(opens)))
	default:
		g.Opens = opens
	}
	return g
}
