package appointments

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
)

// To check in is to turn an appointment into a ticket when its holder arrives. The desk adds
// buttons for that to the top of the appointment's card.

// openBooking returns the appointment whose card is open and unchanged.
func (m *Model) openBooking(w part.Env) (booking.Booking, bool) {
	if !isOpen(w) || !m.diary.Card.IsIdle() {
		return booking.Booking{}, false
	}
	return m.bookings.Booking(m.diary.Card.Booking())
}

// mayCheckIn reports whether the state of the open appointment allows a check-in and, if not, why.
func (m *Model) mayCheckIn(w part.Env) (phrase.Text, bool) {
	b, isOpen := m.openBooking(w)
	switch {
	case !isOpen:
		return phrase.Text{}, false
	case b.Phase == booking.Unconfirmed:
		return phrase.T("agenda.why.unconfirmed"), false
	case b.Phase == booking.Cancelled:
		return phrase.T("agenda.why.cancelled"), false
	case b.Phase == booking.Arrived:
		return phrase.T("agenda.why.arrived"), false
	case m.bookings.Past(b, w.Now):
		return phrase.T("agenda.why.past"), false
	}

	// CheckIn only asks what the office would answer.
	switch _, r := m.bookings.CheckIn(w.Office, b.Code, w.Now); {
	case r == nil:
		return phrase.Text{}, true
	case r.Code == booking.OtherDay:
		return phrase.T("agenda.why.other_day"), false
	case r.Code == booking.TooEarly:
		return phrase.T("agenda.why.early", "Time", w.FormatTime(b.At.Add(-w.Office.Plan.Rules.Early()))), false
	default:
		return part.RefusalStatus(r).Text, false
	}
}

// mayCheckInNow is like mayCheckIn, but also requires that the command can be sent.
func (m *Model) mayCheckInNow(w part.Env) (phrase.Text, bool) {
	if why, ok := m.mayCheckIn(w); !ok {
		return why, false
	}
	return m.mayChangeCalendar(w)
}

// checkIn turns the open booking into a ticket, and prints it if tickets issued here are printed.
func (m *Model) checkIn(w part.Env) []part.Intent {
	b, _ := m.openBooking(w)
	arrive := w.CheckInCommand(b)
	return w.Issue(arrive, arrive.Ticket)
}

// OffersPrinting reports whether the open booking could be checked in with a printed ticket.
func (m *Model) OffersPrinting(w part.Env) bool {
	_, ok := m.mayCheckIn(w)
	return ok && w.PrinterFor("") != "" // any kiosk at this site
}

// Due returns the appointments that the clerk could find and check in now, by time.
func (m *Model) Due(w part.Env) (due []booking.Booking) {
	if !w.HasSeat() {
		return nil
	}
	for _, b := range m.todaysBookings(w) {
		isDue := b.Phase == booking.Booked && !w.Office.TooEarly(b.At, w.Now)
		if isDue && w.Visibility(b) >= booking.InOutline {
			due = append(due, b)
		}
	}
	return due
}

// paperID is the ID of the checkbox that has the ticket printed.
const paperID = "ticket_on_paper"

// buttonActions names the actions whose keys are printed on the card's own buttons.
var buttonActions = map[string]action.Action{card.MoveID: action.Rebook, card.CancelID: action.CancelBooking}

// addCheckIn puts the rows for checking in at the top of an idle card, which is a card that is only
// being viewed, and gives the card its digit keys. The key of a disabled action shows the reason
// when it is pressed.
func (m *Model) addCheckIn(w part.Env, p *page.Page) {
	for _, a := range []action.Action{action.CheckIn, action.Rebook, action.CancelBooking, action.ShowContact} {
		p.Keys = append(p.Keys, w.Button(a))
	}

	// A button's Value is the key that is printed on it.
	for i, it := range p.Buttons {
		p.Buttons[i].Value = action.Shortcut(buttonActions[it.ID])
		if it.Primary { // Move, on the card of a called-off appointment
			p.Buttons[i].Value = action.Shortcut(action.Accept)
		}
	}

	var buttons []screen.Item
	main := m.mainAction(w)
	for _, it := range []screen.Item{m.serveButton(w), w.Button(action.CheckIn), w.Button(action.HasTicket)} {
		if !it.Off {
			it.Primary = it.ID == string(main)
			buttons = append(buttons, it)
		}
	}
	if len(buttons) == 0 {
		return
	}

	var top []page.Block
	if advice := m.checkInAdvice(w); !advice.Empty() {
		top = append(top, page.Block{Kind: page.Note, Text: advice})
	}
	top = append(top, page.Block{Kind: page.Actions, Items: buttons})

	if m.OffersPrinting(w) {
		top = append(top, page.Block{Kind: page.Check, ID: paperID, Text: phrase.T("agenda.ticket_on_paper"), On: w.PrintsTickets()})
		p.Keys = slices.DeleteFunc(p.Keys, func(it screen.Item) bool { return it.ID == string(action.PrintSlip) }) // they share a key
		addKeys(w, p, action.TogglePrinting)
	}
	p.Left = slices.Concat(top, p.Left)
}

// keylessPrefix begins the ID of a button that has lost its digit key, because digits now go into a field.
const keylessPrefix = "keyless/"

// rememberCheckIn stores the rows of addCheckIn, so that they can stay while the card is edited. If
// they vanished, a field would jump away as it is clicked.
func (m *Model) rememberCheckIn(w part.Env) {
	var p page.Page
	m.addCheckIn(w, &p)
	m.idleCardName = card.Prefix + string(m.diary.Card.Booking())
	m.idleCheckIn = p.Left
}

// keylessCheckIn returns the remembered rows without their keys. They are disabled once the card
// has edits, since checking in would lose the edits.
func (m *Model) keylessCheckIn() (rows []page.Block) {
	for _, block := range m.idleCheckIn {
		block.Off = !m.diary.Card.IsUntouched()
		block.Items = slices.Clone(block.Items)
		for i, it := range block.Items {
			block.Items[i] = screen.Item{ID: keylessPrefix + it.ID, Role: it.Role, Label: it.Label, Off: block.Off}
		}
		rows = append(rows, block)
	}
	return rows
}

// performOnIdleCard leaves the field of an unchanged card, and performs an action of the remembered rows.
func (m *Model) performOnIdleCard(w part.Env, a action.Action) []part.Intent {
	if !m.diary.Card.IsUntouched() {
		return nil
	}
	intents := m.leaveField(w)
	if why, ok := w.Allows(a); !ok {
		w.ExplainDisabled(why)
		return intents
	}
	return append(intents, w.Perform(a)...)
}

// leaveField takes the keyboard from the field of an unchanged card, if one has it.
func (m *Model) leaveField(w part.Env) []part.Intent {
	if m.diary.Card.IsIdle() {
		return nil
	}
	intents := m.update(w, card.Focused{}) // the empty ID means that no control has the keyboard
	m.focus = ""
	w.FocusSeq++
	m.publish(w)
	return intents
}

// checkInAdvice returns the note above the check-in buttons. It is empty unless the holder is late.
func (m *Model) checkInAdvice(w part.Env) phrase.Text {
	switch b, _ := m.openBooking(w); {
	case m.defaultAction(w) == action.HasTicket:
		return phrase.T("ticketcard.may_have_ticket")
	case m.session(w).IsNoShow(b):
		return phrase.T("agenda.advice_late")
	}
	return phrase.Text{}
}
