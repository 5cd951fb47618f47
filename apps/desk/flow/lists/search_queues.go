package lists

import (
	"slices"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// Residents and callers ask a clerk about queues other than her own. Search answers with what the
// kiosk and the hall say: for every department while its field is empty, and for each service that
// the text finds.

// addDepartments adds a row with the queue of each department. The rows stand for no [result], so
// Enter and a click do nothing there.
func (l lister) addDepartments() {
	w := l.w
	answers := w.PublicAnswers()
	for _, d := range w.Office.Plan.Departments {
		isListedHere := func(s plan.Service) bool { return s.Department == d.ID && w.Office.Listed(s) }
		if !slices.ContainsFunc(w.Office.Plan.Services, isListedHere) {
			continue
		}

		answer := answers.Department(d.ID)
		l.add(result{}, viewmodel.Choice{
			ID:      "queue/" + string(d.ID),
			Glyph:   "people",
			Text:    phrase.Literal(d.Brief().In(w.Lang)),
			Detail:  w.JoinTexts(queueParts(w, answer)...),
			IsAside: true,
		})
	}
}

// addServices adds a row that describes each service. Tickets come first and can push these rows out
// of sight, so the footnote then repeats the first service.
func (l lister) addServices(services []plan.Service) {
	const rowsInSight = 6
	isOutOfSight := len(l.rows) >= rowsInSight

	answers := l.w.PublicAnswers()
	for i, s := range services {
		row := viewmodel.Choice{ID: string(s.ID), Glyph: "people", Text: l.w.ServiceName(s.ID), Detail: describeService(l.w, answers, s.ID)}
		l.add(result{service: s.ID}, row)
		if i == 0 && isOutOfSight {
			l.footnote = l.w.JoinTexts(row.Text, row.Detail)
		}
	}
}

// describeService says how many people wait for a service, whether somebody serves it, and until
// when. The text is empty while the day is closed.
func describeService(w part.Env, answers public.Answers, id plan.ServiceID) phrase.Text {
	if !w.Office.Day.Open {
		return phrase.Text{}
	}

	answer := answers.Service(id, queue.Ordinary)
	parts := queueParts(w, answer)
	if closes := w.ClosingTime(id); !answer.Unattended() && closes > w.Now && !w.Office.Planned().Rests(id) {
		parts = append(parts, phrase.T("deskstatus.serving_until", "Time", w.FormatTime(closes)))
	}
	return w.JoinTexts(append(parts, w.ReopeningText(id))...)
}

// queueParts returns the length of a queue, followed by its wait or by the reason why nobody calls.
func queueParts(w part.Env, answer public.Answer) []phrase.Text {
	return append([]phrase.Text{phrase.Plural("desk.in_queue", answer.People)}, queuetext.Summary(answer, w.Zone)...)
}

// Footnote returns the line that an open search shows below its results. It may be empty.
func (m *Model) Footnote(w part.Env) phrase.Text { return m.listing(w).footnote }
