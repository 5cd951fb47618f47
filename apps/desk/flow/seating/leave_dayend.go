package seating

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// A clerk who will not be back today can stop the tickets that nobody else would call. Only she
// knows whether a colleague will take her appointments, so withdrawing them has a separate button,
// and Enter never does it.

// closesWindow reports whether the open dialog is about closing the window.
func closesWindow(w part.Env) bool {
	return deskstatus.InputOf(w.Dialog).Trigger == deskstatus.OnClosing
}

// endsTickets reports whether the answer stops tickets for the rest of the day.
func endsTickets(w part.Env) bool {
	in := deskstatus.InputOf(w.Dialog)
	return in.Back == deskstatus.NotToday && in.Newcomers == deskstatus.NoTickets
}

// mayDepart is like MayLeave, except that it allows a visit in progress if the button reads "finish
// and leave". The button does so for every trigger but OnLeaving.
func mayDepart(w part.Env) (phrase.Text, bool) {
	t, busy := w.CurrentTicket()
	isServing := busy && w.IsAtDesk(t)
	if isServing && deskstatus.InputOf(w.Dialog).Trigger != deskstatus.OnLeaving {
		return w.MaySend()
	}
	return w.MayLeave()
}

func mayStopAndLeave(w part.Env) (phrase.Text, bool) {
	isLeaving := w.Dialog.Kind == dialog.Status && deskstatus.InputOf(w.Dialog).IsDeparture()
	if !isLeaving || len(w.EndingWithShift()) == 0 || !wouldBeMissed(w) {
		return phrase.Text{}, false
	}
	return mayDepart(w)
}

func mayWithdrawAndLeave(w part.Env) (phrase.Text, bool) {
	if w.Dialog.Kind != dialog.WithdrawAppointments {
		return phrase.Text{}, false
	}
	return mayDepart(w)
}

// The values of the parameter keepsAppointments.
const (
	keepAppointments     = true
	withdrawAppointments = false
)

// stopCommands returns the commands that stop tickets for the rest of the day, for the services
// that nobody serves after this clerk has left. A stop withdraws a service's appointments, unless
// it is a pause. An office that does not support pauses cannot keep the appointments.
//
// The result leaves out the pauses that the office derives from LeaveDesk by itself, so it may be
// empty.
func stopCommands(w part.Env, keepsAppointments bool) (commands []office.Command) {
	for _, id := range w.EndingWithShift() {
		earlier, _ := w.Office.Stopped(id, w.Now) // if tickets are paused already, the reason is kept
		stop := queue.StopService{Service: id, Reason: earlier.Reason}
		if w.SupportsPause() {
			stop.Desk = w.Seat.Desk
			// A pause keeps booked appointments. A service without bookable times has none to withdraw.
			stop.Pause = keepsAppointments || len(w.Office.Plan.OffersOf(id)) == 0
			stop.Leaves = true
		}

		isImpliedByLeaving := stop.Pause && w.SupportsStatus() // the office derives the pause from LeaveDesk.NoTickets
		if !isImpliedByLeaving {
			commands = append(commands, stop)
		}
	}
	return commands
}

// forbiddenStop returns a function for Rule.Command, which is used to check the clerk's rights. A
// rule can name only one command, so the function returns the first stop for which the clerk lacks
// the right, or nil if she may send them all.
func forbiddenStop(keepsAppointments bool) func(part.Env) office.Command {
	return func(w part.Env) office.Command {
		for _, c := range stopCommands(w, keepsAppointments) {
			if w.CheckRight(c) != nil {
				return c
			}
		}
		return nil
	}
}

// stopAndLeave answers "not today" and "no new tickets" with one key.
func (m *Model) stopAndLeave(w part.Env) []part.Intent {
	w.EditInput(func(in *deskstatus.Input) {
		in.Back = deskstatus.NotToday
		in.Newcomers = deskstatus.NoTickets
	})
	return m.Leave(w)
}

// withdrawAndLeave withdraws the day's appointments, so that their holders are told, and gives up the desk.
func (m *Model) withdrawAndLeave(w part.Env) []part.Intent {
	return m.depart(w, append(stopCommands(w, withdrawAppointments), leaveCommand(w))...)
}

// keepAndLeave gives up the desk and keeps the appointments. In an office that does not support
// pauses, the tickets then cannot be stopped.
func (m *Model) keepAndLeave(w part.Env) []part.Intent {
	if !w.SupportsPause() {
		return m.depart(w, leaveCommand(w))
	}
	return m.depart(w, DepartureCommands(w)...)
}

// withdrawLine returns the status line that asks whether to keep or withdraw the appointments.
func withdrawLine(w part.Env) viewmodel.StatusLine {
	textKey, keepKey := "pause.ask_tell", "pause.keep"
	if !w.SupportsPause() {
		textKey, keepKey = "pause.ask_stop_and_tell", "pause.only_leave"
	}

	items := []screen.Item{w.AcceptButton(keepKey), w.Button(action.WithdrawAndLeave)}
	if reveal := w.Button(action.ShowContact); !reveal.Off {
		reveal.On = deskstatus.InputOf(w.Dialog).ShowsContacts != nil // nil while the holders' contacts are hidden
		items = append(items, reveal)
	}

	items = append(items, w.BackButton("desk.do.back"))
	return viewmodel.StatusLine{Severity: viewmodel.Warning, Text: phrase.T(textKey), Items: items}
}
