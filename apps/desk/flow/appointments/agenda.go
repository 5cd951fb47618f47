package appointments

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The agenda lists a day's appointments. Its field takes a code, a telephone number, or any of a day,
// a time and words of a service.

// openAgenda shows today, or the booking that a notice tells of.
func (m *Model) openAgenda(w part.Window) {
	if b, waits := m.unseenBooking(); waits {
		m.lateBooking = ""
		openBooking(w, b.ID)
		return
	}
	m.showDay(w, m.today(w), "")
}

func (m *Model) showDay(w part.Window, day calendar.Date, selected booking.ID) {
	w.Ask(question.Agenda, "")
	w.Question.Appointment.Day = day
	m.selectSeat(w, selected)
}

// selectSeat puts the selection on a booking, or else on the first that is still to come.
func (m *Model) selectSeat(w part.Window, selected booking.ID) {
	seats := m.listedSeats(w)
	at := slices.IndexFunc(seats, func(s booking.Seat) bool { return s.ID == selected })
	if at < 0 {
		at = slices.IndexFunc(seats, func(s booking.Seat) bool { return s.Phase != booking.Arrived && !hasStayedAway(w, s.Booking) })
	}
	w.Question.Cursor, w.Question.IsSelected = max(0, at), at >= 0
}

// listedSeats returns the agenda's rows: this desk's, those without a place, then the
// rest. After a typed time they go by time alone, so that the first is the one meant.
func (m *Model) listedSeats(w part.Window) []booking.Seat {
	if searchesPhone(w) {
		return m.seatsByPhone(w)
	}
	if digits, ok := searchedCode(w); ok {
		return m.seatsWhere(w, func(b booking.Booking) bool { return strings.HasPrefix(b.Code, digits) })
	}
	search := m.typedSearch(w)
	services := searchedServices(w, search.words)
	seats := slices.DeleteFunc(m.diary.SeatsAt(&w.Office.Plan, search.day, w.Now), func(s booking.Seat) bool {
		fits := !question.IsSearchText(search.words) || slices.ContainsFunc(services, func(v plan.Service) bool { return v.ID == s.Service })
		return !fits || !isOnAgenda(w, s.Booking) || m.diary.Zone.TimeOfDay(s.At) < search.from
	})
	if search.from != 0 {
		slices.SortStableFunc(seats, func(a, b booking.Seat) int { return cmp.Compare(a.At, b.At) })
		return seats
	}
	rank := func(s booking.Seat) int {
		switch {
		case s.Desk == w.Seat.Desk:
			return 0
		case isDisplaced(w, s):
			return 1
		}
		return 2
	}
	slices.SortStableFunc(seats, func(a, b booking.Seat) int { return rank(a) - rank(b) })
	return seats
}

// isListed reports whether a day's agenda has a service's appointments. Wider rights widen only the searches, or a
// clerk's own visitors would be lost among the whole office's.
func isListed(w part.Window, id plan.ServiceID) bool { return w.Viewer().Receives(&w.Office.Plan, id) }

// isOnAgenda also counts the appointments that the clerk has as a stand-in.
func isOnAgenda(w part.Window, b booking.Booking) bool {
	return isListed(w, b.Service) || w.Viewer().TakesOver(&w.Office.Plan, b)
}

// mayFind reports whether a search may list a booking.
func mayFind(w part.Window, b booking.Booking) bool {
	return w.Sees(b) >= booking.InOutline || isCodeTyped(w, b)
}

func isCodeTyped(w part.Window, b booking.Booking) bool {
	digits, ok := typedCode(w.Question.Text)
	return ok && digits == b.Code
}

// seatsWhere searches all days.
func (m *Model) seatsWhere(w part.Window, fits func(booking.Booking) bool) (found []booking.Seat) {
	for _, b := range m.diary.Bookings {
		if fits(b) && mayFind(w, b) {
			found = append(found, m.seatOf(w, b))
		}
	}
	return found
}

func (m *Model) seatOf(w part.Window, b booking.Booking) booking.Seat {
	for _, s := range m.diary.SeatsAt(&w.Office.Plan, m.diary.Zone.Date(b.At), w.Now) {
		if s.ID == b.ID {
			return s
		}
	}
	return booking.Seat{Booking: b}
}

// otherAgendaDay returns the nearest day in a direction (1 or -1) that is today or has appointments.
func (m *Model) otherAgendaDay(w part.Window, direction int) (calendar.Date, bool) {
	days := []calendar.Date{m.today(w)}
	var last queue.Moment
	for _, b := range m.diary.Bookings {
		if b.At != last && b.Code != "" && b.Phase != booking.Cancelled && isOnAgenda(w, b) {
			days, last = append(days, m.diary.Zone.Date(b.At)), b.At
		}
	}
	return nearest(days, m.typedSearch(w).day, direction)
}

// nearest returns the first of the days after from, or the last before it if direction is negative.
func nearest(days []calendar.Date, from calendar.Date, direction int) (best calendar.Date, found bool) {
	precedes := func(a, b calendar.Date) bool { return direction > 0 && a.Before(b) || direction < 0 && b.Before(a) }
	for _, d := range days {
		if precedes(from, d) && (!found || precedes(d, best)) {
			best, found = d, true
		}
	}
	return best, found
}

// turnDay shows an earlier day (-1) or a later one (1).
func (m *Model) turnDay(w part.Window, direction int) {
	if w.Question.Page == question.TimePage {
		m.turnFreeDay(w, direction)
	} else if day, found := m.otherAgendaDay(w, direction); found {
		m.showDay(w, day, "")
	} else {
		w.Status = part.Note("agenda.no_other_day")
	}
}

func showsDays(w part.Window) bool {
	return w.Question.Kind == question.Agenda || w.Question.Page == question.TimePage
}

// openSelected opens the selected row of the agenda.
func (m *Model) openSelected(w part.Window) {
	if seats := m.listedSeats(w); w.Question.Cursor < len(seats) {
		openBooking(w, seats[w.Question.Cursor].ID)
	}
}

func agendaLine(w part.Window) viewmodel.Line {
	l := viewmodel.Line{Field: w.Field("agenda.ask_find", ""), Items: []screen.Item{w.Button(action.DayBefore), w.Button(action.DayAfter)}}
	if len(w.Office.Plan.Appointments) > 0 {
		l.Items = append(l.Items, w.Button(action.Book))
	}
	l.Items = append(l.Items, w.AcceptButton("agenda.open"), w.BackButton("agenda.close"))
	return l
}

// nextAppointment returns today's first appointment for this desk's services that is still awaited.
func (m *Model) nextAppointment(w part.Window) (booking.Booking, bool) {
	for _, b := range m.diary.On(m.today(w)) {
		if b.Phase == booking.Booked && !b.Withdrawn && !hasStayedAway(w, b) && (w.Serves(b.Service) || w.Viewer().TakesOver(&w.Office.Plan, b)) && w.Sees(b) >= booking.InOutline {
			return b, true
		}
	}
	return booking.Booking{}, false
}
