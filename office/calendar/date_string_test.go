package calendar_test

import (
	"testing"

	"okienko/office/calendar"
)

func TestDateStringPadsItsNumbers(t *testing.T) {
	for want, date := range map[string]calendar.Date{
		"2026-11-23":  {Year: 2026, Month: 11, Day: 23},
		"0987-01-05":  {Year: 987, Month: 1, Day: 5},
		"0000-00-00":  {},
		"12345-01-05": {Year: 12345, Month: 1, Day: 5},
		"-001-12-31":  {Year: -1, Month: 12, Day: 31},
	} {
		if got := date.String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
