package appointments

import (
	"cmp"
	"strconv"

	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
	"okienko/office/queue"
)

// hasStayedAway reports whether somebody is later than the rules allow for keeping the time.
func hasStayedAway(w part.Window, b booking.Booking) bool {
	return b.Phase == booking.Booked && w.Now > w.Office.LastCheckIn(b.At)
}

// isDisplaced reports whether a coming appointment has no hours or no desk any more.
func isDisplaced(w part.Window, s booking.Seat) bool {
	return s.Desk == "" && s.At >= w.Now && (s.Phase == booking.Booked || s.Phase == booking.Unconfirmed)
}

// stateMark returns the state of an appointment.
func (m *Model) stateMark(w part.Window, s booking.Seat) viewmodel.Mark {
	switch t := m.diary.tickets[s.Ticket]; {
	case s.Phase == booking.Cancelled:
		return viewmodel.Mark{Glyph: "dash", Text: phrase.T("agenda.state.cancelled")}
	case t.phase == queue.Finished:
		return viewmodel.Mark{Glyph: "ticket", Text: phrase.T("agenda.state.served", "Number", t.number)}
	case t.phase == queue.Missed, t.phase == queue.Left, t.phase == queue.Cancelled:
		return viewmodel.Mark{Glyph: "dash", Text: phrase.T("agenda.state.gone", "Number", t.number)}
	case t.number != "":
		return viewmodel.Mark{Glyph: "ticket", Text: phrase.T("agenda.state.here", "Number", t.number)}
	case s.Phase == booking.Arrived:
		return viewmodel.Mark{Glyph: "ticket", Text: phrase.T("agenda.state.came")}
	case s.Withdrawn && !isDisplaced(w, s), m.diary.told[s.ID]:
		return viewmodel.Mark{Glyph: "dash", Text: phrase.T("agenda.state.withdrawn")}
	case isDisplaced(w, s):
		return viewmodel.Mark{Glyph: "warning", Text: phrase.T("agenda.state.displaced")}
	case s.Phase == booking.Unconfirmed:
		return viewmodel.Mark{Glyph: "message", Text: phrase.T("agenda.state.unconfirmed")}
	case hasStayedAway(w, s.Booking):
		return viewmodel.Mark{Glyph: "cross", Text: phrase.T("agenda.state.missed")}
	case s.At < w.Now:
		return viewmodel.Mark{Glyph: "clock", Text: phrase.T("agenda.state.late")}
	}
	return viewmodel.Mark{Glyph: "calendar", Text: phrase.T("agenda.state.expected")}
}

// seatChoice returns an appointment's row, with its desk or, if dated, its day.
func (m *Model) seatChoice(w part.Window, s booking.Seat, dated bool) viewmodel.Choice {
	state := m.stateMark(w, s)
	c := viewmodel.Choice{
		ID: string(s.ID), Glyph: state.Glyph, Number: w.Clock(s.At), Detail: state.Text,
		Text: phrase.Words(cmp.Or(s.ServiceName(w.Office).In(w.Lang), i18n.Say(w.Lang, phrase.T("offered.removed")))), End: phrase.Words(phrase.Code(s.Code)),
	}
	isInFull := w.Sees(s.Booking) == booking.InFull
	if !isInFull && !isCodeTyped(w, s.Booking) {
		c.End = phrase.Text{}
	}
	c.Text = withPeople(w, s.People, c.Text)
	switch desk, planned := w.Office.Plan.Desk(s.Desk); {
	case dated:
		c.Detail = w.JoinTexts(phrase.Words(calendartext.Date(m.diary.Zone.Date(s.At))), state.Text)
	case s.Desk == w.Seat.Desk:
		c.Detail = w.JoinTexts(state.Text, phrase.T("agenda.your_desk"))
	case planned:
		c.Detail = w.JoinTexts(state.Text, phrase.T("agenda.desk", "Number", strconv.Itoa(desk.Number)))
	}
	if reason := m.diary.WhyWithdrawn(w.Office, s.Booking).In(w.Lang); reason != "" && s.Phase == booking.Booked {
		c.Sentence = phrase.T("pause.reason", "Reason", reason)
	}
	if isInFull {
		for _, n := range s.Needs {
			c.Detail = w.JoinTexts(c.Detail, describe.Need(n))
		}
	}
	return c
}

func (m *Model) seatChoices(w part.Window) (all []viewmodel.Choice) {
	_, byCode := searchedCode(w)
	for _, s := range m.listedSeats(w) {
		all = append(all, m.seatChoice(w, s, byCode || searchesPhone(w)))
	}
	return all
}
