package flow

import (
	"okienko/internal/text/answer"
	"okienko/internal/text/phrase"
	"okienko/office/public"
	"okienko/office/queue"
)

// updateForecast updates the forecast and the list of services that are issuing tickets.
func (m Model) updateForecast(s *queue.State) Model {
	m.forecasts = m.forecasts.Update(s, m.now, m.wantsForecast())
	m.offered = nil
	for _, v := range s.Plan.Services {
		if s.Refuses(v.ID, s.Now) == nil {
			m.offered = append(m.offered, v.ID)
		}
	}
	return m
}

// refreshForecast refreshes the forecast if that is due.
func (m Model) refreshForecast() Model {
	m.forecasts, _ = m.forecasts.Refresh(m.now, m.wantsForecast())
	return m
}

// wantsForecast reports whether the forecast is visible, and no key's answer would wait for it.
func (m Model) wantsForecast() bool {
	return m.signedIn() && !m.covered() && !m.emergency.on && m.pending.none()
}

// answers returns what residents are told now.
func (m Model) answers() public.Answers { return public.Ask(m.office, m.forecasts.Forecast(), m.now) }

// expected returns what the hall says of this desk's department.
func (m Model) expected() phrase.Text {
	if !m.office.Day.Open {
		return phrase.Text{}
	}
	return answer.Line(m.lang, answer.Summary(m.answers().Department(m.place().Department), m.cfg.Zone)...)
}

// overrun says whether residents are refused ordinary tickets for this desk's department, for lack of time.
func (m Model) overrun() phrase.Text {
	offered, refused := 0, 0
	for _, id := range m.offered {
		if service, _ := m.office.Plan.Service(id); service.Department != m.place().Department {
			continue
		}
		if offered++; m.forecasts.Forecast().Overrun(m.office, id) {
			refused++
		}
	}
	switch refused {
	case 0:
		return phrase.Text{}
	case offered:
		return phrase.T("desk.overrun_all")
	}
	return phrase.T("desk.overrun_some")
}

// forecastFor returns the wait that the kiosk would show for a new ticket, or nil if it would show
// none.
func (m Model) forecastFor(c queue.IssueTicket) *queue.Range {
	if _, known := m.forecasts.Forecast().Service(c.Service); !known || c.Booked != 0 {
		return nil
	}
	return m.answers().Service(c.Service, c.Class).Told()
}
