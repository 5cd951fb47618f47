package describe

import (
	"strconv"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/destination"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A clerk can transfer a ticket with the wish that it comes back afterwards. Finishing the visit at
// the other desk then sends the ticket back.

// ReturnBadges returns the badge that says to whom a ticket goes back after this visit, or nil if
// it does not go back.
func ReturnBadges(w part.Env, t queue.Ticket) []viewmodel.Badge {
	to, goesBack := w.Office.GoesBackTo(t)
	if !goesBack {
		return nil
	}
	return []viewmodel.Badge{{Glyph: "undo", Text: phrase.T("deskhints.mark_goes_back", "Where", returnTarget(w, to))}}
}

// SentBackText says where a ticket has been sent back to. It is empty if no event reports that.
func SentBackText(w part.Env, events []queue.Event) phrase.Text {
	for _, e := range events {
		if back, ok := e.(queue.TicketSentBack); ok {
			return phrase.T("desk.did.sent_back", "Number", back.Number, "Where", returnTarget(w, back.To))
		}
	}
	return phrase.Text{}
}

// returnTarget names the clerk to whom a ticket goes back. If that clerk has left, it names the
// service, since any of its desks will call the ticket.
func returnTarget(w part.Env, to queue.Return) string {
	for _, planned := range w.Office.Plan.Desks {
		if desk, _ := w.Office.Desk(planned.ID); desk.Taken() && desk.Who() == to.Person {
			return deskDescription(w, planned, to.Service) + pauseSuffix(w, destination.Target{Desk: planned.ID})
		}
	}
	return w.ServiceName(to.Service).Literal + roomsSuffix(w, to.Service) + pauseSuffix(w, destination.Target{Service: to.Service})
}

// deskDescription names a desk's clerk, if it has one, its number and the way there.
func deskDescription(w part.Env, planned plan.Desk, id plan.ServiceID) string {
	where := i18n.Localize(w.Lang, phrase.T("answer.desk", "Number", strconv.Itoa(planned.Number)))
	where += directionsSuffix(w, []plan.Desk{planned}, id)
	if desk, _ := w.Office.Desk(planned.ID); desk.Taken() {
		return desk.Clerk + ", " + where
	}
	return where
}
