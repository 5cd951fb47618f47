package hours

import (
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// access says when a service gives tickets. The zero value says nothing.
type access struct {
	differs bool          // from the usual day, so there is something to say
	tickets calendar.Span // the whole day if it gives them whenever it is open
}

func accessOf(own plan.ServiceDay) access {
	if tickets := own.Hours.Within(own.TicketLimit); tickets != own.Hours {
		return access{differs: true, tickets: tickets}
	}
	return access{differs: true, tickets: wholeDay}
}

func (a access) text() phrase.Text {
	switch {
	case !a.differs:
		return phrase.Text{}
	case a.tickets == wholeDay:
		return phrase.T("differs.walk_in")
	case a.tickets.Valid():
		return phrase.T("differs.tickets", "Hours", calendartext.Hours(a.tickets))
	}
	return phrase.T("differs.by_appointment")
}

// Access says how residents get their turn on a day. It is zero if a ticket will do whenever the service is open.
func Access(day plan.Day, id plan.ServiceID) phrase.Text {
	a := accessOf(day.Service(id))
	if a.tickets == wholeDay {
		return phrase.Text{}
	}
	if booked := day.Appointments(id); a.tickets.Valid() && booked.Valid() {
		return phrase.T("differs.tickets_appointments", "Tickets", calendartext.Hours(a.tickets), "Appointments", calendartext.Hours(booked))
	}
	return a.text()
}
