package appointments

import (
	"slices"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
)

// LeftBehind returns the rows of today's coming appointments that nobody would serve once this clerk has left.
func (m *Model) LeftBehind(w part.Window) (rows []viewmodel.Choice) {
	if !m.IsInUse(w) {
		return nil
	}
	services := w.EndingWithShift()
	for _, b := range m.diary.On(m.today(w)) {
		isComing := (b.Phase == booking.Booked || b.Phase == booking.Unconfirmed) && !b.Withdrawn && b.At >= w.Now
		if isComing && slices.Contains(services, b.Service) {
			rows = append(rows, viewmodel.Choice{
				ID: string(b.ID), Glyph: "calendar", Number: w.Clock(b.At), Off: true,
				Text: withPeople(w, b.People, w.ServiceName(b.Service)), Detail: m.reachText(b),
			})
		}
	}
	return rows
}

// reachText says how the holder of a booking could be told of a change.
func (m *Model) reachText(b booking.Booking) phrase.Text {
	switch {
	case b.Lost || b.Contact.IsZero():
		return phrase.T("pause.reach_not")
	case b.Phase == booking.Unconfirmed:
		return phrase.T("agenda.state.unconfirmed")
	case b.Contact.HasMail && m.diary.sendsMail, b.Contact.Mobile && m.diary.sendsSMS:
		return phrase.T("pause.reach_message")
	}
	return phrase.T("pause.reach_call")
}

func isLeaving(w part.Window) bool {
	return slices.Contains([]question.Kind{question.Leave, question.Close, question.TellHolders}, w.Question.Kind)
}
