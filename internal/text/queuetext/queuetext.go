// Package queuetext tells residents about their queue: how many people are ahead, how long the wait
// is, why nobody calls, and where to go. Paper, kiosk, hall, phone and desk all use it, so that they
// say the same.
//
// Most functions format a [public.Answer], which is the state of one queue or one ticket. Some
// return a part, which begins in lower case and is joined with others ("break until 11:00"), and
// some a whole line ("Break until 11:00"). A text that does not apply is empty.
package queuetext

import (
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/public"
	"okienko/office/queue"
)

// These fields of an answer decide most texts:
//
//   - Staffed: a desk is calling. If none is, Break says that one is on a break, and Back when
//     serving resumes or begins. With neither Staffed nor Break, the queue is Unattended.
//   - Advice: nobody has called for long, so residents are told whom to ask. Its cause Absence
//     means that the service is closed.
//   - Risk: the ticket may not be called today (MayNotReach), or will not be (NotToday).
//   - Early: the ticket is for an appointment that is not near yet. Delayed: a pause covers the
//     time of that appointment.
//   - Status: whether new tickets are issued. It is empty in the answer for a ticket.
//   - Stop: staff have stopped issuing tickets. If it Delays, the wait cannot be forecast.

// PeopleAhead says how many people are ahead: "Przed Tobą: 5 osób". For an appointment it gives the
// time instead. It says nothing about an empty queue that nobody serves or that is interrupted,
// since that would promise a call.
func PeopleAhead(a public.Answer, zone *time.Location) phrase.Text {
	switch {
	case a.Booked != 0:
		return phrase.T("answer.booked", "Time", clock(a.Booked, zone))
	case a.Advice.Cause == public.Absence:
		return phrase.Text{}
	case a.People > 0:
		return phrase.Plural("answer.ahead", a.People)
	case a.Unattended(), a.Stop.Interrupted:
		return phrase.Text{}
	case a.Status == "" && a.Busy: // the answer for a ticket has no status
		return phrase.T("answer.next")
	}
	return phrase.T("answer.nobody_ahead")
}

// Pause says why nobody calls, as part of a line: "przerwa do 11:00", "nikt nie przyjmuje". It also names
// a midday break that the wait reaches into: "przerwa 12:00–13:00".
func Pause(a public.Answer, zone *time.Location) phrase.Text {
	switch {
	case a.Early: // the desks as they are now say nothing of a later hour
		return phrase.Text{}
	case a.Staffed && a.Across: // the wait reaches into the midday break
		return phrase.T("answer.midday", "Hours", Interval(a.Midday, zone))
	case a.Staffed:
		return phrase.Text{}
	case a.BeforeOpening:
		return phrase.T("answer.begins", "Time", clock(a.Back, zone))
	case a.Back != 0:
		return phrase.T("answer.break_until", "Time", clock(a.Back, zone))
	case a.Break:
		return phrase.T("answer.break")
	case a.InVisit: // true both of a long visit and of a forgotten one
		return phrase.T("answer.running_late")
	}
	return phrase.T("answer.nobody_serves")
}

// wholeLineKeys maps the key of a part of a line to the key of the same text as a whole line.
var wholeLineKeys = map[string]string{
	"answer.ask":           "answer.whole.ask",
	"answer.ask_staff":     "answer.whole.ask_staff",
	"answer.begins":        "answer.whole.begins",
	"answer.break":         "answer.whole.break",
	"answer.break_until":   "answer.whole.break_until",
	"answer.for_good":      "answer.whole.for_good",
	"answer.interrupted":   "answer.whole.interrupted",
	"answer.may_delay":     "answer.whole.may_delay",
	"answer.midday":        "answer.whole.midday",
	"answer.no_return":     "answer.whole.no_return",
	"answer.nobody_serves": "answer.whole.nobody_serves",
	"answer.returns":       "answer.whole.returns",
	"answer.running_late":  "answer.whole.running_late",
}

