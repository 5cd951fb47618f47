// Package appointments is the part of the desk that shows the diary, checks people in, and reports
// appointments that need the clerk's attention.
//
// The diary is the calendar of appointments that the desk shares with Management (package diary).
// It is the dialog of kind [dialog.Diary]. Beside it there may be a card: the form that shows,
// edits or creates one appointment. A card is idle while it is only being viewed, and untouched as
// long as nothing in it has changed, even if a field has the keyboard.
//
// diary.go, pages.go and input.go connect the diary to the window. checkin.go, serve.go and
// defaultaction.go add the desk's own buttons to the card. Most other files provide one notice
// each.
package appointments

import (
	"slices"
	"strconv"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// Model is the state of the appointments. The diary is stored here and not in the open dialog, so
// that it survives when the clerk turns to other work.
//
// The diary is hidden, shown in full, or shown only for the sake of one card (isOnlyCard), in which
// case it closes with that card. Using the diary itself turns the last state into the second.
// [Model.Sync] hides the diary when its dialog has closed.
type Model struct {
	bookings session.Bookings
	diary    diary.Model

	access station.Access // under which the diary has decrypted its contacts

	clerk        string // for whom the diary holds names; empty while nobody is at work
	isShown      bool   // the diary's dialog is open
	isOnlyCard   bool   // the clerk came from the queue for one card, and returns there
	isBesideCard bool   // the keyboard is in the diary although a card is open
	focus        string // the control to which the clerk has moved the keyboard
	seenFocusSeq int    // the diary's count of its own focus moves, as last seen

	// The last idle card and its check-in rows. See rememberCheckIn.
	idleCardName string
	idleCheckIn  []page.Block
}

// OnUpdate copies the office's appointments.
func (m *Model) OnUpdate(s *office.State) { m.bookings = m.bookings.Updated(s) }

// Bookings returns the window's copy of the appointments.
func (m *Model) Bookings() *booking.State { return &m.bookings.State }

func (m *Model) session(w part.Env) session.Session {
	return session.Session{
		Office:      w.Office,
		Bookings:    &m.bookings,
		Viewer:      w.Viewer(),
		Forbids:     func(c interface{ Kind() string }) *queue.Refusal { return w.CheckRight(c) },
		Now:         w.Now,
		Lang:        w.Lang,
		IsConnected: w.Contact.Current,
		CanSignIn:   w.LacksPIN(),
		NewToken:    w.NewToken,
	}
}

// Session returns the window as the diary and the search see it.
func (m *Model) Session(w part.Env) session.Session { return m.session(w) }

func (m *Model) todaysBookings(w part.Env) []booking.Booking {
	return m.bookings.On(m.bookings.Zone.Date(w.Now))
}

// Rule returns the rule of an action on appointments.
func (m *Model) Rule(a action.Action) part.Rule {
	switch a {
	case action.OpenDiary:
		return part.Rule{When: part.OnlyIf(part.Env.HasSeat), Do: m.open}
	case action.Book:
		return part.Rule{When: m.mayBook, Command: sampleBooking, Do: m.book}
	case action.OpenBooking:
		return part.Rule{When: part.OnlyIf(m.hasBookingInHand), Do: m.openInHand}
	case action.CheckIn:
		return part.Rule{When: m.mayCheckInNow, Do: m.checkIn}
	case action.Interpreter:
		return part.Rule{When: part.WhileWorking(part.OnlyIf(m.lacksInterpreter)), Command: m.arrangeInterpreter}
	case action.ShowContact:
		if !m.isShown { // outside the diary, it shows the contacts of those whom a leaving clerk must phone
			return part.Rule{When: m.mayShowContacts, Command: sampleChange, Do: m.toggleContacts}
		}
	}
	return m.keyRule(a)
}

// Prompt returns the prompt of the diary. FillScreen adds its pages.
func (m *Model) Prompt(kind dialog.Kind) part.Prompt {
	if kind != dialog.Diary {
		return part.Prompt{}
	}
	return part.Prompt{
		Accept:                 m.accept,
		StaysOpenWhenDayClosed: true,
		Line: func(w part.Env) viewmodel.StatusLine {
			return viewmodel.StatusLine{Severity: w.Status.Severity, Text: w.Status.Text, IsHint: w.Status.Text.Empty()}
		},
	}
}

// HasButton reports whether the header has a button for the diary. Until the office has bookable
// times or an appointment, the diary is only in the menu.
func (m *Model) HasButton(w part.Env) bool {
	return len(w.Office.Plan.Appointments) > 0 || len(m.bookings.Bookings) > 0
}

// mayChangeCalendar reports whether the office could take a change of its appointments now. The day need not be open.
func (m *Model) mayChangeCalendar(w part.Env) (phrase.Text, bool) {
	switch {
	case !w.HasSeat():
		return phrase.Text{}, false
	case !w.Contact.Current:
		return phrase.T("agenda.not_now"), false
	}
	return w.MaySend()
}

func (m *Model) mayBook(w part.Env) (phrase.Text, bool) {
	if w.HasSeat() && m.session(w).AwaitsUpgrade() {
		return phrase.T("diary.awaits_upgrade"), false
	}
	return m.mayChangeCalendar(w)
}

// sampleBooking returns a command that is never sent, but checked for the right to book. It names a service that
// the clerk may book, or else the last one, so that the check gives the refusal.
func sampleBooking(w part.Env) (sample office.Command) {
	for _, s := range w.Office.Plan.Services {
		sample = booking.BookByStaff{Service: s.ID}
		if w.Office.Plan.MayBook(w.Seat.Person, s.Department) {
			break
		}
	}
	return sample
}

// FillScreen adds the keys for appointments, the line about the next one, and the open diary.
func (m *Model) FillScreen(w part.Env, s *viewmodel.Screen) {
	if isOpen(w) {
		s.Diary = m.diaryPage(w)
		s.Card = m.cardPage(w)
	}
	if !w.HasSeat() {
		return
	}

	s.Current.Booking = m.detailsButton(w)
	if s.Current.Booking.ID != "" && !w.Dialog.IsOpen() { // in a form its key has other jobs
		s.Items = append(s.Items, s.Current.Booking)
	}

	button := w.Button(action.OpenDiary)
	if isLeaving(w) && len(s.Choices) > 0 {
		s.Heading = phrase.T("pause.left_behind")
	} else if b, some := m.nextAppointment(w); some && !isOpen(w) {
		button.Label = phrase.T("agenda.next_short", "Time", w.FormatTime(b.At))
		s.Appointment = m.nextAppointmentText(w, b)
	}
	// A count of residents who must be contacted takes the button's label from the next appointment.
	if list := diary.PendingCalls(m.session(w)); len(list) > 0 && !isOpen(w) { // the open diary shows this count itself
		key := "agenda.to_ring"
		if slices.ContainsFunc(list, session.MayHaveOnlyMail) {
			key = "agenda.to_tell"
		}
		button.On = true
		button.Label = phrase.T(key, "Number", strconv.Itoa(len(list)))
	}

	if !m.HasButton(w) {
		button.Label = phrase.Text{} // its key still works
	}
	s.Items = append(s.Items, button, w.Button(action.Book))
}

// nextAppointmentText returns the line about the next appointment. It says that the resident has
// needs, and leaves their names to the appointment's card.
func (m *Model) nextAppointmentText(w part.Env, b booking.Booking) phrase.Text {
	s := m.session(w)
	key := "agenda.next"
	if len(s.VisibleNeeds(b)) > 0 {
		key = "agenda.next_with_needs"
	}
	return phrase.T(key, "Time", w.FormatTime(b.At), "Service", s.ServiceNames(b))
}

// nextAppointment returns today's first appointment for this desk's services that is still awaited.
func (m *Model) nextAppointment(w part.Env) (booking.Booking, bool) {
	s := m.session(w)
	for _, b := range m.todaysBookings(w) {
		isAwaited := b.Phase == booking.Booked && !b.Withdrawn && !s.IsNoShow(b)
		if !isAwaited {
			continue
		}
		comesHere := w.Serves(b.Service) || s.Viewer.TakesOver(&w.Office.Plan, b)
		if comesHere && s.Sees(b) >= booking.InOutline {
			return b, true
		}
	}
	return booking.Booking{}, false
}

// LateBookingNotice reports a booking that took effect after its command had timed out. The notice
// stays until the clerk opens the booking.
func (m *Model) LateBookingNotice(w part.Env) []viewmodel.Notice {
	b, ok := m.diary.LateBooking(m.session(w))
	if !ok {
		return nil
	}

	show := w.Button(action.OpenDiary)
	show.Label = phrase.T("agenda.open")
	return []viewmodel.Notice{{
		Severity: viewmodel.Alarm,
		Glyph:    "warning",
		Button:   show,
		Text:     phrase.T("agenda.booked_late", "Code", phrase.Code(b.Code)),
	}}
}
