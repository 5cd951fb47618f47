package queuetext

import (
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/public"
)

// When nobody calls a queue for long, residents get advice (a [public.Advice]): whom to ask, and
// when the service reopens. This file formats that advice. Its cause is Absence if absent clerks or
// a calendar entry have closed the service. A part of a line begins in lower case and is joined with
// other parts. A text that does not apply is empty.

// WhereToAsk says where to ask: "Zapytaj: pokój 1, parter".
func WhereToAsk(a public.Advice, lang string) phrase.Text { return asWholeLine(askPart(a, lang)) }

// askPart is [WhereToAsk] as part of a line.
func askPart(a public.Advice, lang string) phrase.Text {
	where := advicePlace(a, lang)
	switch {
	case !a.Given():
		return phrase.Text{}
	case where == "":
		return phrase.T("answer.ask_staff")
	default:
		return phrase.T("answer.ask", "Where", where)
	}
}

// advicePlace returns the room or the name at which to ask, such as "pokój 1, parter", or "".
func advicePlace(a public.Advice, lang string) string {
	if a.Room == "" {
		return a.Name.In(lang)
	}
	return i18n.Localize(lang, Places([]public.Place{{Rooms: []string{a.Room}, Floor: a.Floor}}, lang)[0])
}

// ReopensOn names the end of an absence, as part of a line: "czynne od 7 stycznia".
func ReopensOn(a public.Advice, lang string) phrase.Text {
	switch {
	case a.Cause != public.Absence:
		return phrase.Text{}
	case a.Returns.IsZero() && a.ForGood:
		return phrase.T("answer.for_good")
	case a.Returns.IsZero():
		return phrase.T("answer.no_return")
	}
	day := time.Date(a.Returns.Year, a.Returns.Month, a.Returns.Day, 0, 0, 0, 0, time.UTC)
	return phrase.T("answer.returns", "Date", i18n.DayOfMonth(lang, day))
}

// ReopensOnLine is [ReopensOn] as a line of its own.
func ReopensOnLine(a public.Advice, lang string) phrase.Text { return asWholeLine(ReopensOn(a, lang)) }

// OpenEndedClosure returns a line that says whether a closure without a last day is for good.
func OpenEndedClosure(isForGood bool) phrase.Text {
	return ReopensOnLine(public.Advice{Cause: public.Absence, ForGood: isForGood}, "")
}

// Advice returns the lines of an advice: the day of return, if any, and where to ask.
func Advice(a public.Advice, lang string) []phrase.Text {
	return nonEmpty(ReopensOnLine(a, lang), WhereToAsk(a, lang))
}

// HallSummary is like [BriefSummary] for a row of the hall display. Advice replaces everything
// else, since a row has only two lines.
func HallSummary(a public.Answer, lang string, zone *time.Location) []phrase.Text {
	a.Advice.Floor = plan.Names{} // the row names the room without its floor
	switch {
	case a.Advice.Cause == public.Absence && a.Risk == public.NotToday:
		return append(BriefSummary(a, zone), ReopensOn(a.Advice, lang))
	case a.Advice.Cause == public.Absence:
		return nonEmpty(ReopensOn(a.Advice, lang), askPart(a.Advice, lang))
	case a.Early && a.Risk == "":
		return nonEmpty(PeopleAhead(a, zone))
	case a.Advice.Given():
		return nonEmpty(Pause(a, zone), askPart(a.Advice, lang))
	}
	return BriefSummary(a, zone)
}
