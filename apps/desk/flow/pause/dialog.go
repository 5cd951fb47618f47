package pause

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The IDs of the form's controls. The reason is the dialog's own field.
const (
	endID  = "pause_end"
	hourID = "pause_hour"
	sendID = "pause_now"
)

// openForm opens the form. It ticks the services that no other open desk serves, or all services if
// there are none.
func openForm(w part.Env) {
	w.OpenDialog(dialog.Pause, "")
	w.FocusOn(viewmodel.DialogFieldID)
	if w.Dialog.HasInput() { // OpenDialog has restored a draft
		return
	}

	// StoppableAt lists the services that only this desk serves. Rests reports a service that the
	// office has taken out of use.
	alone := slices.DeleteFunc(w.Office.StoppableAt(w.Seat.Desk, w.Now), w.Office.Planned().Rests)
	if len(alone) == 0 {
		alone = pausable(w)
	}
	w.Dialog.Input = input{Services: alone, End: listedEnds(w)[0]}
}

// pausable returns the services that this desk may pause. It leaves out the services that the
// settings have taken out of use, which issue no tickets anyway.
func pausable(w part.Env) []plan.ServiceID {
	return slices.DeleteFunc(w.Office.PausableAt(w.Seat.Desk, w.Now), w.Office.Planned().Rests)
}

// ticked returns the chosen services that can still be paused.
func ticked(w part.Env) []plan.ServiceID {
	return slices.DeleteFunc(pausable(w), func(id plan.ServiceID) bool {
		return !slices.Contains(inputOf(w).Services, id)
	})
}

// timeStep is the distance between the listed times.
const timeStep = 30 * time.Minute

// listedEnds returns the end times that the form lists. The last is zero, which means the rest of
// the day.
func listedEnds(w part.Env) (ends []queue.Moment) {
	// The first time is the full or half hour nearest to half an hour from now: 10:30 at 10:10, and
	// 11:00 at 10:20.
	first := queue.At(w.Now.Time().Add(timeStep).Round(timeStep))
	for end := first; end < w.Office.Day.Closes; end = end.Add(timeStep) {
		ends = append(ends, end)
	}
	return append(ends, 0)
}

func supportsNoEnd(w part.Env) bool {
	return w.Supports(queue.StopService{Pause: true, NoEnd: true})
}

// hasNoEnd reports whether the clerk does not know how long: she has chosen that, or typed a question mark for the time.
func hasNoEnd(w part.Env) bool {
	typed := strings.TrimSpace(inputOf(w).Hour)
	isChosen := typed == "" && inputOf(w).NoEnd
	return (isChosen || typed == "?") && supportsNoEnd(w)
}

// chosenEnd returns the typed time, or else the one from the list, and reports whether it is still to come.
// The time is zero for the rest of the day, and also if the end is unknown.
func chosenEnd(w part.Env) (queue.Moment, bool) {
	if hasNoEnd(w) {
		return 0, true
	}

	in := inputOf(w)
	if strings.TrimSpace(in.Hour) == "" {
		return in.End, in.End == 0 || in.End > w.Now
	}

	end, ok := w.ParseLaterToday(in.Hour)
	if end >= w.Office.Day.Closes {
		end = 0
	}
	return end, ok
}

// endOptions returns the options of the drop-down for the end of the pause.
func endOptions(w part.Env) []builder.Option {
	if !supportsNoEnd(w) {
		return timeOptions(w)
	}
	unknown := builder.Option{
		ID:     "unknown",
		Label:  phrase.T("pause.no_end"),
		On:     hasNoEnd(w),
		Choose: func() { chooseNoEnd(w) },
	}
	return append([]builder.Option{unknown}, timeOptions(w)...)
}

// timeOptions returns the ends that the arrows step through.
func timeOptions(w part.Env) []builder.Option {
	ends := listedEnds(w)
	chosen, ok := chosenEnd(w)
	if ok && !slices.Contains(ends, chosen) { // a typed time, such as 11:10, joins the list
		at, _ := slices.BinarySearch(ends[:len(ends)-1], chosen) // the final zero is out of order
		ends = slices.Insert(ends, at, chosen)
	}

	return builder.Map(ends, func(end queue.Moment) builder.Option {
		o := builder.Option{ID: "today", Label: phrase.T("pause.rest_of_day"), Detail: phrase.T("pause.longer")}
		if end != 0 {
			o = builder.Option{ID: w.FormatTime(end), Label: phrase.T("pause.until", "Time", w.FormatTime(end))}
		}
		o.On = ok && end == chosen && !hasNoEnd(w)
		o.Choose = func() { chooseEnd(w, end) }
		return o
	})
}

