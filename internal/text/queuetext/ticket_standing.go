package queuetext

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file tells the holder of a ticket what to do now. A ticket's Advice is given when nobody
// calls its queue for long, and says why and whom to ask. Its Risk warns that it may not be called
// today. Early means that it is for an appointment that is not near yet, and Overnight that it stays
// valid on the next day. A parked ticket is set aside until its holder returns, for example with a
// missing document. A stop is a decision by staff to issue no new tickets for a while.

// minStepOut is how many minutes away the earliest call must be before a resident is told that she
// may step out.
const minStepOut = 15

// backIn returns for how many minutes a resident may step out, rounded down to five. Some calls
// come before the forecast's range, and a missed call costs more than a few minutes in the hall, so
// a quarter is kept in reserve.
func backIn(t *public.Ticket) int {
	minutes := t.EarliestCallMinutes() * 3 / 4
	return minutes - minutes%5
}

// Standing tells the holder of a ticket its state and what to do now. The first line is the
// headline.
func Standing(t *public.Ticket, lang string, zone *time.Location) []phrase.Text {
	switch t.Step() {
	case public.StepAlert:
		if t.Drill {
			return catalogueTexts("standing.drill", "standing.drill_advice", "standing.place_kept")
		}
		return catalogueTexts("standing.alert", "standing.alert_advice", "standing.place_kept")
	case public.StepWait:
		return waitingLines(t, lang, zone)
	case public.StepGo:
		if t.Answered {
			return nonEmpty(phrase.T("answer.was_called", "Time", clock(t.Call.At, zone), "Where", i18n.Localize(lang, Destination(t.Call, lang))))
		}
		return nonEmpty(YourTurn(t.Call, lang))
	case public.StepStay:
		return catalogueTexts("standing.stay", "kiosk.we_come")
	case public.StepServed:
		return nonEmpty(servedLine(t.Call, lang))
	case public.StepReport:
		return parkedLines(t, lang, zone)
	case public.StepNextDay:
		return nonEmpty(phrase.T("standing.not_today"), nextDay(t), ReopensOnLine(t.Advice, lang))
	case public.StepNotToday:
		return nonEmpty(phrase.T("standing.not_today"), phrase.T("standing.not_today_advice"), ReopensOnLine(t.Advice, lang))
	case public.StepMissed:
		return catalogueTexts("standing.missed", "standing.missed_advice")
	case public.StepDone:
		if t.AskAt != 0 { // a desk can still call it again
			return catalogueTexts("standing.done", "standing.not_served")
		}
		return catalogueTexts("standing.done")
	case public.StepGaveUp:
		return catalogueTexts("standing.gave_up", "standing.gave_up_advice")
	}
	return catalogueTexts("standing.cancelled", "kiosk.help_staff")
}

// StandingOn is like [Standing] for a channel that is also read after the business day has ended.
// From the next midnight on, "we will not call you today" would speak of the wrong day.
func StandingOn(t *public.Ticket, day queue.Day, now queue.Moment, lang string, zone *time.Location) []phrase.Text {
	isLaterDate := calendar.DateOf(now.Time(), zone).String() > day.Date

	switch step := t.Step(); {
	case isLaterDate && step == public.StepNextDay:
		return nonEmpty(phrase.T("standing.still_valid"), ReopensOnLine(t.Advice, lang))
	case isLaterDate && step == public.StepNotToday:
		return nonEmpty(phrase.T("standing.expired"), phrase.T("standing.expired_advice"), ReopensOnLine(t.Advice, lang))
	}
	return Standing(t, lang, zone)
}

// waitingLines returns the lines of a waiting ticket. Any warning comes first; otherwise they begin with the people ahead.
func waitingLines(t *public.Ticket, lang string, zone *time.Location) []phrase.Text {
	a := t.Answer()
	switch {
	case t.Advice.Given() && t.Booked != 0: // whoever is asked will want to know the time
		return append(adviceLines(t, lang, zone), PeopleAhead(a, zone))
	case t.Advice.Given():
		return adviceLines(t, lang, zone)
	case t.Postponed != 0:
		return nonEmpty(phrase.T("standing.postponed", "Time", clock(t.Postponed, zone)), aheadLine(a, zone), riskLine(t.Risk))
	}

	var absent, advice phrase.Text
	if t.Absent {
		absent = phrase.T("standing.absent")
	}

	// The last line is a recommendation. The first case that applies decides, and an empty case
	// leaves the line out. A wait of two hours or more is given in hours.
	switch {
	case t.Risk != "":
		advice = riskAdvice(t)
	case t.Early: // no advice for somebody who is early for an appointment
	case !a.Staffed, IsStopAnnounced(a):
		advice = phrase.T("standing.place_kept")
	case t.AfterHours: // nobody is sent out of a building that is about to close
	case backIn(t) >= 120:
		advice = phrase.Plural("standing.step_out_hours", backIn(t)/60)
	case t.EarliestCallMinutes() >= minStepOut:
		advice = phrase.Plural("standing.step_out", backIn(t))
	}

	lines := nonEmpty(absent, riskLine(t.Risk), closingLine(t, zone), aheadLine(a, zone), PauseLine(a, zone), earlyStart(a), outlook(a, lang))
	return slices.Concat(lines, stopLines(a, lang, zone), nonEmpty(advice))
}

