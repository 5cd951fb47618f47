package visit

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/notes"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
	"okienko/office/queue"
)

// On finishing a visit, the clerk can record which services were performed, how often, and with
// what outcome. The default is the ticket's service, once. In the form's field, words search for
// services and a number sets the count: "passport 2" and Enter record two passports. Enter with
// an empty field finishes the visit. The same form corrects the record of a finished visit.

// outcomes lists the outcomes of a visit in the order that the key cycles through.
var outcomes = []queue.Outcome{queue.NotRecorded, queue.CouldBeDone, queue.NotPossible}

// maxServiceCount is the maximum count of one service in a visit.
const maxServiceCount = 99

// canRecord reports whether the visit that the form is about can still be recorded or corrected.
func canRecord(w part.Env) bool {
	if w.Dialog.IsFinishing() {
		return w.IsTicketUnchanged()
	}
	return CanCorrect(w, w.Dialog.Ticket)
}

// recordedTicket returns the ticket being finished or corrected.
func recordedTicket(w part.Env) queue.Ticket {
	if !w.Dialog.IsFinishing() {
		t, _ := w.Office.Ticket(w.Dialog.Ticket)
		return t
	}
	t, _ := w.CurrentTicket()
	return t
}

// finishNow finishes the visit, including any unsent input about it.
func finishNow(w part.Env) []part.Intent {
	if w.Dialog.IsFinishing() {
		return finishWithRecord(w)
	}
	return w.Send(queue.FinishServing{Desk: w.Seat.Desk, Note: notes.Unsaved(w)})
}

// onFinishAs opens the form for the visit's record. A second press finishes the visit.
func onFinishAs(w part.Env) []part.Intent {
	if w.Dialog.IsFinishing() {
		return finishWithRecord(w)
	}
	w.OpenDialog(dialog.Finish, "")
	carryNote(w, w.Dialog.CurrentTicket)
	return nil
}

// CanCorrect reports whether this clerk can correct the record of a visit.
func CanCorrect(w part.Env, id queue.TicketID) bool {
	t, _ := w.Office.Ticket(id)
	return t.Phase == queue.Finished && w.Seat.HasServed(&t)
}

// OpenCorrectionDialog reopens the record of a visit for editing.
func OpenCorrectionDialog(w part.Env, id queue.TicketID) {
	t, _ := w.Office.Ticket(id)
	w.OpenDialog(dialog.Finish, id)
	if w.Dialog.HasInput() { // OpenDialog has restored a draft
		return
	}
	w.Dialog.Input = recordInput{Done: t.Done, IsEntered: len(t.Done) > 0, Outcome: t.Outcome, IsCorrection: true}
}

