package answer

import (
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/public"
)

// minStepOut is the earliest call, in minutes, for which it is worth saying when to be back.
const minStepOut = 15

// Standing tells the holder of a ticket where it stands and what to do now. The first line is the headline.
func Standing(t *public.Ticket, lang string, zone *time.Location) []phrase.Text {
	switch t.Step() {
	case public.StepAlert:
		return texts("standing.alert", "standing.alert_advice", "standing.place_kept")
	case public.StepWait:
		return waiting(t, lang, zone)
	case public.StepGo:
		if t.Answered {
			return nonEmpty(phrase.T("answer.was_called", "Time", clock(t.Call.At, zone), "Where", i18n.Say(lang, Destination(t.Call, lang))))
		}
		return nonEmpty(Turn(t.Call, lang))
	case public.StepStay:
		return texts("standing.stay", "kiosk.we_come")
	case public.StepServed:
		if t.Call.Stay {
			return texts("standing.served")
		}
		return nonEmpty(phrase.T("standing.served_at", "Desk", strconv.Itoa(t.Call.Desk)))
	case public.StepReport:
		return parked(t, zone)
	case public.StepNextDay:
		return nonEmpty(phrase.T("standing.not_today"), nextDay(t), WholeReturns(t.Advice, lang))
	case public.StepNotToday:
		return nonEmpty(phrase.T("standing.not_today"), phrase.T("standing.not_today_advice"), WholeReturns(t.Advice, lang))
	case public.StepMissed:
		return texts("standing.missed", "standing.missed_advice")
	case public.StepDone:
		if t.AskAt != 0 {
			return nonEmpty(phrase.T("standing.done"), notServed(t))
		}
		return texts("standing.done", "standing.done_advice")
	case public.StepGaveUp:
		return texts("standing.gave_up", "standing.gave_up_advice")
	}
	return texts("standing.cancelled", "kiosk.help_staff")
}

func waiting(t *public.Ticket, lang string, zone *time.Location) (lines []phrase.Text) {
	if t.Absent && !t.Advice.Given() {
		lines = texts("standing.absent")
	}
	a := t.Answer()
	lines = append(lines, Ahead(a, zone))
	if t.Postponed != 0 && !t.Advice.Given() {
		lines = append(lines, phrase.T("standing.postponed", "Time", clock(t.Postponed, zone)))
		return nonEmpty(append(lines, risk(t.Risk))...)
	}
	lines = append(lines, Lines(a, lang, zone)...)
	switch {
	case t.Advice.Cause == public.Absence:
	case t.Risk != "" && t.Overnight:
		lines = append(lines, phrase.T("standing.next_day"))
	case t.Risk != "":
		lines = append(lines, closing(t, zone), phrase.T("standing.risk_advice"))
	case !a.Staffed && !t.Advice.Given():
		lines = append(lines, phrase.T("standing.place_kept"))
	case t.Wait.From >= 120:
		lines = append(lines, phrase.Plural("standing.step_out_hours", t.Wait.From/60))
	case t.Wait.From >= minStepOut:
		lines = append(lines, phrase.Plural("standing.step_out", t.Wait.From))
	}
	return nonEmpty(lines...)
}

func parked(t *public.Ticket, zone *time.Location) []phrase.Text {
	lines := texts("standing.parked")
	if t.Resumes != 0 && t.Risk == "" {
		lines = append(lines, phrase.T("standing.resumes", "Time", clock(t.Resumes, zone)))
	}
	switch {
	case t.ReturnTo != 0:
		lines = append(lines, phrase.T("standing.report_at", "Desk", strconv.Itoa(t.ReturnTo)))
	case t.MayReportBack:
		lines = append(lines, phrase.T("standing.report"))
	case t.Resumes == 0 || t.Risk != "":
		lines = append(lines, phrase.T("standing.report_to_staff"))
	}
	return nonEmpty(append(lines, risk(t.Risk), closing(t, zone))...)
}

// Parked tells the holder of a parked ticket, on a display, what to do when back.
func Parked(c public.Shown) phrase.Text {
	if c.Stage == public.ComeBack {
		return phrase.T("standing.report_at", "Desk", strconv.Itoa(c.Desk))
	}
	return phrase.T("hall.missed_advice")
}

// nextDay invites nobody for a day on which the service may still be closed.
func nextDay(t *public.Ticket) phrase.Text {
	if t.Advice.Cause == public.Absence {
		return phrase.Text{}
	}
	return phrase.T("standing.next_day")
}

func closing(t *public.Ticket, zone *time.Location) phrase.Text {
	if t.Closes == 0 {
		return phrase.Text{}
	}
	return phrase.T("standing.closes", "Time", clock(t.Closes, zone))
}

// notServed sends the holder to the ticket's desk, unless its clerk would have to come to them.
func notServed(t *public.Ticket) phrase.Text {
	if t.Stay {
		return phrase.T("standing.not_served")
	}
	return phrase.T("standing.not_served_at", "Desk", strconv.Itoa(t.AskAt))
}

func texts(keys ...string) (all []phrase.Text) {
	for _, key := range keys {
		all = append(all, phrase.T(key))
	}
	return all
}
