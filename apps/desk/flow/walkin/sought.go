package walkin

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/apps/desk/flow/part"
	"okienko/internal/text/answer"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// minSoughtLength keeps the letters of a ticket's number from being taken for a service.
const minSoughtLength = 3

// SoughtService describes the service that best matches the typed words, so that the clerk can answer an enquiry:
// how many wait, whether somebody serves it, and until when.
func (m *Model) SoughtService(w part.Window) phrase.Text {
	typed := strings.TrimSpace(w.Question.Text)
	if !w.Office.Day.Open || utf8.RuneCountInString(typed) < minSoughtLength || strings.ContainsFunc(typed, unicode.IsDigit) {
		return phrase.Text{}
	}
	found := w.MatchingServices()
	if len(found) == 0 {
		return phrase.Text{}
	}
	id := found[0].ID
	a := m.publicAnswers(w).Service(id, queue.Ordinary)
	parts := append([]phrase.Text{w.ServiceName(id), answer.People(a)}, answer.Summary(a, w.Zone)...)
	if closes := w.ClosingOf(id); !a.Unattended() && closes > w.Now && !w.Office.Planned().Rests(id) {
		parts = append(parts, phrase.T("deskstatus.serving_until", "Time", w.Clock(closes)))
	}
	return w.JoinTexts(append(parts, w.Reopening(id))...)
}