// PauseLine is Pause as a line of its own: "Przerwa do 11:00".
func PauseLine(a public.Answer, zone *time.Location) phrase.Text { return asWholeLine(Pause(a, zone)) }

// asWholeLine turns part of a line into a line of its own. A text whose key is not in wholeLineKeys
// becomes empty.
func asWholeLine(t phrase.Text) phrase.Text {
	t.Key = wholeLineKeys[t.Key]
	return t
}

// BreakUntil is PauseLine for a break with a known end.
func BreakUntil(end queue.Moment, zone *time.Location) phrase.Text {
	return PauseLine(public.Answer{Offer: public.Offer{Break: true, Back: end}}, zone)
}

// Lines tells one resident when the call will come, and what may go wrong: "Przerwa do 11:00",
// "Poczekasz zwykle do 55 minut".
func Lines(a public.Answer, lang string, zone *time.Location) []phrase.Text {
	pause := PauseLine(a, zone)
	if a.Advice.Cause == public.Absence {
		return append(nonEmpty(pause), Advice(a.Advice, lang)...)
	}
	return nonEmpty(pause, earlyStart(a), outlook(a, lang), riskLine(a.Risk))
}

// PrintedLines is like [Lines] for a paper ticket. It omits whatever a call or a clerk's return
// would make untrue.
func PrintedLines(a public.Answer, lang string, zone *time.Location) []phrase.Text {
	switch {
	case a.Advice.Cause == public.Absence:
		return Advice(a.Advice, lang)
	case a.Advice.Given():
		return nonEmpty(phrase.T("answer.if_not_called"), WhereToAsk(a.Advice, lang), riskLine(a.Risk))
	}

	var pause, wait phrase.Text
	if a.Staffed || a.Back != 0 { // it names a time
		pause = PauseLine(a, zone)
	}
	hasToWait := a.Wait.Known && !a.Wait.AtOnce()
	if a.Early || a.Delayed || hasToWait {
		wait = outlook(a, lang)
	}
	return nonEmpty(pause, earlyStart(a), wait, riskLine(a.Risk))
}

// earlyStart returns the line that follows "Serving begins at 9:00" if a clerk has begun early. It
// is empty for an early appointment, whose outlook says the same.
func earlyStart(a public.Answer) phrase.Text {
	if !a.MayBeginEarly || a.Early {
		return phrase.Text{}
	}
	return phrase.T("answer.whole.early")
}

// outlook returns the line with the expected wait, or the advice or warning that replaces it.
func outlook(a public.Answer, lang string) phrase.Text {
	switch {
	case a.Advice.Given():
		return WhereToAsk(a.Advice, lang)
	case a.Delayed:
		return phrase.T("answer.delayed")
	case a.Early && a.Risk != "": // no line, since the promise of an earlier call would contradict the risk
	case a.Early:
		return phrase.T("answer.whole.early")
	case a.Stop.Delays:
		return DelayLine(a.Stop)
	case a.Wait.Known && a.Wait.AtOnce():
		return phrase.T("answer.at_once")
	case a.Wait.Known:
		return phrase.T("answer.wait", "Wait", i18n.Localize(lang, phrase.WaitLimit(a.Wait.To)))
	case a.Staffed:
		return phrase.T("answer.unknown")
	}
	return phrase.Text{}
}

// riskLine warns that the ticket may not be called today, if there is such a risk.
func riskLine(r public.Risk) phrase.Text {
	if r == "" {
		return phrase.Text{}
	}
	return phrase.T("answer.may_not_reach")
}

