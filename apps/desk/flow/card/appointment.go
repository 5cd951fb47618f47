package card

import (
	"slices"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/booking"
	"okienko/office/queue"
)

// Somebody who has booked may take a plain ticket. The clerk joins the two on the card, to which the appointment leads too.

// joinable returns today's appointments that the clerk sees and may give to a ticket.
func joinable(w part.Window, t queue.Ticket) (ids []string) {
	for _, b := range w.Bookings().Joinable(w.Office, t) {
		if id := string(b.ID); w.Sees(b) >= booking.InOutline && check(w, t, question.Edits{Appointment: &id}) == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

func (f form) addAppointment() {
	w, t := f.w, f.ticket
	b, _ := w.Bookings().OfTicket(t.ID)
	own := string(b.ID)
	all, chosen := []string{own}, valueOr(f.edits.Appointment, own)
	if own != "" && f.accepts(question.Edits{Appointment: new("")}) {
		all = append(all, "")
	}
	all = including(append(all, joinable(w, t)...), chosen)
	if len(all) == 1 && own == "" {
		return
	}
	name := func(id string) phrase.Text {
		b, known := w.Bookings().Booking(booking.ID(id))
		if !known {
			return phrase.T("ticketcard.none")
		}
		var code phrase.Text
		if w.Sees(b) == booking.InFull && b.Code != "" {
			code = phrase.Words(phrase.Code(b.Code))
		}
		return w.JoinTexts(phrase.Words(w.Clock(b.At)), code, w.ServiceName(b.Service))
	}
	f.dropDown("appointment", "ticketcard.appointment", builder.OneOf(chosen, func(id string) { setAppointment(w, id) }, name, all...))
}

func setAppointment(w part.Window, id string) {
	t, e := shown(w), edit(w)
	own, _ := w.Bookings().OfTicket(t.ID)
	e.Appointment = editTo(id, string(own.ID))
	if b, joins := w.Bookings().Booking(booking.ID(valueOr(e.Appointment, ""))); joins {
		e.Service = ""
		if e.For != nil && e.For.Desk != "" && !w.Office.Offers(e.For.Desk, b.Service) {
			e.For = nil
		}
	}
}

// IsLookingForHolder reports whether the search is for the ticket of somebody who has an appointment.
func IsLookingForHolder(w part.Window) bool {
	return w.Question.Kind == question.Search && w.Question.Appointment.Booking != ""
}

// MayHold reports whether a ticket could be that of the open appointment's holder.
func MayHold(w part.Window, t queue.Ticket) bool {
	id := w.Question.Appointment.Booking
	b, _ := w.Bookings().Booking(id)
	return t.Booked == 0 && b.Phase == booking.Booked && w.Sees(b) >= booking.InOutline &&
		check(w, t, question.Edits{Appointment: new(string(id))}) == nil &&
		slices.ContainsFunc(w.Bookings().Joinable(w.Office, t), func(b booking.Booking) bool { return b.ID == id })
}

func mayNameTicket(w part.Window) bool {
	return w.Question.Kind == question.Diary && w.Question.Appointment.Booking != "" &&
		slices.ContainsFunc(w.Office.Tickets, func(t queue.Ticket) bool { return t.Phase != queue.Finished && MayHold(w, t) })
}

func askForTicket(w part.Window) {
	id := w.Question.Appointment.Booking
	w.Ask(question.Search, "")
	w.Question.Appointment.Booking = id
}

// OpenFound opens the card of a search's result. If the search began at an appointment, that is filled in.
func OpenFound(w part.Window, id queue.TicketID) {
	if appointment := w.Question.Appointment.Booking; Open(w, id) && appointment != "" && w.Question.Card.Holder == nil {
		setAppointment(w, string(appointment))
	}
}
