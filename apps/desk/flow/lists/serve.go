package lists

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office/queue"
)

// askWhomToServe takes over the text of a search.
func askWhomToServe(w part.Window) {
	typed := ""
	if w.Question.Kind == question.Search {
		typed = w.Question.Text
	}
	visit.AskWhomToServe(w, typed)
}

// serveCommands returns a command for each person who may stand at the desk: the visits put aside here, and the
// desk's services for somebody without a ticket. A typed number finds any ticket, and a word any service.
func serveCommands(w part.Window) (all []queue.ServeNow) {
	isSearch := question.IsSearchText(w.Question.Text)
	tickets := visit.ParkedHere(w)
	if isSearch {
		_, digits := splitNumber(w.Question.Text)
		tickets = slices.DeleteFunc(matches(w), func(t queue.Ticket) bool {
			return !w.IsFree(t) || digits == "" && !matchesShortCode(t, w.Question.Text)
		})
	}
	for _, t := range tickets {
		all = append(all, queue.ServeNow{Desk: w.Seat.Desk, Ticket: t.ID})
	}
	for _, s := range w.MatchingServices() {
		if isSearch || w.Desk().Offers(s.ID) {
			all = append(all, queue.ServeNow{Desk: w.Seat.Desk, Service: s.ID})
		}
	}
	return all
}

func serveChoices(w part.Window) (all []viewmodel.Choice) {
	for _, command := range serveCommands(w) {
		c := viewmodel.Choice{ID: string(command.Service), Glyph: "people", Text: w.ServiceName(command.Service), End: phrase.T("desk.serve.no_ticket")}
		if t, exists := w.Office.Ticket(command.Ticket); exists {
			c = viewmodel.Choice{ID: string(t.ID), Letter: t.Series, Number: t.Number(), Text: w.ServiceName(t.Service), End: rowEnd(w, t)}
		}
		if r := visit.CheckServeNow(w, command); r != nil {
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
	all := serveCommands(w)
	if why, ok := w.Allows(action.Serve); !ok || w.Question.Cursor >= len(all) {
		w.Explain(why)
		return nil
	}
	c := all[w.Question.Cursor]
	if c.Service != "" {
		c.Ticket = w.NewTicketID()
	}
	return visit.ServeNow(w, c)
}

// mayStandIn reports whether a ticket that this desk cannot call can be served without a call.
func mayStandIn(w part.Window, t queue.Ticket) bool {
	_, ok := visit.MayServeNow(w)
	return ok && w.IsFree(t) && !w.Serves(t.Service)
}
