package entrance

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// A clerk who will not be back today can stop the tickets that nobody else would call. Only she knows whether a
// colleague will take her appointments, so they are withdrawn by an answer of its own, and never by Enter.

// leavesPeople reports whether somebody waits or has booked whom no other desk serves.
func leavesPeople(w part.Window) bool {
	_, waiting := w.ServedOnlyHere()
	return waiting > 0 || len(w.BookingsLeftBehind()) > 0
}

func closesWindow(w part.Window) bool {
	return w.Question.Kind == question.Close || w.Question.ThenCloses
}

// mayDepart is MayLeave, except that closing the window finishes a visit.
func mayDepart(w part.Window) (phrase.Text, bool) {
	if t, busy := w.CurrentTicket(); busy && w.IsAtDesk(t) && closesWindow(w) {
		return w.MaySend()
	}
	return w.MayLeave()
}

func mayStopAndLeave(w part.Window) (phrase.Text, bool) {
	isLeaving := w.Question.Kind == question.Leave || w.Question.Kind == question.Close
	if !isLeaving || len(w.EndingWithShift()) == 0 || !leavesPeople(w) {
		return phrase.Text{}, false
	}
	return mayDepart(w)
}

func mayTellAndLeave(w part.Window) (phrase.Text, bool) {
	if w.Question.Kind != question.TellHolders {
		return phrase.Text{}, false
	}
	return mayDepart(w)
}

// stopButton returns the answer that ends the day, if it is offered.
func stopButton(w part.Window) []screen.Item {
	it := w.Button(action.StopLeave)
	if it.Off {
		return nil
	}
	if len(w.BookingsLeftBehind()) > 0 {
		it.Label = phrase.T("pause.not_back")
	}
	return []screen.Item{it}
}

// stopCommands returns the stops for the rest of the day. An office without pauses cannot keep the appointments.
func stopCommands(w part.Window, keepsAppointments bool) (commands []office.Command) {
	for _, id := range w.EndingWithShift() {
		paused, _ := w.Office.Stopped(id, w.Now)
		stop := queue.StopService{Service: id, Reason: paused.Reason}
		if w.SupportsPause() {
			stop.Desk, stop.Pause = w.Seat.Desk, keepsAppointments || len(w.Office.Plan.OffersOf(id)) == 0
			stop.Leaves = true
		}
		commands = append(commands, stop)
	}
	return commands
}

// forbiddenStop makes a Rule.Command that returns a stop for which the clerk lacks the right, if there is one.
func forbiddenStop(keepsAppointments bool) func(part.Window) office.Command {
	return func(w part.Window) office.Command {
		for _, c := range stopCommands(w, keepsAppointments) {
			if w.CheckRight(c) != nil {
				return c
			}
		}
		return nil
	}
}

// stopAndLeave ends the day, after asking about its appointments if any are left.
func (m *Model) stopAndLeave(w part.Window) []part.Intent {
	if !w.CanCallOffBookings() {
		return m.depart(w, stopCommands(w, true))
	}
	w.Question.Kind, w.Question.ThenCloses = question.TellHolders, closesWindow(w)
	return nil
}

func (m *Model) tellAndLeave(w part.Window) []part.Intent { return m.depart(w, stopCommands(w, false)) }

func (m *Model) keepAndLeave(w part.Window) []part.Intent {
	if !w.SupportsPause() {
		return m.depart(w, nil)
	}
	return m.depart(w, stopCommands(w, true))
}

func tellLine(w part.Window) viewmodel.Line {
	text, keep := "pause.ask_tell", "pause.keep"
	if !w.SupportsPause() {
		text, keep = "pause.ask_stop_and_tell", "pause.only_leave"
	}
	items := []screen.Item{w.AcceptButton(keep), w.Button(action.TellLeave)}
	if reveal := w.Button(action.ShowContact); !reveal.Off {
		reveal.On = w.Question.Appointment.ToCall != nil
		items = append(items, reveal)
	}
	return viewmodel.Line{Weight: viewmodel.Warning, Text: phrase.T(text), Items: append(items, w.BackButton("desk.do.back"))}
}
