package queuetext

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/public"
)

// A stop is a decision by staff to issue no new tickets for a while. Residents who are already
// waiting are told about it, so that they do not take it for a closure.

// IsStopAnnounced reports whether waiting residents are told of a stop. They are not once nobody
// will call today.
func IsStopAnnounced(a public.Answer) bool {
	isOver := a.Advice.Cause == public.Absence || a.Advice.Cause == public.ClerkLeft || a.Risk == public.NotToday
	somebodyWaits := a.People > 0 || a.Status == "" // the answer for a ticket has no status
	return a.Stop.IsNews() && somebodyWaits && !isOver
}

// StopMessage says what a stop means: "Nowe bilety są wstrzymane do 11:00" (new tickets are stopped
// until 11:00). It goes before [StopReason], which staff may have written for newcomers: "Come
// tomorrow".
func StopMessage(s public.Stop, zone *time.Location) phrase.Text {
	if s.Until == 0 {
		return phrase.T("answer.stopped")
	}
	return phrase.T("answer.stopped_until", "Time", clock(s.Until, zone))
}

// delay says what a stop does to the calls, as part of a line: "obsługa wstrzymana" if nobody is
// called until staff resume the service, or else "możliwe opóźnienie". It is empty if the calls go on.
func delay(s public.Stop) phrase.Text {
	switch {
	case !s.Delays:
		return phrase.Text{}
	case s.Interrupted:
		return phrase.T("answer.interrupted")
	}
	return phrase.T("answer.may_delay")
}

// DelayLine says what a stop does to the calls, as a line of its own. It is empty if they go on.
func DelayLine(s public.Stop) phrase.Text { return asWholeLine(delay(s)) }

// StopReason labels the reason that staff have given for a stop, if any: "Powód: awaria systemu".
func StopReason(text string) phrase.Text {
	if text == "" {
		return phrase.Text{}
	}
	return phrase.T("pause.reason", "Reason", text)
}

// stopLines returns the message and the reason of a stop, or nil if it is not announced.
func stopLines(a public.Answer, lang string, zone *time.Location) []phrase.Text {
	if !IsStopAnnounced(a) {
		return nil
	}
	return nonEmpty(StopMessage(a.Stop, zone), StopReason(a.Stop.Reason.In(lang)))
}
