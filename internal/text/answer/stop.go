package answer

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/public"
)

// TellsStop reports whether those who wait are told of a stop. Advice and the day's end matter more.
func TellsStop(a public.Answer) bool {
	return a.Stop.IsNews() && (a.People > 0 || a.Status == "") && !a.Advice.Given() && a.Risk != public.NotToday
}

// Stopped says what a stop is about: "Nowe bilety są wstrzymane do 11:00". It goes before the Reason, which staff may
// have written for newcomers: "Come tomorrow".
func Stopped(s public.Stop, zone *time.Location) phrase.Text {
	if s.Until == 0 {
		return phrase.T("answer.stopped")
	}
	return phrase.T("answer.stopped_until", "Time", clock(s.Until, zone))
}

// Reason introduces what staff have written of a stop, if anything: "Powód: awaria systemu".
func Reason(text string) phrase.Text {
	if text == "" {
		return phrase.Text{}
	}
	return phrase.T("pause.reason", "Reason", text)
}
