package calendartext

import (
	"regexp"
	"strings"

	"okienko/office/calendar"
)

var (
	// halfDay matches a text that ends with "in the morning" or "in the afternoon". It captures the
	// text before that, and then the words for the morning or else those for the afternoon.
	halfDay = regexp.MustCompile(`^(?:(.+?),? )??(?:(rano|z rana|przed po[łl]udniem|(?:in the )?mornings?|[вуз]ранку|[ву]ранці|до обіду)|` +
		`(po ?po[łl]udniu|(?:in the )?afternoons?|після обіду|по обіді))$`)

	// endsInHour matches "wtorek 8" and "wtorek 8:30", after which "rano" only says which 8 is meant.
	endsInHour = regexp.MustCompile(` \d\d?(?::\d\d)?$`)
)

// ParseHalfDays parses days with a morning or an afternoon, such as "wtorek rano". Noon divides the
// two, so the caller must show the hours that result. It refuses a text in which the half day is only
// the beginning or the end of a longer time, such as "od wtorku rano".
func ParseHalfDays(text string, today calendar.Date) (When, bool) {
	days, half, found := CutHalfDay(text)
	if !found || days == "" {
		return When{}, false
	}

	w, ok := ParseWhen(days, today)
	if !ok || w.During.Valid() || endsInHour.MatchString(days) || !isDayByDay(normalise(days), w.Period) {
		return When{}, false
	}
	w.During = half
	return w, true
}

// Noon divides the morning from the afternoon.
const Noon calendar.TimeOfDay = minutesPerDay / 2

// CutHalfDay splits a text that ends with words for the morning or the afternoon. It returns what comes
// before them, in lower case, and that half of the day. Otherwise it returns the text and the whole day.
func CutHalfDay(text string) (before string, hours calendar.Span, found bool) {
	match := halfDay.FindStringSubmatch(strings.ToLower(strings.Join(strings.Fields(text), " ")))
	switch {
	case match == nil:
		return text, calendar.Span{To: minutesPerDay}, false
	case match[2] != "":
		return match[1], calendar.Span{To: Noon}, true
	}
	return match[1], calendar.Span{From: Noon, To: minutesPerDay}, true
}
