package card

import (
	"cmp"
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// A card offers actions on its ticket, such as calling, printing or cancelling it. While the card
// has unsaved edits, the actions that would lose them are disabled.

// actionsByPhase lists the actions on a ticket, the most common first.
var actionsByPhase = map[queue.Phase][]action.Action{
	queue.Waiting: {
		action.RowCall, action.RowServe, action.RowTransfer, action.RowNote,
		action.RowPrint, action.RowCancel, action.RowPriority, action.RowNeeds,
	},
	queue.Called:    {action.RowNote, action.RowNeeds, action.RowPrint},
	queue.Serving:   {action.RowNote, action.RowNeeds, action.RowPrint},
	queue.Parked:    {action.RowCall, action.RowServe, action.RowRelease, action.RowNote, action.RowNeeds, action.RowPrint},
	queue.Missed:    {action.RowCall, action.RowServe, action.RowRequeueLast, action.RowRequeueByArrival, action.RowNote, action.RowPrint},
	queue.Cancelled: {action.RowRequeueLast, action.RowRequeueByArrival},
	queue.Left:      {action.RowRequeueLast, action.RowRequeueByArrival},
	queue.Finished:  {action.RowCorrect, action.RowNote, action.RowCallAgain},
}

// fieldKeys are the actions that a field of the card does too, and that therefore need no button.
var fieldKeys = []action.Action{action.RowNote, action.RowNeeds, action.RowPriority, action.RowRequeueLast, action.RowRequeueByArrival}

// actionsOn returns the actions that apply to a ticket now.
func actionsOn(w part.Env, t queue.Ticket) (all []action.Action) {
	for _, a := range actionsByPhase[t.Phase] {
		if applies(w, a, t) {
			all = append(all, a)
		}
	}
	return all
}

// applies reports whether an action that actionsByPhase lists for the ticket makes sense at this
// desk.
func applies(w part.Env, a action.Action, t queue.Ticket) bool {
	switch a {
	case action.RowCall:
		return w.CanCall(t.ID)
	case action.RowServe:
		return mayServeWithoutCall(w, t)
	case action.RowCallAgain:
		return w.Office.MayCallAgain(&t) && w.Serves(t.Service)
	case action.RowCorrect:
		return visit.CanCorrect(w, t.ID)
	case action.RowPriority:
		return t.Class != queue.Booked
	case action.RowNeeds:
		return describe.SeesNeeds(w, t)
	case action.RowPrint:
		hasPrinter := w.PrinterFor(t.Place) != ""
		return hasPrinter && (lacksPaper(t) || correctable(w, t).Copy)
	}
	return true
}

// mayServeWithoutCall reports whether a ticket that this desk cannot call can be served without a call.
func mayServeWithoutCall(w part.Env, t queue.Ticket) bool {
	_, ok := visit.MayServeNow(w)
	return ok && w.IsFree(t) && !w.Serves(t.Service)
}

// lacksPaper reports whether a waiting ticket has not been printed yet.
func lacksPaper(t queue.Ticket) bool {
	return t.Phase == queue.Waiting && t.Print.State != queue.Printed
}

// defaultAction returns what Enter does on an untouched card, or "" if it does nothing. Another
// department's ticket is usually opened only to answer a resident, so it has no default.
func defaultAction(w part.Env, t queue.Ticket) action.Action {
	service, _ := w.Office.Plan.Service(t.Service)
	isOurs := service.Department == w.Desk().Department || w.Serves(t.Service) || visit.CanCorrect(w, t.ID)
	if all := actionsOn(w, t); isOurs && len(all) > 0 {
		return all[0]
	}
	return ""
}

// actionRule returns the rule of an action on the ticket whose card is open, or the zero Rule for
// any other action.
func actionRule(a action.Action) part.Rule {
	r := part.Rule{Command: func(w part.Env) office.Command { return commandOf(w, a) }}
	switch a {
	case action.RowCall, action.RowCallAgain:
		r.Do = func(w part.Env) []part.Intent { return visit.Call(w, w.Dialog.Ticket) }
	case action.RowServe:
		r.Do = func(w part.Env) []part.Intent { return visit.ServeTicket(w, shownTicket(w)) }
	case action.RowTransfer:
		r.Do = part.EditHandler(func(w part.Env) { w.OpenDialog(dialog.Transfer, w.Dialog.Ticket) })
	case action.RowNote:
		r.Command = sampleNote
		r.Do = part.EditHandler(editNote)
	case action.RowNeeds:
		r.Command = sampleNeeds
		r.Do = part.EditHandler(listNeeds)
	case action.RowCorrect:
		r.Do = part.EditHandler(func(w part.Env) { visit.OpenCorrectionDialog(w, w.Dialog.Ticket) })
	case action.RowPrint:
		r.Adjust = adjustPrintButton
	case action.RowCancel, action.RowRelease, action.RowRequeueLast, action.RowRequeueByArrival, action.RowPriority:
	// These only send their command.
	default:
		return part.Rule{}
	}

	r.When = part.WhileWorking(func(w part.Env) (phrase.Text, bool) {
		if w.Dialog.Kind != dialog.Card || !slices.Contains(actionsOn(w, shownTicket(w)), a) {
			return phrase.Text{}, false
		}
		keepsEdits := a == action.RowNote || a == action.RowNeeds
		// The reason counts only if the action is refused.
		return phrase.T("ticketcard.save_first"), keepsEdits || !w.Dialog.HasInput()
	})
	return r
}

// commandOf returns the command of an action on the open card's ticket.
func commandOf(w part.Env, a action.Action) office.Command {
	desk := w.Seat.Desk
	t := shownTicket(w)

	switch a {
	case action.RowServe:
		return queue.ServeNow{Desk: desk, Ticket: t.ID}
	case action.RowTransfer:
		return queue.TransferTicket{Desk: desk, Ticket: t.ID}
	case action.RowCorrect:
		return queue.CorrectFinish{Desk: desk, Ticket: t.ID}
	case action.RowPrint:
		if lacksPaper(t) {
			return queue.PrintAgain{Ticket: t.ID, Place: w.PrinterFor(t.Place)}
		}
		// A copy is printed at this site, where the ticket's holder is.
		return queue.PrintCopy{Desk: desk, Ticket: t.ID, Place: cmp.Or(w.PrinterFor(""), t.Place)}
	case action.RowCancel:
		return visit.WithdrawCommand(w, t.ID)
	case action.RowRelease:
		return queue.ReleaseParked{Desk: desk, Ticket: t.ID}
	case action.RowRequeueLast:
		return queue.WaitAgain{Desk: desk, Ticket: t.ID, Where: queue.AtEnd}
	case action.RowRequeueByArrival:
		return queue.WaitAgain{Desk: desk, Ticket: t.ID, Where: queue.ByArrival}
	case action.RowPriority:
		return changeClass(w, t, t.Class != queue.Preferential)
	}
	return queue.CallTicket{Desk: desk, Ticket: t.ID}
}

func adjustPrintButton(w part.Env, it *screen.Item) {
	if !lacksPaper(shownTicket(w)) {
		it.Label = phrase.T("ticketcard.print_copy")
	}
}

// addButtons adds the card's buttons. While the clerk edits, these are only Save and Discard, so
// that no action can drop the edits. Otherwise they are the actions on the ticket.
func addButtons(w part.Env, f *part.Form, t queue.Ticket) {
	all := actionsOn(w, t)
	if slices.Contains(all, action.RowPrint) {
		f.Keys(action.Print)
	}
	if slices.ContainsFunc(all, func(a action.Action) bool { return w.CheckActionRight(a) != nil }) {
		f.Add(page.Block{Kind: page.SecondaryText, ID: "forbidden", Text: forbiddenText(w, t)})
	}

	if w.Dialog.HasInput() || inputOf(w).IsForNote {
		f.Keys(all...)
		f.Buttons(w.BackButton("ticketcard.discard"), w.AcceptButton("desk.do.keep"))
		return
	}

	addBookButton(w, f, t)
	if current, _ := w.CurrentTicket(); current.ID == t.ID {
		f.Buttons(visit.GoneButton(w)...)
	}

	onEnter := defaultAction(w, t)
	var last []screen.Item // the default action's button comes last
	for _, a := range all {
		item := w.Button(a)
		item.Glyph = ""
		switch {
		case a == onEnter && a != action.RowNote:
			// The button is highlighted only while Enter would press it.
			item.Primary = !item.Off && a == inputOf(w).OnEnter && w.Dialog.Focus == ""
			last = append(last, item)
		case slices.Contains(fieldKeys, a), w.CheckActionRight(a) != nil: // no button; a forbidden action's key says why
			f.Keys(a)
		case a == action.RowServe, a == action.RowTransfer:
			f.Page.Menu = append(f.Page.Menu, item)
		default:
			f.Buttons(item)
		}
	}
	f.Buttons(last...)
}

// accept handles Enter, which saves the edits. Without edits it performs the default action, but
// not if a field has the focus, nor if that action has changed since the clerk opened the card.
func accept(w part.Env) []part.Intent {
	entered := inputOf(w)
	switch a := entered.OnEnter; {
	case entered.ListsNeeds && w.Dialog.IsSelected:
		tickSelected(w)
	case w.Dialog.HasInput():
		return save(w)
	case w.Dialog.Focus != "", entered.IsForNote:
		w.CloseDialog()
	case a == "": // Enter has no action on this card
	case a != defaultAction(w, shownTicket(w)): // the default action has changed
		w.EditInput(func(in *input) { in.OnEnter = "" })
		w.Status = part.WarningStatus("desk.line_changed_menu")
	default:
		why, ok := w.Allows(a)
		if ok {
			return w.Perform(a)
		}
		w.ExplainDisabled(w.FullReason(a, why))
	}
	return nil
}