// servicesDone returns the services that the open form records.
func servicesDone(w part.Env) []queue.Done {
	return recordOf(w).services(w.Office, recordedTicket(w))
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
func nextOutcome(w part.Env) {
	i := slices.Index(outcomes, recordOf(w).Outcome)
	w.EditInput(func(in *recordInput) { in.Outcome = outcomes[(i+1)%len(outcomes)] })
}

// splitCount splits the typed text into the words to search for and a count, as in "passport 2".
// given is false if the text has no number.
func splitCount(typed string) (words string, n int, given bool) {
	var rest []string
	for word := range strings.FieldsSeq(typed) {
		// Atoi alone would also accept "-2" and "+2".
		if i, err := strconv.Atoi(word); err == nil && unicode.IsDigit([]rune(word)[0]) {
			n = min(i, maxServiceCount)
			given = true
			continue
		}
		rest = append(rest, word)
	}
	return strings.Join(rest, " "), n, given
}

// offeredServices returns the services to choose from: those already recorded, then this desk's, then,
// during a search, all other matches.
func offeredServices(w part.Env) []plan.ServiceID {
	words, _, _ := splitCount(w.Dialog.Text)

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
	if words != "" {
		for _, s := range w.Office.Plan.Services {
			add(s.ID)
		}
	}

	return w.Matching(words, all, func(id plan.ServiceID) (plan.ServiceID, string) {
		return id, w.ServiceName(id).Literal
	})
}

// recordChoices returns the services with their counts. The selected one previews the typed count.
func recordChoices(w part.Env) []viewmodel.Choice {
	done := servicesDone(w)
	_, n, given := splitCount(w.Dialog.Text)

	var all []viewmodel.Choice
	for i, id := range offeredServices(w) {
		s, _ := w.Office.Plan.Service(id)
		c := viewmodel.Choice{ID: string(id), Letter: s.Series, Text: w.ServiceName(id), Detail: w.OtherDepartment(s)}

		count := countOf(done, id)
		c.On = count > 0
		if given && i == w.Dialog.Cursor {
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
func countSelected(w part.Env) {
	all := offeredServices(w)
	if w.Dialog.Cursor >= len(all) {
		return
	}

	id := all[w.Dialog.Cursor]
	_, n, given := splitCount(w.Dialog.Text)
	if !given {
		n = min(countOf(servicesDone(w), id)+1, maxServiceCount)
	}
	setCount(w, id, n)
}

// tickSelected handles a click, which adds a service or takes it away. A typed number still sets its count.
func tickSelected(w part.Env) {
	// Recording the click makes the window ignore the second of a double click. The rows move, so it would tick another.
	w.LastClick = part.Press{Action: action.Accept, At: w.Now}
	id := offeredServices(w)[w.Dialog.Cursor]
	if _, _, given := splitCount(w.Dialog.Text); given || countOf(servicesDone(w), id) == 0 {
		countSelected(w)
	} else {
		setCount(w, id, 0)
	}
}

// setCount records how often a service was done, and empties the search field.
func setCount(w part.Env, id plan.ServiceID, n int) {
	done := slices.Clone(servicesDone(w))

	i := slices.IndexFunc(done, func(d queue.Done) bool { return d.Service == id })
	switch {
	case i < 0 && n > 0:
		done = append(done, queue.Done{Service: id, Count: n})
	case i >= 0 && n > 0:
		done[i].Count = n
	case i >= 0:
		done = slices.Delete(done, i, i+1)
	}

	w.EditInput(func(in *recordInput) {
		in.Done = done
		in.IsEntered = true
		in.Counted = id
	})
	w.Dialog.ResetField("")
}

// acceptRecord counts the selected service, or submits the form if none is selected.
func acceptRecord(w part.Env) []part.Intent {
	switch {
	case w.Dialog.IsSelected:
		countSelected(w)
		return nil
	case w.Dialog.IsFinishing():
		return finishWithRecord(w)
	}
	return w.Send(queue.CorrectFinish{
		Desk:    w.Seat.Desk,
		Ticket:  w.Dialog.Ticket,
		Done:    servicesDone(w),
		Outcome: recordOf(w).Outcome,
	})
}

// completeRecord counts the service that is still selected, and reports whether the record can be stored.
func completeRecord(w part.Env) bool {
	if w.Dialog.SelectionLost {
		w.WarnListChanged()
		return false
	}
	if !checkNote(w) {
		return false
	}
	if w.Dialog.IsSelected {
		countSelected(w)
	}
	return true
}

// finishWithRecord finishes the visit with everything entered.
func finishWithRecord(w part.Env) []part.Intent {
	if !completeRecord(w) {
		return nil
	}
	return w.Send(queue.FinishServing{
		Desk:    w.Seat.Desk,
		Done:    servicesDone(w),
		Outcome: recordOf(w).Outcome,
		Note:    queue.Sealed(typedNote(w)),
	})
}

// recordForm builds the form that asks what was done in the visit.
func recordForm(w part.Env, f *part.Form) {
	t := recordedTicket(w)
	f.Page.Title = phrase.T("deskforms.done", "Number", t.Number())
	f.SearchField(phrase.T("deskforms.service"))

	addCount(w, f)
	setOutcome := w.InputSetter(func(in *recordInput, o queue.Outcome) { in.Outcome = o })
	f.Choice("outcome", "desk.do.outcome", builder.OneOf(recordOf(w).Outcome, setOutcome, outcomeText, outcomes...))
	f.Keys(action.Outcome)

	label := "desk.do.keep"
	if w.Dialog.IsFinishing() {
		label = "desk.do.finish"
		addNote(w, f)
	}
	if w.Dialog.IsSelected {
		label = "desk.do.count"
	}

	f.Buttons(w.AcceptButton(label))
}

// maxOfferedCount is the highest count in the drop-down. A higher count must be typed.
const maxOfferedCount = 10

// addCount adds a drop-down with the count of the service that was entered last, or else of the
// first service.
func addCount(w part.Env, f *part.Form) {
	done := servicesDone(w)
	if len(done) == 0 {
		return
	}

	last := slices.IndexFunc(done, func(d queue.Done) bool { return d.Service == recordOf(w).Counted })
	d := done[max(0, last)]
	var counts []int
	for n := range max(maxOfferedCount, d.Count) {
		counts = append(counts, n+1)
	}

	name := func(n int) phrase.Text { return w.JoinTexts(phrase.Plural("desk.times", n), w.ServiceName(d.Service)) }
	set := func(n int) { setCount(w, d.Service, n) }
	f.Select("times", "deskforms.times", builder.OneOf(d.Count, set, name, counts...))
}

func outcomeText(o queue.Outcome) phrase.Text {
	return phrase.T("deskforms.outcome." + cmp.Or(string(o), "not_recorded"))
}
