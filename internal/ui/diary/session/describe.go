package session

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file turns an appointment into texts for staff. Its holder is the resident who has booked
// it, and a [booking.Seat] is an appointment together with its planned desk. An appointment can
// fail in three ways:
//   - Cancelled: the holder or staff have ended it for good.
//   - Withdrawn: a closure or an absence has called it off. It can still be moved or restored.
//   - Displaced: it is still to come, but the plan has no desk for it. It may also be withdrawn.

// Join localizes the texts that are not empty, and joins them with " · ".
func (s Session) Join(texts ...phrase.Text) phrase.Text {
	var all []string
	for _, t := range texts {
		if !t.Empty() {
			all = append(all, s.Localize(t))
		}
	}
	return phrase.Literal(strings.Join(all, " · "))
}

// ServiceNames returns the names of an appointment's services. The size of a group comes first,
// where no long name can cut it off: "3 people · ID card + Passport".
func (s Session) ServiceNames(b booking.Booking) string {
	var names []string
	for _, name := range b.ServiceNames(s.Office) {
		names = append(names, cmp.Or(name.In(s.Lang), s.Localize(phrase.T("offered.removed"))))
	}

	text := strings.Join(names, " + ")
	if b.People > 1 {
		return s.Localize(phrase.Plural("common.people", b.People)) + " · " + text
	}
	return text
}

// WithPlannedDesk returns a booking with the desk that is planned for it.
func (s Session) WithPlannedDesk(b booking.Booking) booking.Seat {
	for _, seat := range s.Bookings.SeatsAt(&s.Office.Plan, s.Bookings.Zone.Date(b.At), s.Now) {
		if seat.ID == b.ID {
			return seat
		}
	}
	return booking.Seat{Booking: b}
}

// IsNoShow reports whether the holder of b has not come, and is too late to check in.
func (s Session) IsNoShow(b booking.Booking) bool {
	return b.Phase == booking.Booked && s.Now > s.Office.LastCheckIn(b.At)
}

// IsHere reports whether the holder of b has a ticket that is waiting or being served.
func (s Session) IsHere(b booking.Booking) bool {
	t, hasTicket := s.Bookings.tickets[b.Ticket]
	return hasTicket && t.phase != queue.Finished && !s.HasLeftUnserved(b)
}

// HasLeftUnserved reports whether the holder of b took a ticket today, which ended without a visit.
func (s Session) HasLeftUnserved(b booking.Booking) bool {
	phase := s.Bookings.tickets[b.Ticket].phase
	return phase == queue.Missed || phase == queue.Left || phase == queue.Cancelled
}

// IsDisplaced reports whether a coming appointment has no hours or no desk any more.
func (s Session) IsDisplaced(seat booking.Seat) bool {
	isExpected := seat.Phase == booking.Booked || seat.Phase == booking.Unconfirmed
	return isExpected && seat.At >= s.Now && seat.Desk == ""
}

// Badge is the state of an appointment as a text with an icon.
type Badge struct {
	Glyph string
	Text  phrase.Text
}

// State returns the state of an appointment. Once its holder has come, her ticket decides.
func (s Session) State(seat booking.Seat) Badge {
	// t is zero until the holder has a ticket. The first case that applies wins.
	switch t := s.Bookings.tickets[seat.Ticket]; {
	case seat.Phase == booking.Cancelled:
		return Badge{"dash", phrase.T("agenda.state.cancelled")}
	case t.phase == queue.Finished:
		return Badge{"check", phrase.T("agenda.state.served", "Number", t.number)}
	case s.HasLeftUnserved(seat.Booking):
		return Badge{"dash", phrase.T("agenda.state.gone", "Number", t.number)}
	case t.number != "":
		return Badge{"people", phrase.T("agenda.state.here", "Number", t.number)}
	case seat.Phase == booking.Arrived:
		return Badge{"check", phrase.T("agenda.state.came")}
	// The office has called the appointment off. That needs no warning if staff have telephoned
	// the holder (Rung), if it is past or has a desk again (not displaced), or if a message tells
	// her (Notified).
	case seat.Withdrawn && (seat.Rung || !s.IsDisplaced(seat)), s.Bookings.Notified[seat.ID]:
		return Badge{"dash", phrase.T("agenda.state.withdrawn")}
	case IsWithdrawnAndUnreachable(seat.Booking):
		return Badge{"warning", phrase.T("agenda.state.withdrawn_untold")}
	case s.IsDisplaced(seat) && IsUnreachable(seat.Booking):
		return Badge{"warning", phrase.T("agenda.state.no_contact")}
	case s.IsDisplaced(seat):
		return Badge{"warning", phrase.T("agenda.state.displaced")}
	case seat.Phase == booking.Unconfirmed:
		return Badge{"message", phrase.T("agenda.state.unconfirmed")}
	case seat.IsExcused() && s.Now > seat.At:
		return Badge{"clock", phrase.T("agenda.state.excused")}
	case s.IsNoShow(seat.Booking):
		return Badge{"cross", phrase.T("agenda.state.missed")}
	case s.Now.Since(seat.At) > time.Minute: // while the clock shows 11:45, somebody due at 11:45 is on time
		return Badge{"clock", phrase.T("agenda.state.late")}
	}
	return Badge{"calendar", phrase.T("agenda.state.expected")}
}

// IsUnreachable reports whether a holder has left no contact, or one that can no longer be decrypted.
func IsUnreachable(b booking.Booking) bool { return b.Lost || !b.Contact.CanReach() }

// IsWithdrawnAndUnreachable reports whether the office has called an appointment off, and cannot tell its holder.
func IsWithdrawnAndUnreachable(b booking.Booking) bool { return b.Withdrawn && IsUnreachable(b) }

// GetsMessage reports whether a mail or an SMS would tell the holder of a change.
func (s Session) GetsMessage(b booking.Booking) bool {
	return !b.Lost && b.Phase != booking.Unconfirmed && s.Bookings.Reaches(b, s.Now)
}

// ReachabilityText says how the holder of a booking could be told of a change.
func (s Session) ReachabilityText(b booking.Booking) phrase.Text {
	switch {
	case IsUnreachable(b):
		return phrase.T("pause.reach_not")
	case b.Phase == booking.Unconfirmed:
		return phrase.T("agenda.state.unconfirmed")
	case s.GetsMessage(b):
		return phrase.T("pause.reach_message")
	}
	return phrase.T("pause.reach_call")
}

// MayHaveOnlyMail reports whether a holder gave a mail address and gets no SMS. Only the encrypted contact tells whether
// there is a number too.
func MayHaveOnlyMail(b booking.Booking) bool { return b.Contact.HasMail && !b.Contact.Mobile }

// WhyWithdrawn returns what staff wrote on the closure or absence that called an appointment off, and whether to label it as a
// reason. A calendar entry's public sentence gets no such label, since it may be advice: "Please use the town hall".
func (s Session) WhyWithdrawn(b booking.Booking) (text string, isReason bool) {
	written := s.Bookings.WhyWithdrawn(s.Office, b)
	text = written.In(s.Lang)
	if text == "" {
		return "", false
	}

	// The office does not say which of the two the text is, so it is compared with the public
	// sentences of that day's entries.
	entries := s.Office.Plan.On(s.Bookings.Zone.Date(b.At)).Entries()
	return text, !slices.ContainsFunc(entries, func(e *plan.CalendarEntry) bool { return e.Sentence == written })
}