// Refusal says why no new ticket can be taken: "dziś bez nowych biletów" (no new tickets today). If
// nobody is serving, it gives that as the reason, and not the time.
func Refusal(a public.Answer, zone *time.Location) phrase.Text {
	// From is when tickets will be issued again. If that is the end of the break, naming the break
	// says it all. TooLate means that the queue would not reach a new ticket today, and SoldOut
	// that the day's quota is used up.
	resumesAfterBreak := a.Status == public.Paused && a.Break && a.Back == a.From
	switch {
	case a.IsPausedWithoutEnd():
		return phrase.T("answer.paused")
	case a.Status == public.TooLate && a.Unattended(), resumesAfterBreak:
		return Pause(a, zone)
	case a.Status == public.TooLate && a.PriorityOnly:
		return phrase.T("answer.priority_only")
	case a.ByAppointment && a.People == 0: // those who hold a ticket would think it void
		return phrase.T("answer.by_appointment")
	case a.Status == public.TooLate, a.Status == public.SoldOut, a.Status == public.Closed:
		return phrase.T("answer.no_tickets")
	case a.Status == public.Paused, a.Status == public.NotYet:
		return phrase.T("answer.tickets_from", "Time", clock(a.From, zone))
	}
	return phrase.Text{}
}

// Summary describes a queue or a ticket in parts of a line: why nobody calls, the wait, and why there are no
// new tickets.
func Summary(a public.Answer, zone *time.Location) []phrase.Text {
	return summary(a, phrase.WaitLimit, zone)
}

// BriefSummary is Summary for a narrow column that is never spoken: "do 35 min".
func BriefSummary(a public.Answer, zone *time.Location) []phrase.Text {
	return summary(a, phrase.BriefWaitLimit, zone)
}

// summary implements Summary and BriefSummary, which differ in how they format the wait.
func summary(a public.Answer, formatWait func(minutes int) phrase.Text, zone *time.Location) []phrase.Text {
	pause := Pause(a, zone)
	refusal := Refusal(a, zone)
	var wait, risk phrase.Text

	if a.Wait.Known {
		wait = formatWait(a.Wait.To)
	} else if a.Early && !a.Delayed && a.Risk == "" {
		wait = phrase.T("answer.early")
	} else if a.Stop.Delays && IsStopAnnounced(a) {
		wait = delay(a.Stop)
	}
	somebodyWaits := a.People > 0 || a.Status == "" // the answer for a ticket has no status
	if a.Risk == public.MayNotReach && somebodyWaits {
		risk = phrase.T("answer.brief.may_not_reach")
	}

	switch {
	case a.Risk == public.NotToday:
		return nonEmpty(phrase.T("answer.brief.not_today"))
	case refusal.Empty():
		return nonEmpty(pause, wait, risk)
	case refusal.Key == pause.Key: // the pause is the reason for the refusal, and is said once
		return nonEmpty(refusal, risk)
	case a.People == 0 && !a.Break: // the pause matters only to those who wait
		return nonEmpty(refusal)
	case a.Status == public.Closed && !risk.Empty(): // after closing time the risk matters more than new tickets
		return nonEmpty(pause, wait, risk)
	}
	return nonEmpty(pause, wait, refusal)
}

// People counts those who wait: "12 osób".
func People(a public.Answer) phrase.Text {
	if a.People == 0 {
		return phrase.Text{}
	}
	return phrase.Plural("common.people", a.People)
}

// JoinParts joins parts: "12 osób · do 35 min".
func JoinParts(lang string, parts ...phrase.Text) phrase.Text { return join(lang, " · ", parts...) }

// join joins the parts that are not empty. A single part stays untranslated.
func join(lang, separator string, parts ...phrase.Text) (line phrase.Text) {
	for _, t := range parts {
		switch {
		case line.Empty():
			line = t
		case !t.Empty():
			line = phrase.Literal(i18n.Localize(lang, line) + separator + i18n.Localize(lang, t))
		}
	}
	return line
}

// Interval returns "12:00–13:00".
func Interval(i queue.Interval, zone *time.Location) string {
	return clock(i.From, zone) + "–" + clock(i.To, zone)
}

func nonEmpty(all ...phrase.Text) []phrase.Text { return slices.DeleteFunc(all, phrase.Text.Empty) }

func clock(m queue.Moment, zone *time.Location) string { return phrase.Clock(m.Time().In(zone)) }
