package walkin

import (
	"okienko/apps/desk/flow/part"
	"okienko/office/public"
	"okienko/office/queue"
)

// Standing returns what a ticket's holder sees of it now.
func (m *Model) Standing(w part.Env, t queue.Ticket) public.Ticket {
	return m.PublicAnswers(w).Standing(t).With(m.forecasts.Forecast(), w.Now)
}
