package pause

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The question has two pages: the services with the reason, and then the time.

func ask(w part.Window) {
	if w.Ask(question.Pause, ""); !w.Question.HasInput() {
		w.Question.Pause.Services = pausable(w)
	}
}

// pausable leaves out the resting services, which issue no tickets anyway.
func pausable(w part.Window) []plan.ServiceID {
	return slices.DeleteFunc(w.Office.StoppableAt(w.Seat.Desk, w.Now), w.Office.Planned().Rests)
}

// ticked returns the chosen services that can still be paused.
func ticked(w part.Window) []plan.ServiceID {
	return slices.DeleteFunc(pausable(w), func(id plan.ServiceID) bool {
		return !slices.Contains(w.Question.Pause.Services, id)
	})
}

// timeStep is the distance between the listed times.
const timeStep = 30 * time.Minute

// offeredEnds returns the typed time, or else a list that ends with zero, for the rest of the day.
func offeredEnds(w part.Window) (ends []queue.Moment) {
	now := w.Now.Time().In(w.Zone)
	if strings.TrimSpace(w.Question.Text) != "" {
		typed, ok := calendartext.ReadTime(w.Question.Text)
		switch end := queue.At(time.Date(now.Year(), now.Month(), now.Day(), 0, int(typed), 0, 0, w.Zone)); {
		case !ok || end <= w.Now:
			return nil
		case end < w.Office.Day.Closes:
			return []queue.Moment{end}
		}
		return []queue.Moment{0}
	}
	for end := queue.At(now.Add(timeStep).Round(timeStep)); end < w.Office.Day.Closes; end = end.Add(timeStep) {
		ends = append(ends, end)
	}
	return append(ends, 0)
}

func choices(w part.Window) (all []viewmodel.Choice) {
	if w.Question.Page == question.UntilPage {
		return endChoices(w)
	}
	for _, id := range pausable(w) {
		service, _ := w.Office.Plan.Service(id)
		c := viewmodel.Choice{ID: string(id), Letter: service.Series, Text: w.ServiceName(id), Detail: phrase.T("pause.unchanged")}
		if c.On = slices.Contains(w.Question.Pause.Services, id); c.On {
			c.Detail = phrase.T("pause.will_pause")
		}
		all = append(all, c)
	}
	return all
}

func endChoices(w part.Window) (all []viewmodel.Choice) {
	for _, end := range offeredEnds(w) {
		c := viewmodel.Choice{ID: "today", Glyph: "clock", Text: phrase.T("pause.rest_of_day"), Detail: phrase.T("pause.longer")}
		if end != 0 {
			c.ID, c.Text, c.Detail = w.Clock(end), phrase.T("pause.until", "Time", w.Clock(end)), phrase.Text{}
		}
		all = append(all, c)
	}
	return all
}

func line(w part.Window) viewmodel.Line {
	field, yes := "pause.ask_reason", "agenda.onward"
	if w.Question.Page == question.UntilPage {
		field, yes = "pause.ask_until", "desk.do.pause_tickets"
	} else if w.Question.IsSelected {
		yes = "desk.do.tick"
	}
	return viewmodel.Line{Field: w.Field(field, ""), Items: []screen.Item{w.AcceptButton(yes), w.CancelButton()}}
}

func accept(w part.Window) []part.Intent {
	q := &w.Question
	switch why, ok := part.WhileWorking(mayPause)(w); {
	case !ok:
		w.Explain(why)
	case q.Page == question.MainPage && q.IsSelected:
		toggleSelected(w)
	case len(ticked(w)) == 0:
		w.Status = part.Warn("pause.tick_one")
	case q.Page == question.MainPage:
		q.Page, q.Pause.Reason, q.Text = question.UntilPage, strings.TrimSpace(q.Text), ""
		q.Select(0)
		w.Status = part.Status{}
	default:
		return send(w)
	}
	return nil
}

func toggleSelected(w part.Window) {
	var services []plan.ServiceID
	for i, c := range choices(w) {
		if c.On != (i == w.Question.Cursor) {
			services = append(services, plan.ServiceID(c.ID))
		}
	}
	w.Question.Pause.Services, w.Question.IsSelected = services, false
	w.Status = part.Status{}
}

func send(w part.Window) []part.Intent {
	ends := offeredEnds(w)
	if w.Question.Cursor >= len(ends) {
		return nil
	}
	stop := queue.StopService{Desk: w.Seat.Desk, Pause: true, Until: ends[w.Question.Cursor]}
	*stop.Reason.At(w.OfficeLang()) = w.Question.Pause.Reason
	var commands []office.Command
	for _, stop.Service = range ticked(w) {
		commands = append(commands, stop)
	}
	return w.Send(commands...)
}
