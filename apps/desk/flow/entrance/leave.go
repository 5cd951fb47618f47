package entrance

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/notes"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/people"
	"okienko/office/queue"
)

// mayAskLeaving also holds during a visit if the question would offer to lock the window.
func mayAskLeaving(w part.Window) (phrase.Text, bool) {
	if mayLock(w) && w.Question.Kind != question.Leave {
		return phrase.Text{}, true
	}
	return w.MayLeave()
}

// askLeaving asks before leaving if the window could be locked instead, or if people are waiting or booked
// whom no other desk serves. Otherwise it leaves at once.
func askLeaving(w part.Window) []part.Intent {
	if w.Question.Kind == question.Leave || !mayLock(w) && !leavesPeople(w) {
		return leave(w)
	}
	w.Ask(question.Leave, "")
	return nil
}

// leaveLine returns the question about leaving, with its answers.
func leaveLine(w part.Window) viewmodel.Line {
	yes := w.Button(action.Leave)
	yes.Primary = !yes.Off
	l := viewmodel.Line{Items: []screen.Item{yes}}
	l.Text, l.Weight = leaveText(w)
	l.Items = append(l.Items, stopButton(w)...)
	if mayLock(w) {
		l.Items = append(l.Items, w.Button(action.Lock), w.Button(action.NewPIN))
	}
	l.Items = append(l.Items, w.CancelButton())
	return l
}

// leaveText returns the question about leaving, with a warning if people would be left unserved.
func leaveText(w part.Window) (phrase.Text, viewmodel.Weight) {
	if why, busy := w.IsBusy(); busy {
		return why, viewmodel.Info
	}
	if _, waiting := w.ServedOnlyHere(); waiting > 0 {
		return phrase.Plural("desk.ask_leave_alone", waiting), viewmodel.Warning
	}
	if len(w.BookingsLeftBehind()) > 0 {
		return phrase.T("pause.ask_leave_booked"), viewmodel.Warning
	}
	return phrase.T("desk.ask_leave"), viewmodel.Info
}

// depart answers a question about leaving. It sends the stops while the desk is still the clerk's.
func (m *Model) depart(w part.Window, stops []office.Command) []part.Intent {
	if why, ok := mayDepart(w); !ok {
		w.Explain(why)
		return nil
	}
	var finish []office.Command
	if _, busy := w.CurrentTicket(); busy {
		finish = append(finish, queue.FinishServing{Desk: w.Seat.Desk, Note: notes.Unsent(w)})
	}
	m.isClosing = closesWindow(w)
	return w.Send(slices.Concat(finish, stops, leaveCommands(w))...)
}

func (m *Model) acceptLeaving(w part.Window) []part.Intent { return m.depart(w, nil) }

// leave leaves the desk and signs out.
func leave(w part.Window) []part.Intent {
	return w.Send(leaveCommands(w)...)
}

// leaveCommands returns the commands that leave sends.
func leaveCommands(w part.Window) []office.Command {
	if w.Seat.Person == "" {
		return []office.Command{queue.LeaveDesk{Desk: w.Seat.Desk}}
	}
	return []office.Command{queue.LeaveDesk{Desk: w.Seat.Desk}, people.SignOut{}}
}
