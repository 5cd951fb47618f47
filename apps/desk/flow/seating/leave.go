package seating

import (
	"slices"
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A clerk who gives up her desk is asked when she will be back, if anybody would miss her. That
// dialog is [dialog.Status]. Package statusform draws it as a form, and this file provides its
// short version in the status line and carries out the answer.

// isStatusDialogOpen reports whether the status dialog is open, and was opened by the given
// trigger.
func isStatusDialogOpen(w part.Env, trigger deskstatus.Trigger) bool {
	return w.Dialog.Kind == dialog.Status && deskstatus.InputOf(w.Dialog).Trigger == trigger
}

// openStatusDialog opens the status dialog with fresh input. A draft of that dialog was made by a
// clerk who meant to stay, so it is saved for later and not restored.
func openStatusDialog(w part.Env, trigger deskstatus.Trigger) {
	w.SuspendDialog()
	draft := w.Draft // OpenDialog would consume it
	w.OpenDialog(dialog.Status, "")
	w.Draft = draft

	fresh := deskstatus.Input{Trigger: trigger}
	fresh.Back = deskstatus.Unstated
	w.Dialog.Input = fresh
	w.FocusOn("")
}

// mayAskLeaving is like MayLeave, except that the dialog opens even during a visit if it can offer
// to lock the window.
func mayAskLeaving(w part.Env) (phrase.Text, bool) {
	if mayLock(w) && !isStatusDialogOpen(w, deskstatus.OnLeaving) {
		return phrase.Text{}, true
	}
	return w.MayLeave()
}

// askLeaving handles the Leave key. It asks first if the window could be locked instead, or if the
// clerk would be missed. A second press confirms.
func askLeaving(w part.Env) []part.Intent {
	switch {
	case isStatusDialogOpen(w, deskstatus.OnLeaving):
		return w.Perform(action.Accept)
	case !mayLock(w) && !wouldBeMissed(w):
		return w.Send(withSignOut(w, leaveAsStated(w))...)
	}
	openStatusDialog(w, deskstatus.OnLeaving)
	return nil
}

// closingMargin is how long before the last tickets a clerk may go home without being asked.
const closingMargin = 15 * time.Minute

// wouldBeMissed reports whether somebody whom no other desk serves is waiting, has an appointment,
// or may still take a ticket today.
func wouldBeMissed(w part.Env) bool {
	if _, waiting := w.ServedOnlyHere(); waiting > 0 || len(w.BookingsLeftBehind()) > 0 {
		return true
	}

	// Nobody waits, so check the services that only she serves. She is missed if one of them would
	// still issue tickets after closingMargin, unless it is stopped for the rest of the day or
	// rests, which means that the office has taken it out of use.
	return w.SupportsStatus() && slices.ContainsFunc(w.EndingWithShift(), func(id plan.ServiceID) bool {
		stop, stopped := w.Office.Stopped(id, w.Now)
		next, issues := w.Office.Day.NextTickets(id, w.Now.Add(closingMargin))
		hasTicketsToCome := issues && next < w.ClosingTime(id)
		isStoppedForDay := stopped && stop.Until == 0 && !stop.NoEnd // a pause with NoEnd may be over any minute
		return hasTicketsToCome && !isStoppedForDay && !w.Office.Planned().Rests(id)
	})
}

// NeedsOnlyConfirmation reports whether the status dialog of a departing clerk is a single line and
// not a form. That is so if she cannot leave now, if she has already said when she is back, or if
// nobody would miss her.
func NeedsOnlyConfirmation(w part.Env) bool {
	in := deskstatus.InputOf(w.Dialog)
	if !in.IsDeparture() {
		return false
	}

	// She cannot leave with a ticket in hand if she has pressed the Leave key, or if the person is
	// only called. Closing the window during a visit, by contrast, offers to finish that visit.
	if t, busy := w.CurrentTicket(); busy && (in.Trigger == deskstatus.OnLeaving || !w.IsAtDesk(t)) {
		return true
	}
	return in.Back == deskstatus.Unstated && (statedReturn(w) != 0 || !wouldBeMissed(w))
}

// statedReturn returns the announced end of the clerk's break. It returns 0 if there is no such
// time in the future, or if the office cannot store it for a clerk who has left.
func statedReturn(w part.Env) queue.Moment {
	b, _ := w.CurrentBreak()
	if b.Until <= w.Now || !w.SupportsStatus() {
		return 0
	}
	return b.Until
}

// leaveAsStated returns the command that gives up the desk and carries over the end of the clerk's
// break, and whether that break stops tickets.
func leaveAsStated(w part.Env) queue.LeaveDesk {
	until := statedReturn(w)
	return queue.LeaveDesk{Desk: w.Seat.Desk, Until: until, NoTickets: until != 0 && w.BreakStopsTickets()}
}

// confirmLeaveLine returns the confirmation for leaving, with yes as the button for Enter. If the
// clerk has announced her return, the line names that time, and offers to stop the day's tickets in
// case she is going home instead.
func confirmLeaveLine(w part.Env, yes screen.Item) viewmodel.StatusLine {
	line := viewmodel.StatusLine{Text: phrase.T("desk.ask_leave"), Items: []screen.Item{yes}}

	until := statedReturn(w)
	if until == 0 {
		return line
	}

	line.Text = phrase.T("deskvisit.ask_leave_until", "Time", w.FormatTime(until))
	if _, ok := w.AllowsWhenIdle(action.StopTicketsAndLeave); ok {
		line.Items = append(line.Items, w.Button(action.StopTicketsAndLeave))
	}
	return line
}

// LeaveLine returns the status line that confirms leaving or closing the window. The button for
// Enter comes first, and the button for Esc last.
func LeaveLine(w part.Env) viewmodel.StatusLine {
	if closesWindow(w) {
		return closeLine(w)
	}

	yes := w.Button(action.Leave)
	yes.Primary = !yes.Off
	line := confirmLeaveLine(w, yes)
	if why, busy := w.IsBusy(); busy {
		line.Text = why
	}

	if mayLock(w) {
		line.Items = append(line.Items, w.Button(action.Lock), w.Button(action.NewPIN))
	}
	line.Items = append(line.Items, w.CancelButton())
	return line
}

// Leave carries out an answer that gives up the desk. If that ends the day's tickets, it first asks about appointments.
func (m *Model) Leave(w part.Env) []part.Intent {
	switch t, busy := w.CurrentTicket(); {
	case closesWindow(w) && busy && !w.IsAtDesk(t): // a called ticket stays in hand until the window is reopened
		return closeOnly(w)
	case endsTickets(w) && w.CanCallOffBookings():
		w.Dialog.Kind = dialog.WithdrawAppointments // the next dialog keeps the input given so far
		return nil
	}
	return m.depart(w, DepartureCommands(w)...)
}

// DepartureCommands returns the commands that give up the desk as the clerk has answered in the
// status dialog. They are for a clerk who keeps her appointments.
func DepartureCommands(w part.Env) []office.Command {
	if endsTickets(w) {
		return append(stopCommands(w, keepAppointments), leaveCommand(w))
	}
	return []office.Command{leaveCommand(w)}
}

// leaveCommand returns the LeaveDesk command for the answers in the status dialog.
func leaveCommand(w part.Env) queue.LeaveDesk {
	in := deskstatus.InputOf(w.Dialog)
	if in.Back == deskstatus.Unstated {
		return leaveAsStated(w)
	}

	c := queue.LeaveDesk{Desk: w.Seat.Desk}
	if w.SupportsStatus() {
		c.Until = w.BackAt(in.Absence)
		c.NotToday = in.Back == deskstatus.NotToday
		c.NoTickets = in.Newcomers == deskstatus.NoTickets && (c.Until != 0 || c.NotToday)
	}
	return c
}

// depart finishes any visit, sends the commands that give up the desk, and signs out.
func (m *Model) depart(w part.Env, commands ...office.Command) []part.Intent {
	if why, ok := mayDepart(w); !ok {
		w.ExplainDisabled(why)
		return nil
	}

	if _, busy := w.CurrentTicket(); busy {
		commands = append([]office.Command{queue.FinishServing{Desk: w.Seat.Desk}}, commands...)
	}
	m.isClosing = closesWindow(w)
	return w.Send(withSignOut(w, commands...)...)
}

// withSignOut appends a sign-out to commands, unless the clerk has only typed a name.
func withSignOut(w part.Env, commands ...office.Command) []office.Command {
	if w.Access().Person == "" {
		return commands
	}
	return append(commands, people.SignOut{})
}
