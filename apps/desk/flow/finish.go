package flow

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// On finishing a visit, the clerk can record the services performed. The default is the ticket's
// service, once. Typing searches for services, a number sets the count, and Enter with neither
// finishes the visit.

// ending is the clerk's record of a finished visit.
type ending struct {
	done    []queue.Done
	said    bool // done was entered, rather than the default
	outcome queue.Outcome
}

// outcomes lists the outcomes of a visit in the order that the key cycles through.
var outcomes = []queue.Outcome{queue.NotRecorded, queue.CouldBeDone, queue.NotPossible}

// maxServiceCount is the maximum count of one service in a visit.
const maxServiceCount = 99

// ended returns the ticket being finished or corrected.
func (m Model) ended() queue.Ticket {
	if m.ask.about == correcting {
		t, _ := m.office.Ticket(m.ask.ticket)
		return t
	}
	t, _ := m.hand()
	return t
}

// finishAs asks what was done. A second press finishes the visit.
func (m Model) finishAs() (Model, []Intent) {
	if m.ask.about == finishing {
		return m.endVisit()
	}
	return m.askAbout(finishing, "")
}

// correctable reports whether this clerk can correct the record of a visit.
func (m Model) correctable(id queue.TicketID) bool {
	t, _ := m.office.Ticket(id)
	return t.Phase == queue.Finished && m.seat.served(&t)
}

// correct reopens the record of a visit for editing.
func (m Model) correct(id queue.TicketID) (Model, []Intent) {
	t, _ := m.office.Ticket(id)
	if m, _ = m.askAbout(correcting, id); m.ask.hasInput() {
		return m, nil
	}
	m.ask.end = ending{done: t.Done, said: len(t.Done) > 0, outcome: t.Outcome}
	return m, nil
}

// doneNow returns the services that the clerk entered, or else the default, which is empty if the
// outcome is NotPossible.
func (m Model) doneNow() []queue.Done {
	switch t := m.ended(); {
	case m.ask.end.said:
		return m.ask.end.done
	case m.ask.end.outcome == queue.NotPossible:
		return nil
	default:
		return []queue.Done{{Service: t.Service, Count: 1}}
	}
}

func times(list []queue.Done, id plan.ServiceID) int {
	for _, d := range list {
		if d.Service == id {
			return d.Count
		}
	}
	return 0
}

// nextOutcome cycles to the next outcome.
func (m Model) nextOutcome() Model {
	i := slices.Index(outcomes, m.ask.end.outcome)
	m.ask.end.outcome = outcomes[(i+1)%len(outcomes)]
	return m
}

// counted splits typed into words and a number.
func counted(typed string) (words string, n int, given bool) {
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

// doable returns the services to choose from: those already recorded, then this desk's, then,
// during a search, all other matches.
func (m Model) doable() []plan.ServiceID {
	words, _, _ := counted(m.ask.typed)
	var all []plan.ServiceID
	add := func(id plan.ServiceID) {
		if !slices.Contains(all, id) && textmatch.Begins(m.service(id).Words, words) {
			all = append(all, id)
		}
	}
	for _, d := range m.doneNow() {
		add(d.Service)
	}
	add(m.ended().Service)
	for _, id := range m.place().Services {
		add(id)
	}
	for _, s := range m.office.Plan.Services {
		if words != "" {
			add(s.ID)
		}
	}
	return all
}

// doneShown returns the services with their counts. The selected one previews the typed count.
func (m Model) doneShown() []Choice {
	done := m.doneNow()
	_, n, given := counted(m.ask.typed)
	var all []Choice
	for i, id := range m.doable() {
		s, _ := m.office.Plan.Service(id)
		department, _ := m.office.Plan.Department(s.Department)
		c := Choice{ID: string(id), Letter: s.Series, Text: m.service(id), Detail: phrase.Words(department.Name.In(m.lang))}
		count := times(done, id)
		if c.On = count > 0; given && i == m.ask.at {
			count = n
		}
		if count > 0 {
			c.End = phrase.Plural("desk.times", count)
		}
		all = append(all, c)
	}
	return all
}

// count sets the selected service's count to the typed number, or else increments it.
func (m Model) count() (Model, []Intent) {
	all := m.doable()
	if m.ask.at >= len(all) {
		return m, nil
	}
	id, done := all[m.ask.at], slices.Clone(m.doneNow())
	_, n, given := counted(m.ask.typed)
	if !given {
		n = min(times(done, id)+1, maxServiceCount)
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
	m.ask.end.done, m.ask.end.said = done, true
	m.ask.typed, m.ask.at, m.ask.aimed = "", 0, false
	return m, nil
}

// sayDone counts the selected service, or submits the answer if none is selected.
func (m Model) sayDone() (Model, []Intent) {
	switch {
	case m.ask.page == notePage:
		return m.written(), nil
	case m.ask.aimed:
		return m.count()
	case m.ask.about == finishing:
		return m.endVisit()
	}
	return m.send(queue.CorrectFinish{
		Desk: m.seat.desk, Ticket: m.ask.ticket, Done: m.doneNow(), Outcome: m.ask.end.outcome,
	})
}

// endVisit finishes the visit with everything entered, including text still in the field.
func (m Model) endVisit() (Model, []Intent) {
	switch {
	case m.ask.selectionLost:
		return m.lookAgain(), nil
	case m.ask.page == notePage:
		m = m.written()
	case m.ask.aimed:
		m, _ = m.count()
	}
	return m.send(queue.FinishServing{
		Desk: m.seat.desk, Done: m.doneNow(), Outcome: m.ask.end.outcome, Note: queue.Sealed(m.ask.note),
	})
}

// endingShown returns the question about what was done.
func (m Model) endingShown() Line {
	t := m.ended()
	if m.ask.page == notePage {
		return m.alongShown("desk.ask_note", t)
	}
	outcome, yes := m.item(Outcome), m.item(Accept)
	outcome.Label = phrase.T("desk.outcome." + outcomeKey(m.ask.end.outcome))
	yes.Primary = true
	l := Line{Field: m.field("desk.ask_done", t.Number()), Items: []screen.Item{outcome}}
	switch {
	case m.ask.aimed:
		yes.Label = phrase.T("desk.do.count")
	case m.ask.about == correcting:
		yes.Label = phrase.T("desk.do.keep")
	default:
		yes.Label = phrase.T("desk.do.finish")
	}
	if m.ask.about == finishing {
		note := m.item(NoteAlong)
		note.On = m.ask.note != ""
		l.Items = append(l.Items, note)
	}
	l.Items = append(l.Items, yes, m.cancelItem())
	return l
}

func outcomeKey(o queue.Outcome) string {
	if o == queue.NotRecorded {
		return "not_recorded"
	}
	return string(o)
}

// outcomeGlyphs maps outcomes to icons.
var outcomeGlyphs = map[queue.Outcome]string{queue.CouldBeDone: "check", queue.NotPossible: "cross"}

// recorded returns the marks of a finished visit: its outcome and any additional services.
func (m Model) recorded(t queue.Ticket) []Mark {
	var marks []Mark
	if t.Outcome != queue.NotRecorded {
		marks = append(marks, Mark{Glyph: outcomeGlyphs[t.Outcome], Text: phrase.T("desk.outcome." + string(t.Outcome))})
	}
	for _, d := range t.Done {
		if d.Service == t.Service && d.Count == 1 {
			continue
		}
		text := m.service(d.Service).Words
		if d.Count > 1 {
			text = decimal(d.Count) + " × " + text
		}
		marks = append(marks, Mark{Glyph: "plus", Text: phrase.Words(text)})
	}
	return marks
}
