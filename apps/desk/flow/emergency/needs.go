package emergency

import (
	"slices"

	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/public"
	"okienko/office/queue"
)

// An offline ticket may promise its holder that a clerk will come. The desk that calls it therefore
// shows its needs, whichever department it belongs to, and says when to go instead of calling aloud.

// notCalledAloud are the needs of those who may not hear a call, or have asked for none.
var notCalledAloud = []queue.Need{queue.WithoutVoice, queue.SignLanguage, queue.HearingLoop, queue.FetchMe}

// asQueued returns the ticket as the office would have it, as far as its needs are concerned.
func (t OfflineTicket) asQueued() queue.Ticket {
	return queue.Ticket{ID: t.Ticket, Service: t.Service, Phase: queue.Waiting, Needs: t.Needs}
}

// currentPanel returns the panel for the ticket that is being called.
func currentPanel(w part.Env, ticket OfflineTicket) viewmodel.CurrentTicket {
	panel := viewmodel.CurrentTicket{Person: describeTicket(w, ticket), Lit: true}
	t := ticket.asQueued()
	switch {
	case slices.ContainsFunc(notCalledAloud, t.Needing):
		panel.State = phrase.T("desk.emergency_go")
	case public.ClerkComes(w.Office, t, w.Seat.Desk):
		panel.State = phrase.T("desk.emergency_down")
	default:
		panel.State = phrase.T("desk.emergency_call")
	}
	return panel
}

func needBadges(ticket OfflineTicket) (badges []viewmodel.Badge) {
	for _, need := range ticket.Needs {
		badges = append(badges, viewmodel.Badge{Glyph: describe.NeedGlyphs[need], Text: describe.Need(need)})
	}
	return badges
}
