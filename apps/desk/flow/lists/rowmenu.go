package lists

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office/queue"
)

// menus lists the menu actions for each ticket phase, most common first.
var menus = map[queue.Phase][]action.Action{
	queue.Waiting:   {action.RowCall, action.RowServe, action.RowTransfer, action.RowNote, action.RowPrint, action.RowCancel, action.RowPriority, action.RowNeeds},
	queue.Called:    {action.RowNote, action.RowNeeds},
	queue.Serving:   {action.RowNote, action.RowNeeds},
	queue.Parked:    {action.RowCall, action.RowServe, action.RowRelease, action.RowNote, action.RowNeeds},
	queue.Missed:    {action.RowCall, action.RowServe, action.RowRequeueLast, action.RowRequeueByArrival, action.RowNote},
	queue.Cancelled: {action.RowRequeueLast, action.RowRequeueByArrival},
	queue.Left:      {action.RowRequeueLast, action.RowRequeueByArrival},
	queue.Finished:  {action.RowCorrect, action.RowNote, action.RowAgain},
}

// MenuActions returns the menu actions that apply to a ticket now.
func MenuActions(w part.Window, id queue.TicketID) []action.Action {
	t, ok := w.Office.Ticket(id)
	if !ok {
		return nil
	}
	var all []action.Action
	for _, a := range menus[t.Phase] {
		switch {
		case a == action.RowCall && !w.CanCall(id):
		case a == action.RowServe && !mayStandIn(w, t):
		case a == action.RowAgain && !(w.Office.MayCallAgain(&t) && w.Serves(t.Service)):
		case a == action.RowCorrect && !visit.CanCorrect(w, id):
		case a == action.RowPriority && t.Class == queue.Booked:
		case a == action.RowPrint && (t.Print.State == queue.Printed || w.PrinterFor(t.Place) == ""):
		default:
			all = append(all, a)
		}
	}
	return all
}

// OpenMenu opens the menu of a listed ticket.
func OpenMenu(w part.Window, id queue.TicketID) {
	switch why, ok := w.MayWork(); {
	case w.InEmergency():
		return
	case !ok:
		w.Explain(why)
		return
	case len(MenuActions(w, id)) == 0:
		w.Explain(phrase.T("desk.reason_gone"))
		return
	}
	w.Ask(question.RowMenu, id)
}

func hasMenu(w part.Window) bool { return len(MenuActions(w, w.Question.Ticket)) > 0 }

// acceptMenu performs the menu's first action.
func acceptMenu(w part.Window) []part.Intent {
	first := MenuActions(w, w.Question.Ticket)[0]
	if why, ok := w.Allows(first); !ok {
		w.Explain(w.FullReason(first, why))
		return nil
	}
	return w.Perform(first)
}

// menuLine returns a ticket's menu.
func menuLine(w part.Window) viewmodel.Line {
	t, _ := w.Office.Ticket(w.Question.Ticket)
	l := viewmodel.Line{
		Text: phrase.T("desk.ask_row", "Number", t.Number(), "Service", w.ServiceName(t.Service).Words),
		Also: describe.Notes(w, t),
	}
	if t.Live() || t.Phase == queue.Missed {
		l.Also = append(describe.NeedInstructions(w, t), l.Also...)
	}
	actions := MenuActions(w, t.ID)
	if t.Phase == queue.Waiting && !w.Serves(t.Service) && !w.CanCall(t.ID) {
		l.Also = append(l.Also, phrase.T("desk.menu_no_call")) // or Serve now is taken for a call
	} else {
		l.Also = append(l.Also, missingRights(w, actions)...)
	}
	for i, a := range actions {
		it := w.Button(a)
		it.Primary = i == 0 && !it.Off
		l.Items = append(l.Items, it)
	}
	l.Items = append(l.Items, w.CancelButton())
	return l
}

// missingRights returns why some of the menu's actions are forbidden.
func missingRights(w part.Window, actions []action.Action) []phrase.Text {
	var all []phrase.Text
	said := make(map[string]bool)
	for _, a := range actions {
		if r := w.CheckActionRight(a); r != nil && !said[refusal.Text(r).Key] {
			said[refusal.Text(r).Key] = true
			all = append(all, refusal.Text(r))
		}
	}
	if len(all) > 1 {
		return []phrase.Text{phrase.T("desk.menu_forbidden")}
	}
	return all
}
