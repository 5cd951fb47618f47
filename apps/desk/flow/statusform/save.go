package statusform

import (
	"strings"

	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/seating"
	"okienko/office"
	"okienko/office/queue"
)

// accept handles Enter. It shows the first missing answer, or else gives up the desk or saves the
// status.
func accept(w part.Env, leave part.Handler) []part.Intent {
	switch {
	case lacksHour(w):
		showError(w, hourID)
	case lacksNewcomerPolicy(w):
		showError(w, newcomersID)
	case inputOf(w).Leaves():
		return leave(w)
	default:
		return save(w)
	}
	return nil
}

// showError makes the form show its validation errors, and gives the keyboard to the control id.
func showError(w part.Env, id string) {
	w.EditInput(func(in *deskstatus.Input) { in.ShowsErrors = true })
	w.FocusOn(id)
}

// save sends an answer with which the clerk keeps her desk. After a refusal, the form reopens with
// its input.
func save(w part.Env) []part.Intent {
	answered := w.Dialog
	all := commands(w)
	if len(all) == 0 {
		w.CloseDialog()
		return nil
	}

	condition := part.Env.MaySend
	if takesBreak(inputOf(w)) {
		condition = mayStepAway
	}
	if why, ok := condition(w); !ok {
		w.ExplainDisabled(why)
		return nil
	}
	// Send cannot tell that these commands answer the form, since other keys send them too. So the form is closed
	// here, and attached to the pending command afterwards.
	w.CloseDialog()
	intents := w.Send(all...)
	w.Pending.Dialog = answered
	return intents
}

// commands returns the commands that carry out the answer, in the order of sending. It returns nil
// if the answer changes nothing.
func commands(w part.Env) (all []office.Command) {
	in := inputOf(w)
	desk := w.Seat.Desk
	if _, busy := w.CurrentTicket(); busy && in.Back != deskstatus.Serving {
		all = append(all, queue.FinishServing{Desk: desk})
	}
	if in.Leaves() {
		return append(all, seating.DepartureCommands(w)...)
	}

	if !in.SameRoom(in.Original) {
		all = append(all, queue.MoveDesk{
			Desk:  desk,
			Date:  w.PlannedToday().Date,
			Room:  strings.TrimSpace(in.Room),
			Floor: typedFloor(w),
		})
	}
	if !in.SameCalls(in.Original) && w.Office.Day.Open {
		all = append(all, queue.SetDeskToday{Desk: desk, ServesAll: in.ServesAll, Helps: in.Helps, First: in.First})
	}

	until := w.BackAt(in.Absence)
	switch {
	case takesBreak(in) && (in.Absence != in.Original.Absence || !w.IsOnBreak()): // a changed break, or a new one
		noTickets := in.Newcomers == deskstatus.NoTickets && until != 0
		all = append(all, queue.BeginBreak{
			Desk:      desk,
			What:      in.BreakKind,
			Why:       in.BreakReason,
			Reason:    in.Remark,
			Until:     until,
			NoTickets: noTickets,
		})
	case !takesBreak(in) && w.IsOnBreak():
		all = append(all, queue.EndBreak{Desk: desk})
	}
	return all
}
