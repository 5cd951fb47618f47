package walkin

import (
	"time"

	"okienko/apps/desk/flow/part"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/public"
	"okienko/office/queue"
)

// sentWaitLifetime is how long a confirmation with a wait stays, so that the clerk can pass it on.
const sentWaitLifetime = 20 * time.Second

// AddSentWait extends the confirmation of a transfer with the ticket's own wait. The office's next
// state and its forecast may arrive after the confirmation, so this is called after every message.
func (m *Model) AddSentWait(w part.Env) {
	sent := w.Status.Sent
	if sent.Ticket == "" || m.forecasts.IsDue() {
		return
	}

	t, _ := w.Office.Ticket(sent.Ticket)
	hasArrived := t.Service == sent.To.Service && t.ForDesk == sent.To.Desk && t.ForPerson == sent.To.Person
	if t.Phase != queue.Waiting || !hasArrived {
		return
	}

	w.Status.Sent = part.SentTicket{}
	answer := m.PublicAnswers(w).WaitOf(t)
	if !answer.Wait.Known { // nobody calls there, which the confirmation says already
		return
	}

	// The confirmation has also named any break.
	outlook := public.Offer{Staffed: true, Wait: answer.Wait, Risk: answer.Risk}
	wait := queuetext.JoinParts(w.Lang, queuetext.Summary(public.Answer{Offer: outlook}, w.Zone)...)
	w.Status.Text = phrase.T("deskhints.sent_wait", "What", i18n.Localize(w.Lang, w.Status.Text), "Wait", i18n.Localize(w.Lang, wait))
	w.Status.Until = w.Now.Add(sentWaitLifetime)
}
