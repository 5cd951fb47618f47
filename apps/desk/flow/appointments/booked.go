package appointments

import (
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/answer"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// ShowEarlierTry shows the code of a booking that was refused because an earlier try had made it. It reports
// whether that was the case.
func (m *Model) ShowEarlierTry(w part.Window, asked question.State, r *queue.Refusal) bool {
	b, made := m.diary.Booking(asked.Appointment.Token.ID())
	if !made || r.Code != booking.BookedAlready {
		return false
	}
	m.ShowCode(w, b.ID, false)
	return true
}

// ShowCode shows the code of a booking that was just made or moved.
func (m *Model) ShowCode(w part.Window, id booking.ID, moved bool) {
	w.Ask(question.Booked, "")
	w.Question.Appointment = question.AppointmentInput{Booking: id, WasMoved: moved}
	if m.lateBooking == id {
		m.lateBooking = ""
	}
}

// OnBookedLate handles a booking that the office made although its answer had timed out. If the clerk
// has gone on to something else, a notice stays until the booking is opened.
func (m *Model) OnBookedLate(w part.Window, id booking.ID) {
	if w.Draft.Appointment.Token.ID() == id {
		w.Draft = question.State{}
	}
	if w.Question.Appointment.Token.ID() == id {
		w.CloseQuestion()
		m.ShowCode(w, id, false)
		return
	}
	if w.Question.Appointment.Booking != id {
		m.lateBooking = id
	}
	if w.IsOutcomeUnknown() {
		w.Status = part.Status{}
	}
}

// unseenBooking returns the booking that was made late, and that the clerk has not seen.
func (m *Model) unseenBooking() (booking.Booking, bool) {
	if m.lateBooking == "" {
		return booking.Booking{}, false
	}
	b, known := m.diary.Booking(m.lateBooking)
	return b, known && b.Phase == booking.Booked
}

// LateBookingNotice tells of a booking that was made late, until the clerk opens it.
func (m *Model) LateBookingNotice(w part.Window) []viewmodel.Notice {
	b, waits := m.unseenBooking()
	if !waits {
		return nil
	}
	show := w.Button(action.Agenda)
	show.Label = phrase.T("agenda.open")
	return []viewmodel.Notice{{Weight: viewmodel.Alarm, Glyph: "warning", Item: show, Text: phrase.T("agenda.booked_late", "Code", phrase.Code(b.Code))}}
}

// BookedPanel returns the code of the booking that was just made or moved.
func (m *Model) BookedPanel(w part.Window) viewmodel.Given {
	b := m.currentBooking(w)
	service, _ := w.Office.Plan.Service(b.Service)
	day := w.Office.Days(w.Now, w.Zone).On(m.diary.Zone.Date(b.At))
	at := m.diary.Zone.Hours(b)
	where := w.JoinTexts(answer.Places(public.PlacesOn(&w.Office.Plan, day.During(at), service), w.Lang)...)
	return viewmodel.Given{
		Number: phrase.Code(b.Code), Service: withPeople(w, b.People, w.ServiceName(b.Service)), Where: where,
		When: phrase.Words(m.formatWhen(w, b.At)), Bring: thingsToBring(w, b.Service),
		Sentence: w.JoinTexts(w.Sentences(day, b.Service, at)...),
	}
}

// thingsToBring lists what to bring. A caller without a mail address learns it only from the clerk.
func thingsToBring(w part.Window, id plan.ServiceID) phrase.Text {
	service, _ := w.Office.Plan.Service(id)
	var things []phrase.Text
	for _, thing := range service.Bring {
		things = append(things, phrase.Words(strings.TrimSuffix(thing.In(w.Lang), ".")))
	}
	if len(things) == 0 {
		return phrase.Text{}
	}
	return phrase.T("agenda.bring", "Things", w.JoinTexts(things...).Words)
}

func (m *Model) bookedLine(w part.Window) viewmodel.Line {
	text := "agenda.tell_code"
	if w.Question.Appointment.WasMoved {
		text = "agenda.tell_moved"
	}
	return viewmodel.Line{Text: phrase.T(text, "Code", phrase.Code(m.currentBooking(w).Code)), Items: []screen.Item{w.AcceptButton("desk.do.told")}}
}
