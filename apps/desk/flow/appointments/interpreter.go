package appointments

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/queue"
)

// withoutInterpreter returns the first appointment of this desk's services that still needs an interpreter.
func (m *Model) withoutInterpreter(w part.Env) (booking.Booking, bool) {
	if w.Level >= feature.ArrangedInterpreters {
		for _, b := range m.bookings.WithoutInterpreter(w.Now) {
			if w.Viewer().Desk.Offers(b.Service) {
				return b, true
			}
		}
	}
	return booking.Booking{}, false
}

func (m *Model) lacksInterpreter(w part.Env) bool {
	_, some := m.withoutInterpreter(w)
	return some
}

func (m *Model) arrangeInterpreter(w part.Env) office.Command {
	b, _ := m.withoutInterpreter(w)
	return booking.ArrangeInterpreter{Booking: b.ID}
}

// InterpreterNotice returns the notice that an appointment still needs an interpreter, if one does.
// It appears from the moment of booking, since an interpreter takes days to arrange.
func (m *Model) InterpreterNotice(w part.Env, onBar bool) []viewmodel.Notice {
	b, some := m.withoutInterpreter(w)
	if !some {
		return nil
	}
	if onBar && hasLiveTickets(w) { // the bar's one line belongs to those who wait
		return nil
	}

	notice := viewmodel.Notice{
		Severity: viewmodel.Warning,
		Glyph:    "sign-language",
		Button:   w.Button(action.Interpreter),
		Text:     phrase.T("desk.interpreter", "When", m.session(w).FormatDateTime(b.At)),
	}
	return []viewmodel.Notice{notice}
}

// hasLiveTickets reports whether any unfinished ticket is for one of this desk's services.
func hasLiveTickets(w part.Env) (some bool) {
	w.Office.Live(func(t queue.Ticket) { some = some || w.Desk().Offers(t.Service) })
	return some
}
