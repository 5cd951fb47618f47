package card

import (
	"slices"

	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/booking"
	"okienko/office/queue"
)

// Somebody who has booked an appointment may take a plain ticket. The clerk joins the two on the
// ticket's card, or starts from the appointment in the diary and searches for the ticket.

// joinableBookings returns the IDs of today's appointments that the clerk can see and may join to a
// ticket.
func joinableBookings(w part.Env, t queue.Ticket) (ids []string) {
	for _, b := range w.Bookings().Joinable(w.Office, t) {
		id := string(b.ID)
		if w.Visibility(b) >= booking.InOutline && checkEdits(w, t, edits{Appointment: &id}) == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// addAppointment adds the choice of the ticket's appointment. The empty ID stands for none.
func (f form) addAppointment() {
	w, t := f.w, f.ticket
	b, _ := w.Bookings().OfTicket(t.ID)
	own := string(b.ID)
	chosen := valueOr(f.edits.Appointment, own)

	all := []string{own}
	if own != "" && f.accepts(edits{Appointment: new("")}) {
		all = append(all, "")
	}
	all = including(append(all, joinableBookings(w, t)...), chosen)
	if len(all) == 1 && own == "" { // "none" would be the only choice
		return
	}

	set := func(id string) { setAppointment(w, id) }
	f.dropDown("appointment", "ticketcard.appointment", builder.OneOf(chosen, set, f.appointmentName, all...))
}

func (f form) appointmentName(id string) phrase.Text {
	w := f.w
	b, known := w.Bookings().Booking(booking.ID(id))
	if !known {
		return phrase.T("ticketcard.none")
	}

	var code phrase.Text
	if w.Visibility(b) == booking.InFull && b.Code != "" {
		code = phrase.Literal(phrase.Code(b.Code))
	}
	return w.JoinTexts(phrase.Literal(w.FormatTime(b.At)), code, w.ServiceName(b.Service))
}

// setAppointment joins an appointment to the ticket. The appointment determines the service, so a
// chosen service is dropped, and so is a chosen desk that does not offer the appointment's service.
func setAppointment(w part.Env, id string) {
	own, _ := w.Bookings().OfTicket(shownTicket(w).ID)
	edit(w, func(e *edits) {
		e.Appointment = editTo(id, string(own.ID))
		b, joins := w.Bookings().Booking(booking.ID(valueOr(e.Appointment, "")))
		if !joins {
			return
		}

		e.Service = ""
		if e.For != nil && e.For.Desk != "" && !w.Office.Offers(e.For.Desk, b.Service) {
			e.For = nil
		}
	})
}

// holderSearch is the input of a search for the ticket of somebody who has an appointment.
type holderSearch struct{ Booking booking.ID }

func (holderSearch) IsWorthKeeping() bool { return false }

// BookingToJoin returns the appointment whose holder's ticket is searched for, or else the one that the diary shows.
func BookingToJoin(w part.Env) booking.ID {
	if search, ok := w.Dialog.Input.(holderSearch); ok {
		return search.Booking
	}
	return w.DiaryCard().Booking
}

// IsLookingForHolder reports whether the search is for the ticket of somebody who has an appointment.
func IsLookingForHolder(w part.Env) bool {
	return w.Dialog.Kind == dialog.Search && BookingToJoin(w) != ""
}

// MayBelongToBooking reports whether a ticket could be that of the open appointment's holder.
func MayBelongToBooking(w part.Env, t queue.Ticket) bool {
	id := BookingToJoin(w)
	b, _ := w.Bookings().Booking(id)
	if t.Booked != 0 || !w.Bookings().IsJoinable(w.Office, t, b) || w.Visibility(b) < booking.InOutline {
		return false
	}
	return checkEdits(w, t, edits{Appointment: new(string(id))}) == nil
}

// canFindHolderTicket reports whether the diary shows an appointment that some unfinished ticket
// could be joined to.
func canFindHolderTicket(w part.Env) bool {
	if w.Dialog.Kind != dialog.Diary || BookingToJoin(w) == "" {
		return false
	}
	return slices.ContainsFunc(w.Office.Tickets, func(t queue.Ticket) bool {
		return t.Phase != queue.Finished && MayBelongToBooking(w, t)
	})
}

// openHolderSearch opens the search for the ticket of the open appointment's holder.
func openHolderSearch(w part.Env) {
	id := BookingToJoin(w)
	w.OpenDialog(dialog.Search, "")
	w.Dialog.Input = holderSearch{Booking: id}
}

// OpenFound opens the card of a search's result. If the search began at an appointment, that
// appointment is filled in.
func OpenFound(w part.Env, id queue.TicketID) {
	appointment := BookingToJoin(w) // before Open replaces the search
	isOpen := Open(w, id)
	if !isOpen {
		return
	}

	if appointment != "" && inputOf(w).Holder == nil { // an unsaved change of holder allows no other edit
		setAppointment(w, string(appointment))
	}
}
