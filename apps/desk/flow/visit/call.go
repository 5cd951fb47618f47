package visit

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// A desk is busy while it has a current ticket, which it has called or is serving. An office may
// assume arrival: a called person then counts as being at the desk without a further key, and Next
// both finishes the visit and calls the next ticket. Elsewhere, Next at a busy desk first opens
// dialog.FinishAndCall to ask.

// mayCallNext is the condition of [action.Next]. It applies to a busy desk too, so that the clerk
// is asked for confirmation only if a call can follow.
func mayCallNext(w part.Env) (phrase.Text, bool) {
	if _, on := w.CurrentBreak(); on {
		return phrase.Text{}, true // Next ends the break first
	}
	if _, busy := w.CurrentTicket(); busy && w.AssumesArrival() && w.Dialog.Kind != dialog.FinishAndCall {
		return phrase.Text{}, true // Next finishes, even if nobody can be called
	}
	if w.CallsStopped() {
		return phrase.T(part.AlertInBrief), false
	}

	hasChosen := w.Dialog.Kind == dialog.FinishAndCall && w.Dialog.Ticket != ""
	if _, ok := nextDue(w); ok || hasChosen {
		return phrase.Text{}, true
	}

	return whyNobodyIsDue(w), false
}

// whyNobodyIsDue explains why Next has nobody to call.
func whyNobodyIsDue(w part.Env) phrase.Text {
	// If there is a next ticket, nextDue has passed it over because its appointment is still far off.
	if t, isEarly := w.NextTicket(); isEarly {
		return phrase.T("desk.reason_early", "Number", t.Number(), "Time", w.FormatTime(t.Booked))
	}

	// People may wait and yet be held back. The reason is taken from the ticket that is offered
	// first: the service's break, its later opening, the holder's own postponement, or else the
	// pause after the holder did not come.
	if t, ok := firstHeldBack(w); ok {
		if b := w.Office.Day.Of(t.Service).BreakAt(w.Now); b.Has(w.Now) {
			return queuetext.BreakUntil(b.To, w.Zone)
		}
		if early := w.Office.Day.Of(t.Service).BeforeOpening(); early.Has(w.Now) {
			return phrase.T("now.under_before", "Time", w.FormatTime(early.To))
		}
		if isPostponed(w, t) {
			return phrase.T("desk.reason_postponed", "Number", t.Number(), "Time", w.FormatTime(t.PostponedUntil()))
		}
		again := describe.MinutesUp(w.Office.OfferedAgain(t).Since(w.Now))
		return phrase.Plural("desk.reason_absent", again, "Number", t.Number())
	}

	if w.Contact.Current && len(w.OthersWaiting()) > 0 && len(w.Interrupted()) == 0 {
		return phrase.T("deskhints.nobody_here")
	}
	return emptyQueueText(w)
}

// emptyQueueText says that nobody waits, or how many wait for interrupted services. Without contact
// it says that this is unknown, since people may have taken tickets that this desk has not heard of.
func emptyQueueText(w part.Env) phrase.Text {
	if !w.Contact.Current {
		return phrase.T("desk.reason_unknown_queue")
	}
	if count := len(w.Interrupted()); count > 0 {
		return phrase.Plural(part.OnlyInterrupted, count)
	}
	return phrase.T("desk.reason_nobody")
}

// isPostponed reports whether a ticket is held back at its holder's wish, and not by an absence or
// the midday break.
func isPostponed(w part.Env, t queue.Ticket) bool {
	return t.Postponed != 0 &&
		t.PostponedUntil() == w.Office.OfferedAgain(t) &&
		!w.Office.Day.Of(t.Service).BreakAt(w.Now).Has(w.Now)
}

// firstHeldBack returns the absent or postponed ticket that will be offered again first.
// It is meant for when nobody can be called, so that every ticket in the call order is held back.
func firstHeldBack(w part.Env) (first queue.Ticket, found bool) {
	for _, t := range w.CallOrder() {
		if !found || w.Office.OfferedAgain(t) < w.Office.OfferedAgain(first) {
			first, found = t, true
		}
	}
	return first, found
}

// onNext calls the next ticket, ending a break first. If the desk is busy, it finishes the visit:
// at once where arrival is assumed, and elsewhere after a confirmation, which a second press gives.
func (m *Model) onNext(w part.Env) []part.Intent {
	_, busy := w.CurrentTicket()
	_, waits := nextDue(w)

	switch {
	case w.IsOnBreak() && waits && !w.CallsStopped():
		return w.Send(queue.EndBreak{Desk: w.Seat.Desk}, callDue(w))
	case w.IsOnBreak():
		return w.Send(queue.EndBreak{Desk: w.Seat.Desk})
	case m.hasJustBegun(w):
		refuseTooSoon(w)
		return nil
	case w.Dialog.Kind == dialog.FinishAndCall:
		return finishThen(w, chosenCall(w))
	case busy && w.AssumesArrival():
		return finishAndCall(w)
	case busy:
		// If the form for the visit's record is open, its input must be complete first. Opening the
		// confirmation then stores the form as a draft, which is sent with the finish.
		if w.Dialog.IsFinishing() {
			isComplete := completeRecord(w)
			if !isComplete {
				return nil
			}
		}
		w.OpenDialog(dialog.FinishAndCall, "")
		return nil
	}
	return w.Send(queue.CallNext{Desk: w.Seat.Desk})
}

