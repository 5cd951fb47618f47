package calendartext

import (
	"regexp"

	"okienko/office/calendar"
)

// lateDate matches a date from the 29th of a month on, such as "31.04", "30 lutego" and "29.02.2027".
// No hour is that high, so a match is never a time of day.
var lateDate = regexp.MustCompile(`(?:^|[^\d.:/])((?:29|3[01])(?: *\pL+|[./]\d\d?)(?:[ ./]\d{4})?)`)

// ErrorKey returns the catalogue key of the message for a text whose dates a form has refused. If the
// text has a date that does not exist, the message says so. Otherwise ErrorKey returns general, which
// is the form's own message.
func ErrorKey(text, general string) string {
	anyDay := calendar.Date{Year: 2000, Month: 1, Day: 1} // it does not matter for whether a date exists
	for _, found := range lateDate.FindAllStringSubmatch(normalise(text), -1) {
		date, ok := parsePartialDate(found[1])
		if !ok || date.month == 0 {
			continue
		}
		if _, exists := date.resolve(anyDay); !exists {
			return "dates.fault_impossible"
		}
	}
	return general
}
