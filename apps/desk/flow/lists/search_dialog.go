package lists

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/card"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/queue"
)

// This file handles the input of the dialogs Search and Serve now: what Enter or a click does with
// each kind of [result].

func (m *Model) searchPrompt(kind dialog.Kind) part.Prompt {
	return part.Prompt{
		Line:      m.searchLine,
		Choices:   m.searchChoices,
		Preselect: m.preselect,
		Accept:    m.acceptRow,
		Click:     m.clickRow,

		StaysOpenWhenDayClosed: kind == dialog.Search, // people ring about their appointments before the day opens
	}
}

func openSearch(w part.Env) {
	w.OpenDialog(dialog.Search, "")
	w.Preselect()
}

// serveNow serves the due appointment whose card is open, or else asks who is at the desk. If a
// search is open, its text is carried over.
func serveNow(w part.Env) []part.Intent {
	if open := w.DiaryCard(); open.IsDueHere {
		b, _ := w.Bookings().Booking(open.Booking)
		return visit.ServeBooking(w, b)
	}
	typed := ""
	if w.Dialog.Kind == dialog.Search {
		typed = w.Dialog.Text
	}
	visit.OpenServeDialog(w, typed)
	return nil
}

func (m *Model) searchChoices(w part.Env) []viewmodel.Choice {
	if card.IsLookingForHolder(w) {
		return holderChoices(w)
	}
	return slices.Clone(m.listing(w).rows)
}

// NoResultsText returns what an open search shows in place of an empty list. It is empty if the
// default text will do.
func (m *Model) NoResultsText(w part.Env) phrase.Text {
	if !isSearching(w) || card.IsLookingForHolder(w) {
		return phrase.Text{}
	}
	return m.listing(w).empty
}

func (m *Model) searchLine(w part.Env) viewmodel.StatusLine {
	if !isServing(w) {
		return viewmodel.StatusLine{Field: w.Field(fieldLabel(w), ""), Items: []screen.Item{w.CancelButton()}}
	}

	line := w.SearchLine(fieldLabel(w), action.Serve)
	selected, isSelected := m.selected(w)
	switch t, busy := w.CurrentTicket(); {
	case selected.isContactSearch:
		line.Items[0].Label = phrase.T("desk.do.search")
	case isSelected && !beginsVisit(w, selected):
		line.Items[0].Label = phrase.T("finder.show")
	case busy:
		line.Items[0].Label = phrase.T("desk.serve.finish_first", "Number", t.Number())
	}
	return line
}

// fieldLabel returns the catalogue key of the search field's label.
func fieldLabel(w part.Env) string {
	switch {
	case card.IsLookingForHolder(w):
		return "ticketcard.ask_ticket"
	case w.HasSeat() && finder.HasNames(w.Session()):
		return "finder.ask_names"
	case w.HasSeat():
		return "finder.ask"
	}
	return "desk.serve.ask"
}

// selected returns the result of the selected row, or false if no row is selected.
func (m *Model) selected(w part.Env) (result, bool) {
	found := m.listing(w).results
	if !w.Dialog.IsSelected || w.Dialog.Cursor >= len(found) {
		return result{}, false
	}
	return found[w.Dialog.Cursor], true
}

// clickRow is acceptRow, except that in Search a click calls nobody, and opens the ticket's card.
func (m *Model) clickRow(w part.Env) []part.Intent {
	if card.IsLookingForHolder(w) {
		return openHolder(w)
	}

	f, _ := m.selected(w)
	if f.ticket != nil && !isServing(w) {
		card.Open(w, f.ticket.ID)
		return nil
	}
	if !isServing(w) || !beginsVisit(w, f) {
		// The second half of a double click would land on a new row, or on the card's button that serves.
		w.LastClick = part.Press{Action: action.Accept, At: w.Now}
	}
	return m.acceptRow(w)
}

// acceptRow handles Enter on the selected row.
func (m *Model) acceptRow(w part.Env) []part.Intent {
	if card.IsLookingForHolder(w) {
		return openHolder(w)
	}

	switch f, _ := m.selected(w); {
	case f.isContactSearch:
		w.Status = part.Status{}
		return m.searchContacts(w)
	case f.department != "":
		w.Status = part.Status{}
		m.chooseDepartment(w, f.department)
	case isServing(w) && beginsVisit(w, f):
		return serve(w, f)
	case f.appointment != nil:
		return w.OpenVisit(f.appointment.ID, m.cardFocus(w))
	case f.ticket != nil:
		const detailsShown = true // otherwise a ticket with needs or notes would open its card first
		return callOrOpenCard(w, f.ticket.ID, detailsShown)
	case f.service != "":
		m.offerToServe(w, f)
	}
	return nil
}

// cardFocus returns where the keyboard starts on an appointment's card. After a search by code or
// telephone number, Enter checks in, as clerks have learned. After a choice from the list, Enter
// serves.
func (m *Model) cardFocus(w part.Env) part.CardFocus {
	if m.listing(w).query.IsIdentifier() {
		return part.FocusCard
	}
	return part.FocusServeButton
}

// offerToServe switches from Search to Serve now, with the same service selected. It does not serve
// at once, since the clerk may only have meant to read the row.
func (m *Model) offerToServe(w part.Env, f result) {
	if why, ok := w.Allows(action.Serve); !ok {
		w.ExplainDisabled(why)
		return
	}
	visit.OpenServeDialog(w, w.Dialog.Text)
	w.Dialog.Select(slices.Index(m.listing(w).results, f))
}

// beginsVisit reports whether taking a result in Serve now begins a visit. Other rows lead to more
// rows, or to a card.
func beginsVisit(w part.Env, f result) bool {
	return f.ticket != nil || f.service != "" || f.appointment != nil && canBeServed(w, f.appointment)
}

// canBeServed reports whether an appointment can be checked in now, or has a ticket that is free to take.
func canBeServed(w part.Env, b *booking.Booking) bool {
	if b.Phase == booking.Arrived {
		t, exists := w.Office.Ticket(b.Ticket)
		return exists && w.IsFree(t)
	}
	isToday := w.BookingZone.Date(b.At) == w.BookingZone.Date(w.Now)
	return b.Phase == booking.Booked && isToday && !w.Office.TooEarly(b.At, w.Now)
}

// serve begins the visit for a result of which beginsVisit is true.
func serve(w part.Env, f result) []part.Intent {
	if why, ok := w.Allows(action.Serve); !ok {
		w.ExplainDisabled(why)
		return nil
	}

	c := queue.ServeNow{Desk: w.Seat.Desk}
	switch {
	case f.ticket != nil:
		c.Ticket = f.ticket.ID
	case f.service != "": // the visitor has no ticket yet
		c.Service = f.service
		c.Ticket = w.NewTicketID()
	case f.appointment.Phase == booking.Arrived:
		c.Ticket = f.appointment.Ticket
	default:
		return visit.ServeBooking(w, *f.appointment)
	}
	return visit.ServeNow(w, c)
}
