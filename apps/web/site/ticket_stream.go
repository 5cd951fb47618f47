package site

import (
	"okienko/office/plan"
	"okienko/office/public"
)

// ticketStream is the livePage of one ticket on one phone.
type ticketStream struct {
	holder
	sent ticketInputs // when all parts were last sent; without the position and the wait
}

// ticketInputs holds the inputs from which the page is rendered, in a comparable form.
type ticketInputs struct {
	ticket   public.Ticket
	office   *public.Office
	stale    bool
	messages string
	place    plan.Place
}

func streamTicket(req *request, h holder) {
	req.stream(&ticketStream{holder: h}, req.ticketQuotas(h.key)...)
}

func (s *ticketStream) inputs(req *request) ticketInputs {
	f := ticketInputs{office: req.office, stale: req.stale}
	if t := req.tickets[s.key]; t != nil {
		f.ticket = *t
		date := req.dayOfVisit(t)
		f.place = req.cachedForMinute("place "+string(t.Service)+date.String(), func() plan.Place { return req.days.On(date).Place(t.Service) })
		for _, m := range req.messagesFor(t) {
			f.messages += m.Text + "\n"
		}
	}
	return f
}

// state makes a call or an alert urgent.
func (s *ticketStream) state(req *request) (urgent, rest any) {
	f := s.inputs(req)
	return [2]any{f.ticket.Call, f.ticket.Alert}, f
}

func (s *ticketStream) update(req *request) (update, error) {
	// The standing is always sent. The position in the queue and the wait change at every call, so they are blanked here:
	// the other parts are sent only if something else has changed.
	ids := []string{"standing"}
	f := s.inputs(req)
	f.ticket.Ahead = 0
	f.ticket.Wait = public.Wait{}
	f.ticket.Busy = false
	if f != s.sent {
		s.sent = f
		ids = append(ids, "number", "messages", "choices", "leave", "about")
	}

	p := req.ticketPage(s.holder)
	parts, err := req.parts("ticket", p, ids...)
	messages := parts["messages"] // sent apart; see update.Messages
	delete(parts, "messages")
	isGone := p.Number == ""
	return update{Title: req.fullTitle(p.title()), Parts: parts, Messages: messages, Call: p.CallMark(), End: isGone}, err
}
