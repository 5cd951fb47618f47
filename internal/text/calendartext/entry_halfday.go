package calendartext

import (
	"regexp"
	"strings"

	"okienko/office/calendar"
)

var (
	// halfDay matches days that are followed by "in the morning" or "in the afternoon". It captures the
	// days, and then the words for the morning or else those for the afternoon.
	halfDay = regexp.MustCompile(`^(.+?),? (?:(rano|z rana|przed po[łl]udniem|(?:in the )?mornings?|[вуз]ранку|[ву]ранці|до обіду)|` +
		`(po ?po[łl]udniu|(?:in the )?afternoons?|після обіду|по обіді))$`)

	// endsInHour matches "wtorek 8" and "wtorek 8:30", after which "rano" only says which 8 is meant.
	endsInHour = regexp.MustCompile(` \d\d?(?::\d\d)?$`)
)

// ParseHalfDays parses days with a morning or an afternoon, such as "wtorek rano". Noon divides the
// two, so the caller must show the hours that result. It refuses a text in which the half day is only
// the beginning or the end of a longer time, such as "od wtorku rano".
func ParseHalfDays(text string, today calendar.Date) (When, bool) {
	const noon = minutesPerDay / 2

	found := halfDay.FindStringSubmatch(strings.ToLower(strings.Join(strings.Fields(text), " ")))
	if found == nil {
		return When{}, false
	}
	days, morning := found[1], found[2]

	w, ok := ParseWhen(days, today)
	if !ok || w.During.Valid() || endsInHour.MatchString(days) || !isDayByDay(normalise(days), w.Period) {
		return When{}, false
	}

	w.During = calendar.Span{From: noon, To: minutesPerDay}
	if morning != "" {
		w.During = calendar.Span{From: 0, To: noon}
	}
	return w, true
}
