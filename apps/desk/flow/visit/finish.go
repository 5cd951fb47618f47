package visit

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/notes"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// On finishing a visit, the clerk can record the services performed. The default is the ticket's
// service, once. Typing searches for services, a number sets the count, and Enter with neither
// finishes the visit.

// outcomes lists the outcomes of a visit in the order that the key cycles through.
var outcomes = []queue.Outcome{queue.NotRecorded, queue.CouldBeDone, queue.NotPossible}

// maxServiceCount is the maximum count of one service in a visit.
const maxServiceCount = 99

// recordedTicket returns the ticket being finished or corrected.
func recordedTicket(w part.Window) queue.Ticket {
	if w.Question.Kind == question.Correct {
		t, _ := w.Office.Ticket(w.Question.Ticket)
		return t
	}
	t, _ := w.CurrentTicket()
	return t
}

// finishNow finishes the visit, including any unsent input about it.
func finishNow(w part.Window) []part.Intent {
	if w.Question.Kind == question.Finish {
		return finishWithRecord(w)
	}
	return w.Send(queue.FinishServing{Desk: w.Seat.Desk, Note: notes.Unsent(w)})
}

// finishAs asks what was done. A second press finishes the visit.
func finishAs(w part.Window) []part.Intent {
	if w.Question.Kind == question.Finish {
		return finishWithRecord(w)
	}
	w.Ask(question.Finish, "")
	return nil
}

// CanCorrect reports whether this clerk can correct the record of a visit.
func CanCorrect(w part.Window, id queue.TicketID) bool {
	t, _ := w.Office.Ticket(id)
	return t.Phase == queue.Finished && w.Seat.HasServed(&t)
}

// AskCorrection reopens the record of a visit for editing.
func AskCorrection(w part.Window, id queue.TicketID) {
	t, _ := w.Office.Ticket(id)
	w.Ask(question.Correct, id)
	if w.Question.HasInput() {
		return
	}
	w.Question.Record = question.VisitRecord{Done: t.Done, IsEntered: len(t.Done) > 0, Outcome: t.Outcome}
}

// servicesDone returns the services that the clerk entered, or else the default, which is empty if the
// outcome is NotPossible.
func servicesDone(w part.Window) []queue.Done {
	switch t := recordedTicket(w); {
	case w.Question.Record.IsEntered:
		return w.Question.Record.Done
	case w.Question.Record.Outcome == queue.NotPossible:
		return nil
	default:
		return []queue.Done{{Service: t.Service, Count: t.PeopleFor(t.Service)}}
	}
}

func countOf(list []queue.Done, id plan.ServiceID) int {
	for _, d := range list {
		if d.Service == id {
			return d.Count
		}
	}
	return 0
}

// nextOutcome cycles to the next outcome.
func nextOutcome(w part.Window) {
	i := slices.Index(outcomes, w.Question.Record.Outcome)
	w.Question.Record.Outcome = outcomes[(i+1)%len(outcomes)]
}

// splitCount splits typed into words and a number.
func splitCount(typed string) (words string, n int, given bool) {
	var rest []string
	for _, word := range strings.Fields(typed) {
		if i, err := strconv.Atoi(word); err == nil && unicode.IsDigit([]rune(word)[0]) {
			n, given = min(i, maxServiceCount), true
			continue
		}
		rest = append(rest, word)
	}
	return strings.Join(rest, " "), n, given
}

