package hours

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/office/calendar"
)

func TestTheLineAboutTheComingWeek(t *testing.T) {
	usual, short := calendar.Span{From: 8 * 60, To: 16 * 60}, calendar.Span{From: 7 * 60, To: 13 * 60}
	days := func(text string) (all []calendar.Date) {
		for part := range strings.FieldsSeq(text) {
			all = append(all, calendartext.ReadDays(part, calendar.Date{Year: 2027, Month: time.January, Day: 1})...)
		}
		return all
	}
	for _, c := range []struct{ name, today, off, short, want string }{
		{"an ordinary weekend", "11.06", "", "", ""},
		{"a holiday on a Sunday", "12.08", "", "", ""},
		{"eight days ahead", "10.06", "18.06", "", ""},
		{"the last short day", "18.06", "", "16-18.06", ""},
		{"seven days ahead", "11.06", "18.06", "", "Friday, 18 June: closed"},
		{"a holiday and its bridge", "24.05", "28.05", "", "27 May – 28 May: closed"},
		{"a heat wave", "14.06", "", "16-18.06 21-22.06", "16 June – 22 June: open 7:00–13:00 on working days"},
		{"a day off within it", "16.06", "21.06", "16-18.06 22.06", "Monday, 21 June: closed"},
		{"a working Saturday", "14.06", "", "19.06 21.06", "Saturday, 19 June: open 7:00–13:00"},
		{"one between days off", "14.06", "18.06 21.06", "19.06", "Friday, 18 June: closed"},
	} {
		office := calendar.Calendar{Week: calendar.Week{{}, usual, usual, usual, usual, usual, {}}}
		for _, d := range days(c.off) {
			office.Closures = append(office.Closures, calendar.Closure{Date: d})
		}
		for _, d := range days(c.short) {
			office.Special = append(office.Special, calendar.Special{Date: d, Hours: short})
		}
		if got := strings.Join(strings.Fields(Ahead(office, days(c.today)[0], "en")), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