// adviceLines says why nobody calls, and whom to ask.
func adviceLines(t *public.Ticket, lang string, zone *time.Location) []phrase.Text {
	lines := append(Lines(t.Answer(), lang, zone), stopLines(t.Answer(), lang, zone)...)
	switch cause := t.Advice.Cause; {
	case cause == public.ClerkLeft && t.Overnight:
		return append(lines, nextDay(t))
	case cause == public.Absence, cause == public.ClerkLeft: // waiting until closing time is no use
		return lines
	}
	return nonEmpty(append(lines, closingLine(t, zone), riskAdvice(t))...)
}

// aheadLine is like [PeopleAhead], but is empty if "we will call you shortly" says it all.
func aheadLine(a public.Answer, zone *time.Location) phrase.Text {
	isCalledAtOnce := a.Wait.Known && a.Wait.AtOnce()
	if a.People == 0 && a.Booked == 0 && isCalledAtOnce {
		return phrase.Text{}
	}
	return PeopleAhead(a, zone)
}

func riskAdvice(t *public.Ticket) phrase.Text {
	switch {
	case t.Risk == "":
		return phrase.Text{}
	case t.Overnight:
		return phrase.T("standing.next_day")
	}
	return phrase.T("standing.risk_advice")
}

func servedLine(c public.Call, lang string) phrase.Text {
	switch {
	case c.Stay:
		return phrase.T("standing.served")
	case c.OwnRoom:
		return phrase.T("standing.served_in", "Where", i18n.Localize(lang, i18n.Room(c.Room)))
	}
	return phrase.T("standing.served_at", "Desk", strconv.Itoa(c.Desk))
}

// parkedLines returns the lines of a parked ticket: how and when its holder can rejoin the queue.
func parkedLines(t *public.Ticket, lang string, zone *time.Location) []phrase.Text {
	lines := catalogueTexts("standing.parked")
	if t.Resumes != 0 && t.Risk == "" {
		lines = append(lines, phrase.T("standing.resumes", "Time", clock(t.Resumes, zone)))
	}
	switch {
	case t.ReturnTo != 0:
		back := public.Call{Desk: t.ReturnTo, Room: t.ReturnRoom, OwnRoom: t.ReturnRoom != ""}
		lines = nonEmpty(comeBack(back, lang), lines[0]) // where to return is the headline, and no time is named
	case t.MayReportBack:
		lines = append(lines, phrase.T("standing.report"))
	case t.Resumes == 0 || t.Risk != "":
		lines = append(lines, phrase.T("standing.report_to_staff"))
	}
	return nonEmpty(append(lines, riskLine(t.Risk), closingLine(t, zone))...)
}

func comeBack(c public.Call, lang string) phrase.Text {
	if c.OwnRoom {
		return phrase.T("standing.report_in", "Where", i18n.Localize(lang, i18n.Room(c.Room)))
	}
	return phrase.T("standing.report_at", "Desk", strconv.Itoa(c.Desk))
}

// nextDay says that the ticket is valid on the next day. It is empty during an absence, since the
// service may still be closed then.
func nextDay(t *public.Ticket) phrase.Text {
	if t.Advice.Cause == public.Absence {
		return phrase.Text{}
	}
	return phrase.T("standing.next_day")
}

func closingLine(t *public.Ticket, zone *time.Location) phrase.Text {
	if t.Closes == 0 {
		return phrase.Text{}
	}
	return phrase.T("standing.closes", "Time", clock(t.Closes, zone))
}

func catalogueTexts(keys ...string) (all []phrase.Text) {
	for _, key := range keys {
		all = append(all, phrase.T(key))
	}
	return all
}
