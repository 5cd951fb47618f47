package lists

import (
	"slices"
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
	"okienko/office/queue"
)

// askWhomToServe asks who stands at the desk. If a search is open, its text is carried over.
func askWhomToServe(w part.Window) {
	typed := ""
	if w.Question.Kind == question.Search {
		typed = w.Question.Text
	}
	visit.AskWhomToServe(w, typed)
}

// visitor is somebody who may stand at the desk.
type visitor struct {
	queue.ServeNow
	appointment booking.Booking // if they have one, and no ticket yet
}

// visitors returns the visits put aside here, the desk's services for somebody without a ticket, and today's
// appointments for those. A typed number finds any ticket or appointment, and a word any service.
func visitors(w part.Window) (all []visitor) {
	isSearch := question.IsSearchText(w.Question.Text)
	tickets := visit.ParkedHere(w)
	if isSearch {
		_, digits := splitNumber(w.Question.Text)
		tickets = slices.DeleteFunc(matches(w), func(t queue.Ticket) bool {
			isByNumberOrCode := digits != "" || matchesShortCode(t, w.Question.Text)
			return !w.IsFree(t) || !isByNumberOrCode
		})
	}
	for _, t := range tickets {
		all = append(all, visitor{ServeNow: queue.ServeNow{Desk: w.Seat.Desk, Ticket: t.ID}})
	}
	for _, s := range w.MatchingServices() {
		if isSearch || w.Desk().Offers(s.ID) {
			all = append(all, visitor{ServeNow: queue.ServeNow{Desk: w.Seat.Desk, Service: s.ID}})
		}
	}
	code := strings.Join(strings.Fields(w.Question.Text), "")
	for _, b := range w.DueBookings() { // last, so that a habitual Enter takes nobody's appointment
		// An appointment is listed if its code was typed, or if its service was listed above.
		isItsService := func(v visitor) bool { return v.Service == b.Service && v.appointment.ID == "" }
		if b.Code == code || slices.ContainsFunc(all, isItsService) {
			all = append(all, visitor{queue.ServeNow{Desk: w.Seat.Desk, Service: b.Service}, b})
		}
	}
	return all
}

func serveChoices(w part.Window) (all []viewmodel.Choice) {
	for _, v := range visitors(w) {
		c := viewmodel.Choice{ID: string(v.Service), Glyph: "people", Text: w.ServiceName(v.Service), End: phrase.T("desk.serve.no_ticket")}
		if t, exists := w.Office.Ticket(v.Ticket); exists {
			c = viewmodel.Choice{ID: string(t.ID), Letter: t.Series, Number: t.Number(), Text: w.ServiceName(t.Service), End: rowEnd(w, t)}
		}
		if b := v.appointment; b.ID != "" {
			c.ID = string(b.ID)
			c.Glyph = "calendar"
			c.End = phrase.Text{}
			if w.Sees(b) == booking.InFull {
				c.End = phrase.Words(phrase.Code(b.Code))
			}
			c.Detail = phrase.T("desk.mark_booked_at", "Time", w.Clock(b.At))
		}
		if r := visit.CheckServeNow(w, v.ServeNow); r != nil {
			c.Off, c.Detail = true, refusal.Text(r)
		}
		all = append(all, c)
	}
	return all
}

func serveLine(w part.Window) viewmodel.Line {
	l := w.SearchLine("desk.serve.ask", action.Serve)
	if t, busy := w.CurrentTicket(); busy {
		l.Items[0].Label = phrase.T("desk.serve.finish_first", "Number", t.Number())
	}
	return l
}

func serveSelected(w part.Window) []part.Intent {
	all := visitors(w)
	if why, ok := w.Allows(action.Serve); !ok || w.Question.Cursor >= len(all) {
		w.Explain(why)
		return nil
	}
	v := all[w.Question.Cursor]
	if v.appointment.ID != "" {
		return visit.ServeBooking(w, v.appointment)
	}
	if v.Service != "" { // a service was chosen, so the visitor has no ticket yet
		v.Ticket = w.NewTicketID()
	}
	return visit.ServeNow(w, v.ServeNow)
}