// choices returns the services that can be paused, each with what will happen to it.
func choices(w part.Env) (all []viewmodel.Choice) {
	servedOnlyHere := w.Office.StoppableAt(w.Seat.Desk, w.Now)
	for _, id := range pausable(w) {
		service, _ := w.Office.Plan.Service(id)
		c := viewmodel.Choice{ID: string(id), Letter: service.Series, Text: w.ServiceName(id), Detail: phrase.T("pause.unchanged")}
		c.On = slices.Contains(inputOf(w).Services, id)
		if c.On {
			c.Detail = phrase.T("pause.will_pause")
		}
		if !slices.Contains(servedOnlyHere, id) {
			c.Detail = w.JoinTexts(c.Detail, phrase.T("pause.shared"))
		}
		all = append(all, c)
	}
	return all
}

// form asks for the reason, the end and the services of a pause.
func form(w part.Env, f *part.Form) {
	f.Page.Title = phrase.T("pause.which")
	if len(w.Office.Plan.Appointments) > 0 {
		f.Page.Subtitle = phrase.T("pause.appointments_stand")
	}
	if hasNoEnd(w) {
		f.Page.Subtitle = phrase.T("pause.only_by_hand")
	}

	f.Add(page.Block{
		Kind:             page.Field,
		ID:               viewmodel.DialogFieldID,
		Text:             phrase.T("pause.label_reason"),
		Value:            w.Dialog.Text,
		Empty:            phrase.T("pause.reason_is_public"),
		KeepsTextOnFocus: true,
	})
	f.Select(endID, "pause.label_until", endOptions(w))
	hour := f.Field(hourID, phrase.T("pause.label_hour"), inputOf(w).Hour, func(text string) {
		w.EditInput(func(in *input) { in.Hour = w.TruncateWithWarning(text, dialog.MaxNameBytes) })
	})
	if supportsNoEnd(w) {
		hour.Empty = phrase.T("pause.type_no_end")
	}

	f.Choices()
	f.Keys(action.Accept)
	f.Buttons(f.Bind(page.Primary(sendID, phrase.T("desk.do.pause_tickets"), ""), func() { f.Intents = send(w) }))
}

func hasTimeFocus(w part.Env) bool { return w.Dialog.Focus == hourID || w.Dialog.Focus == endID }

// move handles the arrow keys. They step through the end times if a control for the time has the
// keyboard, and otherwise through the services.
func move(w part.Env, by int) {
	if !hasTimeFocus(w) {
		w.MoveSelection(by)
		return
	}
	all := timeOptions(w)
	at := slices.IndexFunc(all, func(o builder.Option) bool { return o.On })
	all[max(0, min(at+by, len(all)-1))].Choose()
}

// accept ticks the selected service, goes on from the reason to the time, or pauses.
func accept(w part.Env) []part.Intent {
	switch {
	case w.Dialog.IsSelected:
		toggleSelected(w)
	case hasTimeFocus(w) || len(ticked(w)) == 0: // with nothing ticked, send only warns
		return send(w)
	default:
		w.Status = part.Status{}
		w.FocusOn(hourID)
	}
	return nil
}

func toggleSelected(w part.Env) {
	var services []plan.ServiceID
	for i, c := range choices(w) {
		isTicked := c.On
		if i == w.Dialog.Cursor {
			isTicked = !isTicked
		}
		if isTicked {
			services = append(services, plan.ServiceID(c.ID))
		}
	}
	w.EditInput(func(in *input) { in.Services = services })
	w.Dialog.IsSelected = false
	w.Status = part.Status{}
}

// send pauses the ticked services, or shows why it cannot.
func send(w part.Env) []part.Intent {
	end, isLater := chosenEnd(w)
	switch why, ok := part.WhileWorking(mayPause)(w); {
	case !ok:
		w.ExplainDisabled(why)
		return nil
	case len(ticked(w)) == 0:
		w.Status = part.WarningStatus("pause.tick_one")
		return nil
	case !isLater:
		w.Status = part.WarningStatus("pause.no_such_time")
		w.FocusOn(hourID)
		return nil
	}

	stop := queue.StopService{Desk: w.Seat.Desk, Pause: true, Until: end, NoEnd: hasNoEnd(w)}
	*stop.Reason.At(w.OfficeLang()) = strings.TrimSpace(w.Dialog.Text)
	var commands []office.Command
	for _, id := range ticked(w) {
		stop.Service = id
		commands = append(commands, stop)
	}
	return w.Send(commands...)
}
