package source

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"
)

func holidayFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile("testdata/holidays/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func holidaysIn(file, zone string, year int, month time.Month, day int) (string, error) {
	loc, _ := time.LoadLocation(zone)
	h, err := ReadHolidays([]byte(file), "", time.Date(year, month, day, 23, 30, 0, 0, loc), loc)
	all := []string{fmt.Sprint(h.Timed, " timed")}
	for _, d := range h.Days {
		all = append(all, d.Date.String()+" "+d.Name+map[bool]string{true: "?"}[d.Observance])
	}
	return strings.Join(all, ", "), err
}

func TestHolidaysAsCalendarsExportThem(t *testing.T) {
	for name, want := range map[string]string{
		"google.ics": "0 timed, 2026-12-25 Christmas Day, 2027-02-14 Valentine’s Day?, 2027-03-28 Easter Sunday, 2027-08-30 Summer Bank Holiday",
		// Rules end with the last Good Friday, or its absence in 2029 would go unnoticed.
		"outlook.ics": "1 timed, 2026-12-25 Christmas, 2026-12-26 Christmas, 2027-03-26 Good Friday, 2027-06-03 Spring holiday, 2027-12-25 Christmas, " +
			"2027-12-26 Christmas, 2028-04-14 Good Friday, 2028-05-29 Spring holiday, 2028-12-25 Christmas, 2028-12-26 Christmas",
	} {
		for _, zone := range []string{"Europe/London", "Europe/Kyiv", "Pacific/Auckland", "Pacific/Honolulu"} {
			if got, err := holidaysIn(holidayFile(t, name), zone, 2026, 12, 25); got != want || err != nil {
				t.Errorf("%s in %s: %s, %v, want %s", name, zone, got, err, want)
			}
		}
	}
}

func TestRulesAloneAreFollowedForFiveYears(t *testing.T) {
	got, err := holidaysIn(holidayFile(t, "outlook.ics"), "Europe/London", 2029, 12, 26)
	if !strings.HasPrefix(got, "1 timed, 2029-12-26 Christmas, 2030-05-27 Spring") || !strings.HasSuffix(got, "2033-12-26 Christmas") || err != nil {
		t.Errorf("%s, %v, want the moved days, and Christmas until 2033", got, err)
	}
}

func TestFilesThatGiveNoHolidays(t *testing.T) {
	google, outlook := holidayFile(t, "google.ics"), holidayFile(t, "outlook.ics")
	var unread UnreadEvent
	if _, err := holidaysIn(google, "UTC", 2027, 8, 31); !errors.Is(err, ErrNoHolidays) {
		t.Errorf("an old file: %v, want ErrNoHolidays", err)
	}
	if _, err := holidaysIn(strings.Replace(google, "DATE:20261225", "DATE:25.12.2026", 1), "UTC", 2026, 1, 1); !errors.As(err, &unread) || unread.Title != "Christmas Day" {
		t.Errorf("a wrong date: %v, want an UnreadEvent for Christmas Day", err)
	}
	if _, err := holidaysIn(strings.Replace(outlook, "DATE:20270327", "DATE:20990327", 1), "UTC", 2026, 1, 1); !errors.Is(err, ErrManyHolidays) {
		t.Errorf("an event of many years: %v, want ErrManyHolidays", err)
	}
	for _, file := range []string{"", google[:len(google)/2], "PK\x03\x04", "<html>Sign in</html>"} {
		if got, err := holidaysIn(file, "UTC", 2026, 1, 1); err == nil {
			t.Errorf("%.20q gives %s, want an error", file, got)
		}
	}
}

func holidayCalendar(events ...string) string {
	file := "BEGIN:VCALENDAR\n"
	for _, e := range events {
		file += "BEGIN:VEVENT\n" + strings.ReplaceAll(e, "|", "\n") + "\nEND:VEVENT\n"
	}
	return file + "END:VCALENDAR\n"
}

func TestYearlyHolidaysEndInTheSameYear(t *testing.T) {
	// However it is written, Easter runs from 2027 to the last year.
	forms := map[string]func(last int) []string{
		"moved": func(last int) []string {
			all := []string{"UID:e|SUMMARY:Easter|DTSTART;VALUE=DATE:20270406|RRULE:FREQ=YEARLY"}
			for year := 2027; year <= last; year++ {
				all = append(all, fmt.Sprintf("UID:e|SUMMARY:Easter|RECURRENCE-ID;VALUE=DATE:%d0406|DTSTART;VALUE=DATE:%[1]d0410", year))
			}
			return all
		},
		"added dates": func(last int) []string {
			e := "UID:e|SUMMARY:Easter|DTSTART;VALUE=DATE:20270406"
			for year := 2028; year <= last; year++ {
				e += fmt.Sprintf("|RDATE;VALUE=DATE:%d0410", year)
			}
			return []string{e}
		},
		"a rule that ends": func(last int) []string {
			return []string{fmt.Sprintf("UID:e|SUMMARY:Easter|DTSTART;VALUE=DATE:20270406|RRULE:FREQ=YEARLY;UNTIL=%d0430", last)}
		},
	}
	for name, easter := range forms {
		for _, last := range []int{2029, 2035} {
			file := holidayCalendar(append(easter(last), "UID:c|SUMMARY:Christmas|DTSTART;VALUE=DATE:20271225|RRULE:FREQ=YEARLY")...)
			got, err := holidaysIn(file, "UTC", 2027, 1, 1)
			want := last - 2026
			if name == "a rule that ends" {
				want = min(want, HolidayYears)
			}
			if strings.Count(got, "Easter") != want || strings.Count(got, "Christmas") != want || err != nil {
				t.Errorf("%s until %d: got %s, %v; want %d years of both", name, last, got, err, want)
			}
		}
	}
}

func TestObservancesAreToldFromDaysOff(t *testing.T) {
	for about, want := range map[string]bool{
		"DESCRIPTION:Local Observance - a saint's day.":                   true,
		"DESCRIPTION:United Nations observance":                           true,
		"DESCRIPTION:Season - the longest day.":                           true,
		"DESCRIPTION:Christian - It is not a public holiday.":             true,
		"DESCRIPTION:Ten dzień nie jest ustawowo wolnym od pracy.":        true,
		"CATEGORIES:Observances":                                          true,
		"DESCRIPTION:Bank Holiday - its observance is moved to a Monday.": false,
		"DESCRIPTION:Public holiday and religious observance":             false,
		"DESCRIPTION:Non-working day":                                     false,
		"DESCRIPTION:Неробочий день":                                      false,
		"CATEGORIES:Holidays":                                             false,
	} {
		got, err := holidaysIn(holidayCalendar("UID:1|SUMMARY:Day|DTSTART;VALUE=DATE:20270423|"+about), "UTC", 2027, 1, 1)
		if strings.HasSuffix(got, "?") != want || err != nil {
			t.Errorf("%s: got %s, %v; want an observance: %t", about, got, err, want)
		}
	}
}
