package status

import (
	"strings"

	"okienko/apps/desk/flow/entrance"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/office"
	"okienko/office/queue"
)

func accept(w part.Window, leave part.Handler) []part.Intent {
	switch in := &w.Question.Status; {
	case lacksHour(w):
		in.IsChecked = true
		w.FocusOn(hourID)
	case lacksMeanwhile(w):
		in.IsChecked = true
		w.FocusOn(meanwhileID)
	case in.Leaves():
		return leave(w)
	default:
		return save(w)
	}
	return nil
}

// save sends an answer that keeps the desk. After a refusal the form returns with its input.
func save(w part.Window) []part.Intent {
	asked, all := w.Question, commands(w)
	if len(all) == 0 {
		w.CloseQuestion()
		return nil
	}
	may := part.Window.MaySend
	if takesBreak(asked.Status) {
		may = mayStepAway
	}
	if why, ok := may(w); !ok {
		w.Explain(why)
		return nil
	}
	w.CloseQuestion()
	intents := w.Send(all...)
	w.Pending.Question = asked
	return intents
}

// commands returns what the answer changes.
func commands(w part.Window) (all []office.Command) {
	in, desk := w.Question.Status, w.Seat.Desk
	if _, busy := w.CurrentTicket(); busy && in.Back != question.Serving {
		all = append(all, queue.FinishServing{Desk: desk})
	}
	if in.Leaves() {
		return append(all, entrance.Departure(w)...)
	}
	if !in.SameRoom(in.Was) {
		all = append(all, queue.MoveDesk{Desk: desk, Date: w.PlannedToday().Date, Room: strings.TrimSpace(in.Room), Floor: typedFloor(w)})
	}
	if !in.SameCalls(in.Was) && w.Office.Day.Open {
		all = append(all, queue.SetDeskToday{Desk: desk, ServesAll: in.ServesAll, Helps: in.Helps})
	}
	until := w.BackAt(in.Absence)
	switch {
	case takesBreak(in) && (in.Absence != in.Was.Absence || !w.IsOnBreak()):
		noTickets := in.Meanwhile == question.NoTickets && until != 0
		all = append(all, queue.BeginBreak{Desk: desk, What: in.What, Why: in.Why, Reason: in.Remark, Until: until, NoTickets: noTickets})
	case !takesBreak(in) && w.IsOnBreak():
		all = append(all, queue.EndBreak{Desk: desk})
	}
	return all
}
