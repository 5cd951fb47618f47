package part

import (
	"okienko/internal/text/answer"
	"okienko/internal/text/hours"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
)

// Reopening names the day of return if an absence or the calendar has closed a service for today, and nobody serves it
// all the same. Residents are sent to ask a clerk, so she must know what the kiosk knows.
func (w Window) Reopening(id plan.ServiceID) phrase.Text {
	return answer.WholeReturns(public.ClosureOf(w.Office, id), w.Lang)
}

// Remarks returns what a service's row says of today: when it gives no tickets, and that staff have written a sentence.
func (w Window) Remarks(id plan.ServiceID) (all []phrase.Text) {
	if access := hours.Access(w.Office.Planned(), id); !access.Empty() {
		all = append(all, access)
	}
	if !w.SentenceNow(id).Empty() {
		all = append(all, phrase.T("deskday.has_sentence"))
	}
	return all
}

// SentenceNow returns what staff have written of a service for the rest of today.
func (w Window) SentenceNow(id plan.ServiceID) phrase.Text {
	hour, minute, _ := w.Now.Time().In(w.Zone).Clock()
	rest := calendar.Span{From: calendar.TimeOfDay(60*hour + minute), To: calendar.AllDay().To}
	return w.JoinTexts(w.Sentences(w.Office.Planned(), id, rest)...)
}

// Sentences returns what staff have written of a service for some hours of a day.
func (w Window) Sentences(day plan.Day, id plan.ServiceID, during calendar.Span) (all []phrase.Text) {
	for _, sentence := range hours.ServiceSentences(day, id, during) {
		all = append(all, phrase.Words(sentence.In(w.Lang)))
	}
	return all
}

// Followed returns a text with others after it on its line.
func (w Window) Followed(text phrase.Text, by []phrase.Text) phrase.Text {
	if len(by) == 0 {
		return text
	}
	return w.JoinTexts(append([]phrase.Text{text}, by...)...)
}
