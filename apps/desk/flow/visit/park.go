package visit

import (
	"slices"
	"strconv"
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/public"
	"okienko/office/queue"
)

// parkDurations holds the durations for which a ticket can be parked.
var parkDurations = map[action.Action]time.Duration{
	action.Park5: 5 * time.Minute, action.Park15: 15 * time.Minute, action.Park30: 30 * time.Minute, action.Park60: time.Hour,
}

// parkFor returns the command of an answer to question.Park.
func parkFor(a action.Action) func(part.Window) office.Command {
	return func(w part.Window) office.Command {
		c := queue.ParkTicket{Desk: w.Seat.Desk, Mine: true, Reason: w.Question.ParkReason}
		if d, timed := parkDurations[a]; timed {
			c.Until, c.Mine = w.Now.Add(d), w.Question.ParkForMe
		}
		return c
	}
}

func isParking(w part.Window) bool {
	_, serving := mayParkOrTransfer(w)
	return w.Question.Kind == question.Park && serving
}

func toggleParkForMe(w part.Window) {
	w.Question.ParkForMe, w.Question.ShowsForMe = !w.Question.ParkForMe, true
}

// parkReasons returns the reasons for parking in cycling order, starting with none. Free text is not
// allowed, because reasons stay in the history.
func parkReasons(w part.Window) []string {
	all := []string{""}
	for _, r := range w.Office.Plan.Parking() {
		all = append(all, string(r.ID))
	}
	return all
}

func nextParkReason(w part.Window) {
	all := parkReasons(w)
	w.Question.ParkReason, w.Question.IsSelected = all[(slices.Index(all, w.Question.ParkReason)+1)%len(all)], false
}

// parkReasonChoices returns the reasons as choices, if the office has its own or the clerk has asked for one.
// The bar has none.
func parkReasonChoices(w part.Window) []viewmodel.Choice {
	var all []viewmodel.Choice
	if w.UsesBar() || len(w.Office.Plan.ParkReasons) == 0 && w.Question.ParkReason == "" {
		return nil
	}
	for _, id := range parkReasons(w)[1:] {
		text, _ := describe.ParkReason(w, id)
		all = append(all, viewmodel.Choice{ID: id, Glyph: "pause", Text: text, On: id == w.Question.ParkReason})
	}
	return all
}

// toggleParkReason toggles the selected reason.
func toggleParkReason(w part.Window) {
	all := parkReasonChoices(w)
	if w.Question.Cursor >= len(all) {
		return
	}
	why := all[w.Question.Cursor].ID
	if why == w.Question.ParkReason {
		why = ""
	}
	w.Question.ParkReason, w.Question.IsSelected = why, false
}

// acceptPark ticks the selected reason, or else parks the ticket until its holder is back.
func acceptPark(w part.Window) []part.Intent {
	if w.Question.IsSelected {
		toggleParkReason(w)
		return nil
	}
	if why, ok := w.Allows(action.ParkBack); !ok {
		w.Explain(why)
		return nil
	}
	return w.Perform(action.ParkBack)
}

// parkLine returns the question whether to park a ticket, with what to tell its holder.
func parkLine(w part.Window) viewmodel.Line {
	t, _ := w.Office.Ticket(w.Question.CurrentTicket)
	yes, timed := w.AcceptButton("desk.do.park_back"), w.Button(action.Park15)
	if w.Question.IsSelected {
		yes.Label = phrase.T("desk.do.tick")
	}
	timed.Label = describe.Minutes(int(parkDurations[action.Park15].Minutes()))
	l := viewmodel.Line{Text: phrase.T("desk.ask_park", "Number", t.Number(), "Desk", strconv.Itoa(w.Desk().Number))}
	if public.OwnRoomOn(&w.Office.Plan, w.Office.Planned(), w.Desk()) != "" { // residents never see this desk's number
		l.Text = phrase.T("desk.ask_park_here", "Number", t.Number())
	}
	l.Items = []screen.Item{yes, timed, w.CancelButton()}
	if w.Question.ShowsForMe {
		mine := w.Button(action.ParkForMe)
		mine.Role, mine.On = screen.Toggle, w.Question.ParkForMe
		l.Items = append(l.Items, mine)
	}
	return l
}

// ParkKeys returns the rarer answers to question.Park, which have a key and no button.
func ParkKeys(w part.Window) (all []screen.Item) {
	if w.Question.Kind != question.Park {
		return nil
	}
	for _, a := range []action.Action{action.Park5, action.Park30, action.Park60, action.ParkBack, action.ParkForMe, action.ParkReason} {
		it := w.Button(a)
		if d, timed := parkDurations[a]; timed {
			it.Label = describe.Minutes(int(d.Minutes()))
		}
		all = append(all, it)
	}
	return all
}
