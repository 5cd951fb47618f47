// Package statusform is the part of the desk in which a clerk says what her desk does: when she is
// back, what newcomers get in the meantime, where she sits today and whom else she calls.
//
// The same form opens from the header's button, for a break, on leaving and on closing the window.
// Its input is a [deskstatus.Input]. form.go assembles the form from the sections in absence.go,
// today.go and consequences.go, and save.go turns the input into commands. Package seating carries
// out an answer that gives up the desk.
package statusform

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/seating"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// Rule returns the rule of the action that opens the form, or that begins or ends a break.
func Rule(a action.Action) part.Rule {
	switch a {
	case action.DeskStatus:
		return part.Rule{When: part.WhileSeated, Do: part.EditHandler(toggleForm)}
	case action.Break:
		return part.Rule{When: mayStepAway, Command: sampleBreak, Do: toggleBreak, Adjust: adjustBreak}
	}
	return part.Rule{}
}

// Prompt returns the prompt of [dialog.Status]. leave carries out an answer that gives up the desk.
func Prompt(w part.Env, leave part.Handler) part.Prompt {
	if seating.NeedsOnlyConfirmation(w) {
		return part.Prompt{Line: seating.LeaveLine, Accept: leave, StaysOpenWhenDayClosed: true}
	}
	return part.Prompt{
		Form:                   form,
		Choices:                leftBehind,
		Move:                   move,
		ClaimsLetter:           claimsLetter,
		IsValid:                isValid,
		StaysOpenWhenDayClosed: true,
		Accept:                 func(w part.Env) []part.Intent { return accept(w, leave) },
	}
}

func inputOf(w part.Env) deskstatus.Input { return deskstatus.InputOf(w.Dialog) }

// isValid reports whether the form may stay open. It keeps Enter from finishing a visit that began
// after the form was opened.
func isValid(w part.Env) bool {
	_, busy := w.CurrentTicket()
	return w.HasSeat() && (!busy || w.IsTicketUnchanged())
}

// leftBehind lists the day's appointments for a clerk who may not be back.
func leftBehind(w part.Env) []viewmodel.Choice {
	if in := inputOf(w); !in.Leaves() || in.IsTimed() {
		return nil
	}
	return w.BookingsLeftBehind()
}

func adjustBreak(w part.Env, it *screen.Item) {
	if w.IsOnBreak() {
		it.Label = phrase.T("desk.do.break_end")
	}
}

// sampleBreak returns a command that serves only to check the right.
func sampleBreak(w part.Env) office.Command { return queue.BeginBreak{Desk: w.Seat.Desk} }

// mayStepAway reports whether a break may begin. It may during a visit too, which is then finished first.
func mayStepAway(w part.Env) (phrase.Text, bool) {
	if t, busy := w.CurrentTicket(); busy && w.IsAtDesk(t) {
		return w.Allows(action.Finish)
	}
	return w.MayLeave()
}

func toggleForm(w part.Env) {
	if w.Dialog.Kind == dialog.Status && inputOf(w).Trigger == deskstatus.OnRequest {
		w.SuspendDialog()
		return
	}
	open(w, deskstatus.OnRequest)
	w.FocusOn(backID)
}

// toggleBreak ends the current break, or opens the form for a new one.
func toggleBreak(w part.Env) []part.Intent {
	if w.IsOnBreak() {
		return w.Send(queue.EndBreak{Desk: w.Seat.Desk})
	}

	open(w, deskstatus.OnBreak)
	if inputOf(w).Back == deskstatus.Serving {
		// "Serving" is no answer for a break, so the first one on offer is preselected.
		w.EditInput(func(in *deskstatus.Input) { in.Back = returnOptions(w)[0] })
	}
	w.FocusOn(remarkID)
	return nil
}

// open opens the form with the status that the office has stored. A draft is restored only for the
// trigger that made it, and only if the stored status has not changed since.
func open(w part.Env, trigger deskstatus.Trigger) {
	w.OpenDialog(dialog.Status, "")
	in := inputOf(w)
	current := storedStatus(w)
	isUpToDate := in.Original.Absence == current.Absence && in.Original.SameRoom(current) && in.Original.SameCalls(current)
	if in.Trigger != trigger || !isUpToDate {
		w.Dialog.Input = deskstatus.Input{Status: current, Original: current, Trigger: trigger}
	}
}

// storedStatus returns the desk's status according to the office.
func storedStatus(w part.Env) deskstatus.Status {
	d, _ := w.Office.Desk(w.Seat.Desk)
	s := deskstatus.Status{
		Absence:   deskstatus.Absence{Back: deskstatus.Serving, BreakKind: queue.Rest},
		ServesAll: d.ServesAll,
		Helps:     slices.Sorted(slices.Values(d.Helps)),
		First:     d.First,
	}
	room, floor := w.Office.NamedRoom(d.ID, w.PlannedToday().Date)
	s.Room = room
	s.Floor = floor.Main()

	if d.OnBreak() {
		s.Absence = deskstatus.Absence{
			Back:        deskstatus.Unstated,
			BreakKind:   d.Break.What,
			BreakReason: d.Break.Why,
			Remark:      d.Break.Reason,
		}
	}
	if d.Break.Until > w.Now {
		s.Back = deskstatus.AtHour
		s.Hour = w.FormatTime(d.Break.Until)
		if w.BreakStopsTickets() {
			s.Newcomers = deskstatus.NoTickets
		}
	}
	return s
}
