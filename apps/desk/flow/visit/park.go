package visit

import (
	"slices"
	"strconv"
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/public"
	"okienko/office/queue"
)

// Parking interrupts a visit, for example while the resident pays a fee, and frees the desk. The
// ticket is parked for a set time or until its holder is back.

// parkDurations holds the durations for which a ticket can be parked.
// ParkBack, "until the holder is back", has no entry and so reads as zero.
var parkDurations = map[action.Action]time.Duration{
	action.Park5:  5 * time.Minute,
	action.Park15: 15 * time.Minute,
	action.Park30: 30 * time.Minute,
	action.Park60: time.Hour,
}

// parkActions lists the actions that park a ticket, in the order of the form.
var parkActions = []action.Action{action.ParkBack, action.Park5, action.Park15, action.Park30, action.Park60}

// parkFor returns the Command of one of parkActions.
func parkFor(a action.Action) func(part.Env) office.Command {
	return func(w part.Env) office.Command {
		c := queue.ParkTicket{Desk: w.Seat.Desk, Mine: true, Reason: parkOf(w).Reason}
		if d, timed := parkDurations[a]; timed {
			c.Until = w.Now.Add(d)
			c.Mine = parkOf(w).ForMe
		}
		return c
	}
}

// isParking reports whether the form for parking is open, and the visit can still be parked.
func isParking(w part.Env) bool {
	_, serving := mayParkOrTransfer(w)
	return w.Dialog.Kind == dialog.Park && serving
}

func toggleParkForMe(w part.Env) {
	w.EditInput(func(in *parkInput) { in.ForMe = !in.ForMe })
}

// parkReasons returns the reasons for parking in cycling order, starting with none. Free text is not
// allowed, because reasons stay in the history.
func parkReasons(w part.Env) []string {
	all := []string{""}
	for _, r := range w.Office.Plan.Parking() {
		all = append(all, string(r.ID))
	}
	return all
}

func nextParkReason(w part.Env) {
	all := parkReasons(w)
	at := slices.Index(all, parkOf(w).Reason)
	setParkReason(w, all[(at+1)%len(all)])
}

// setParkReason sets the reason and clears the selection, so that the next Enter parks.
func setParkReason(w part.Env, reason string) {
	w.EditInput(func(in *parkInput) { in.Reason = reason })
	w.Dialog.IsSelected = false
}

func parkReasonChoices(w part.Env) (all []viewmodel.Choice) {
	for _, id := range parkReasons(w)[1:] { // the first is none
		text, _ := describe.ParkReason(w, id)
		all = append(all, viewmodel.Choice{ID: id, Glyph: "pause", Text: text, On: id == parkOf(w).Reason})
	}
	return all
}

// toggleParkReason toggles the selected reason.
func toggleParkReason(w part.Env) {
	all := parkReasonChoices(w)
	if w.Dialog.Cursor >= len(all) {
		return
	}

	why := all[w.Dialog.Cursor].ID
	if why == parkOf(w).Reason {
		why = ""
	}
	setParkReason(w, why)
}

// acceptPark ticks the selected reason, or else parks the ticket for the chosen time.
func acceptPark(w part.Env) []part.Intent {
	if w.Dialog.IsSelected {
		toggleParkReason(w)
		return nil
	}

	chosen := slices.IndexFunc(parkActions, func(a action.Action) bool { return parkDurations[a] == parkOf(w).Duration })
	a := parkActions[chosen]
	if why, ok := w.Allows(a); !ok {
		w.ExplainDisabled(why)
		return nil
	}
	return w.Perform(a)
}

// parkForm asks for how long and why a ticket is parked, and says what to tell its holder.
func parkForm(w part.Env, f *part.Form) {
	t, _ := w.Office.Ticket(w.Dialog.CurrentTicket)
	f.Page.Title = phrase.T("deskforms.park", "Number", t.Number())
	f.Body(parkInstruction(w))

	durations := builder.Map(parkActions, func(a action.Action) time.Duration { return parkDurations[a] })
	setDuration := w.InputSetter(func(in *parkInput, d time.Duration) { in.Duration = d })
	duration := f.Choice("duration", "desk.do.lasting", builder.OneOf(parkOf(w).Duration, setDuration, parkDurationText, durations...))
	duration.HidesLabel = true

	setForMe := w.InputSetter(func(in *parkInput, on bool) { in.ForMe = on })
	f.Checkbox("for_me", "deskforms.park_for_me", parkOf(w).ForMe, setForMe)

	f.SmallPrint(phrase.T("deskforms.park_reason"))
	f.Choices()
	f.Page.Keys = parkKeys(w)

	if w.Dialog.IsSelected {
		f.Buttons(w.AcceptButton("desk.do.tick"))
	} else {
		f.Buttons(w.AcceptButton("desk.do.park"))
	}
}

// parkInstruction returns what the clerk should tell the resident about coming back.
func parkInstruction(w part.Env) phrase.Text {
	switch {
	case parkOf(w).Duration != 0:
		return phrase.T("deskforms.park_say_wait", "Time", w.FormatTime(w.Now.Add(parkOf(w).Duration)))
	case public.OwnRoomOn(&w.Office.Plan, w.Office.Planned(), w.Desk()) != "": // residents never see this desk's number
		return phrase.T("deskforms.park_say_room")
	}
	return phrase.T("deskforms.park_say_desk", "Desk", strconv.Itoa(w.Desk().Number))
}

func parkDurationText(d time.Duration) phrase.Text {
	if d == 0 {
		return phrase.T("desk.do.park_back")
	}
	return describe.Minutes(int(d.Minutes()))
}

// parkKeys returns the digit keys of dialog.Park. A duration's key parks at once, without Enter.
func parkKeys(w part.Env) (all []screen.Item) {
	untilBack, timed := parkActions[:1], parkActions[1:]
	for _, a := range slices.Concat(timed, untilBack) {
		it := w.Button(a)
		it.Label = parkDurationText(parkDurations[a])
		all = append(all, it)
	}
	return append(all, w.Button(action.ParkForMe), w.Button(action.ParkReason))
}
