package walkin

import (
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/public"
	"okienko/office/queue"
)

// OnUpdate updates the forecast and the list of services that are issuing tickets.
func (m *Model) OnUpdate(w part.Env, s *queue.State) {
	m.forecasts = m.forecasts.Update(s, w.Now, wantsForecast(w))
	m.issuing = nil
	for _, v := range s.Plan.Services {
		if s.Refuses(v.ID, s.Now) == nil {
			m.issuing = append(m.issuing, v.ID)
		}
	}
}

// RefreshForecast refreshes the forecast if that is due.
func (m *Model) RefreshForecast(w part.Env) {
	m.forecasts, _ = m.forecasts.Refresh(w.Now, wantsForecast(w))
}

// wantsForecast reports whether the forecast is worth computing now: it is visible, and computing
// it would not delay the answer to a key.
func wantsForecast(w part.Env) bool {
	return w.IsSignedIn() && !w.IsLocked() && !w.InEmergency() && !w.HasPending()
}

// PublicAnswers returns what residents are told now.
func (m *Model) PublicAnswers(w part.Env) public.Answers {
	return public.Ask(w.Office, m.forecasts.Forecast(), w.Now)
}

// ExpectedWait returns what somebody who came now would find in this desk's queue. The title is
// empty if the text has no wait.
func (m *Model) ExpectedWait(w part.Env) (title, text phrase.Text) {
	if !w.Office.Day.Open {
		return title, text
	}

	answer := m.PublicAnswers(w).AtDesk(w.Desk())
	if answer.Wait.Known {
		title = phrase.T("desk.taken_now")
	}
	return title, queuetext.JoinParts(w.Lang, queuetext.Summary(answer, w.Zone)...)
}

// Overrun returns a warning if residents are refused ordinary tickets for this desk's department
// for lack of time, and otherwise an empty text.
func (m *Model) Overrun(w part.Env) phrase.Text {
	offered, refused := 0, 0
	for _, id := range m.issuing {
		if service, _ := w.Office.Plan.Service(id); service.Department != w.Desk().Department {
			continue
		}
		offered++
		if m.forecasts.Forecast().Overrun(w.Office, id) {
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
func (m *Model) forecastFor(w part.Env, c queue.IssueTicket) *queue.Range {
	if _, known := m.forecasts.Forecast().Service(c.Service); !known || c.Booked != 0 {
		return nil
	}
	return m.PublicAnswers(w).Service(c.Service, c.Class).Told()
}
