package flow

import (
	"okienko/internal/text/phrase"
	"okienko/office/forecast"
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

// expected returns the wait for a new ordinary ticket in this desk's department, or an empty text
// if unknown. As in the hall, the range spans all the department's services.
func (m Model) expected() phrase.Text {
	var all queue.Range
	known := false
	for _, id := range m.offered {
		seen, told := m.forecasts.Forecast().Service(id)
		if service, _ := m.office.Plan.Service(id); !told || service.Department != m.place().Department {
			continue
		}
		r := seen.Ordinary.Range
		if forecast.Never(r) {
			continue
		}
		if known {
			r.From, r.To = min(r.From, all.From), max(r.To, all.To)
		}
		all, known = r, true
	}
	if !known {
		return phrase.Text{}
	}
	return phrase.Wait(all.From, all.To)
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
	service, known := m.forecasts.Forecast().Service(c.Service)
	wait := service.Ordinary.Range
	if c.Class == queue.Preferential {
		wait = service.Preferential.Range
	}
	if !known || c.Booked != 0 || forecast.Never(wait) || !m.office.Callers(m.now).Serve(c.Service) {
		return nil
	}
	return &wait
}