// Call calls a specific ticket. If the desk is busy, it first asks whether to finish the visit.
func Call(w part.Env, id queue.TicketID) []part.Intent {
	if _, busy := w.CurrentTicket(); busy {
		w.OpenDialog(dialog.FinishAndCall, id)
		return nil
	}
	if w.IsOnBreak() {
		return w.Send(queue.EndBreak{Desk: w.Seat.Desk}, queue.CallTicket{Desk: w.Seat.Desk, Ticket: id})
	}
	return w.Send(queue.CallTicket{Desk: w.Seat.Desk, Ticket: id})
}

// nextCallable returns the ticket that Next would call, if somebody waits and this clerk may call now.
func nextCallable(w part.Env) (queue.Ticket, bool) {
	t, waits := nextDue(w)
	return t, waits && !w.CallsStopped() && !onlyFinishes(w)
}

// StepWouldCall reports whether the desk's main button would call somebody who waits.
func StepWouldCall(w part.Env) bool {
	_, calls := nextCallable(w)
	return calls && NextStep(w) == action.Next
}

// onlyFinishes reports whether the clerk may end the visit but not call, as when PINs became required during it.
func onlyFinishes(w part.Env) bool {
	_, busy := w.CurrentTicket()
	nextFinishes := busy && w.AssumesArrival()
	return nextFinishes && w.Auth.QueueNeedsPIN() && w.CheckRight(callNext(w)) != nil
}

// nextCommand returns the command whose right Next needs.
func nextCommand(w part.Env) office.Command {
	if onlyFinishes(w) {
		return finishServing(w)
	}
	return callNext(w)
}

// finishAndCall ends the visit, and calls the next person if somebody may be called.
func finishAndCall(w part.Env) []part.Intent {
	if _, calls := nextCallable(w); !calls {
		return finishNow(w)
	}
	return finishThen(w, callDue(w))
}

// finishThen finishes the visit with all that was typed about it, and then sends the next commands.
func finishThen(w part.Env, next ...office.Command) []part.Intent {
	if w.CallsStopped() {
		w.ExplainDisabled(phrase.T(part.AlertInFull))
		return nil
	}

	intents := finishNow(w)
	if len(intents) > 0 { // the finish was sent and is now w.Pending, so the call is queued behind it
		w.Pending.Then = append(slices.Clone(w.Pending.Then), next...)
	}
	return intents
}

// chosenCall returns the call that the open dialog was asked to make: of a chosen ticket, or else
// of the next.
func chosenCall(w part.Env) office.Command {
	if w.Dialog.Ticket != "" {
		return queue.CallTicket{Desk: w.Seat.Desk, Ticket: w.Dialog.Ticket}
	}
	return callDue(w)
}

func finishAndCallChosen(w part.Env) []part.Intent { return finishThen(w, chosenCall(w)) }

// mayCallChosen reports whether the open dialog's call is still possible.
func mayCallChosen(w part.Env) bool {
	return w.IsTicketUnchanged() && (w.Dialog.Ticket == "" || w.CanCall(w.Dialog.Ticket))
}

// finishAndCallLine asks whether to finish the visit and call another ticket. Pressing Next again
// finishes the visit. Only the key Absent reports that the person has not come.
func finishAndCallLine(w part.Env) viewmodel.StatusLine {
	t, _ := w.Office.Ticket(w.Dialog.CurrentTicket)
	finish := w.Button(action.Next)
	absent := w.Button(action.Absent)
	finish.Primary = true
	finish.Detail = nil
	finish.Label = phrase.T("desk.do.switch.serving_next")
	absent.Label = phrase.T("desk.do.switch.called_next")
	if other, hasChosen := w.Office.Ticket(w.Dialog.Ticket); hasChosen {
		finish.Label = phrase.T("desk.do.switch.serving_other", "Number", other.Number())
		absent.Label = phrase.T("desk.do.switch.called_other", "Number", other.Number())
	}

	line := viewmodel.StatusLine{Text: phrase.T("desk.ask_switch.serving", "Number", t.Number()), Items: []screen.Item{finish}}
	if t.Phase == queue.Called {
		line.Text = phrase.T("desk.ask_switch.called", "Number", t.Number())
		line.Items = append(line.Items, absent)
	}

	line.Items = append(line.Items, w.Button(action.Cancel))
	return line
}

// LateCallNotice returns an alarm if the current ticket was called by a command that had timed out,
// so that the clerk may not know of the call.
func LateCallNotice(w part.Env) []viewmodel.Notice {
	t, _ := w.CurrentTicket()
	if w.LateCall.Ticket == "" || t.ID != w.LateCall.Ticket || t.Phase != queue.Called {
		return nil
	}
	return []viewmodel.Notice{{
		Severity: viewmodel.Alarm,
		Glyph:    "warning",
		Button:   w.Button(action.Undo),
		Text:     phrase.T("desk.late_call", "Time", w.FormatTime(w.LateCall.SentAt), "Number", w.LateCall.Number),
	}}
}