// offeredServices returns the services to choose from: those already recorded, then this desk's, then,
// during a search, all other matches.
func offeredServices(w part.Window) []plan.ServiceID {
	words, _, _ := splitCount(w.Question.Text)
	var all []plan.ServiceID
	add := func(id plan.ServiceID) {
		if !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	for _, d := range servicesDone(w) {
		add(d.Service)
	}
	add(recordedTicket(w).Service)
	for _, id := range w.Desk().Services {
		add(id)
	}
	for _, s := range w.Office.Plan.Services {
		if words != "" {
			add(s.ID)
		}
	}
	return part.Matching(w, words, all, func(id plan.ServiceID) (plan.ServiceID, string) { return id, w.ServiceName(id).Words })
}

// recordChoices returns the services with their counts. The selected one previews the typed count.
func recordChoices(w part.Window) []viewmodel.Choice {
	done := servicesDone(w)
	_, n, given := splitCount(w.Question.Text)
	var all []viewmodel.Choice
	for i, id := range offeredServices(w) {
		s, _ := w.Office.Plan.Service(id)
		department, _ := w.Office.Plan.Department(s.Department)
		c := viewmodel.Choice{ID: string(id), Letter: s.Series, Text: w.ServiceName(id), Detail: phrase.Words(department.Name.In(w.Lang))}
		count := countOf(done, id)
		if c.On = count > 0; given && i == w.Question.Cursor {
			count = n
		}
		if count > 0 {
			c.End = phrase.Plural("desk.times", count)
		}
		all = append(all, c)
	}
	return all
}

// countSelected sets the selected service's count to the typed number, or else increments it.
func countSelected(w part.Window) {
	all := offeredServices(w)
	if w.Question.Cursor >= len(all) {
		return
	}
	id, done := all[w.Question.Cursor], slices.Clone(servicesDone(w))
	_, n, given := splitCount(w.Question.Text)
	if !given {
		n = min(countOf(done, id)+1, maxServiceCount)
	}
	i := slices.IndexFunc(done, func(d queue.Done) bool { return d.Service == id })
	switch {
	case i < 0 && n > 0:
		done = append(done, queue.Done{Service: id, Count: n})
	case i >= 0 && n > 0:
		done[i].Count = n
	case i >= 0:
		done = slices.Delete(done, i, i+1)
	}
	w.Question.Record.Done, w.Question.Record.IsEntered = done, true
	w.Question.ResetField("")
}

// acceptRecord counts the selected service, or submits the answer if none is selected.
func acceptRecord(w part.Window) []part.Intent {
	switch {
	case w.Question.Page == question.NotePage:
		notes.KeepAttached(w)
		return nil
	case w.Question.IsSelected:
		countSelected(w)
		return nil
	case w.Question.Kind == question.Finish:
		return finishWithRecord(w)
	}
	return w.Send(queue.CorrectFinish{
		Desk: w.Seat.Desk, Ticket: w.Question.Ticket, Done: servicesDone(w), Outcome: w.Question.Record.Outcome,
	})
}

// finishWithRecord finishes the visit with everything entered, including text still in the field.
func finishWithRecord(w part.Window) []part.Intent {
	switch {
	case w.Question.SelectionLost:
		w.WarnListChanged()
		return nil
	case w.Question.Page == question.NotePage:
		notes.KeepAttached(w)
	case w.Question.IsSelected:
		countSelected(w)
	}
	return w.Send(queue.FinishServing{
		Desk: w.Seat.Desk, Done: servicesDone(w), Outcome: w.Question.Record.Outcome, Note: queue.Sealed(w.Question.Note),
	})
}

// recordLine returns the question about what was done.
func recordLine(w part.Window) viewmodel.Line {
	t := recordedTicket(w)
	if w.Question.Page == question.NotePage {
		return notes.AttachedLine(w, "desk.ask_note", t)
	}
	outcome, yes := w.Button(action.Outcome), w.Button(action.Accept)
	outcome.Label = phrase.T("desk.outcome." + outcomeKey(w.Question.Record.Outcome))
	yes.Primary = true
	l := viewmodel.Line{Field: w.Field("desk.ask_done", t.Number()), Items: []screen.Item{outcome}}
	switch {
	case w.Question.IsSelected:
		yes.Label = phrase.T("desk.do.count")
	case w.Question.Kind == question.Correct:
		yes.Label = phrase.T("desk.do.keep")
	default:
		yes.Label = phrase.T("desk.do.finish")
	}
	if w.Question.Kind == question.Finish {
		note := w.Button(action.AttachNote)
		note.On = w.Question.Note != ""
		l.Items = append(l.Items, note)
	}
	l.Items = append(l.Items, yes, w.CancelButton())
	return l
}

func outcomeKey(o queue.Outcome) string {
	if o == queue.NotRecorded {
		return "not_recorded"
	}
	return string(o)
}
