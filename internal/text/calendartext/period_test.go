package calendartext

import (
	"testing"

	"okienko/office/calendar"
)

func TestPeriodsAsPeopleWriteThem(t *testing.T) {
	monday := calendar.Date{Year: 2026, Month: 12, Day: 28}
	said := func(m Moment) string {
		switch {
		case m.Timed:
			return Date(m.Date) + " " + Time(m.Time)
		case m.Date.IsZero():
			return ""
		}
		return Date(m.Date)
	}
	for text, want := range map[string]string{
		"9 stycznia 2027, godz. 18.00":         "9.01.2027 18:00>",
		"2027-01-04":                           "4.01.2027>",
		"4-15 stycznia":                        "4.01.2027>15.01.2027",
		"w dniach 4–15 I 2027 r.":              "4.01.2027>15.01.2027",
		"od 4 do 10.01":                        "4.01.2027>10.01.2027",
		"4.01-15.01":                           "4.01.2027>15.01.2027",
		"2027-01-04 - 2027-01-15":              "4.01.2027>15.01.2027",
		"20-31 grudnia":                        "20.12.2026>31.12.2026",
		"20.12 - 6.01":                         "20.12.2026>6.01.2027",
		"jutro 8-14":                           "29.12.2026 8:00>29.12.2026 14:00",
		"jutro w godz. 8.00–14.10":             "29.12.2026 8:00>29.12.2026 14:10",
		"4 stycznia od godz. 8 do godz. 14":    "4.01.2027 8:00>4.01.2027 14:00",
		"4.01.2027 8:00–14:00":                 "4.01.2027 8:00>4.01.2027 14:00",
		"4.01 8:00 - 15.01":                    "4.01.2027 8:00>15.01.2027",
		"jutro do 14:00":                       "29.12.2026>29.12.2026 14:00",
		"8-14":                                 "28.12.2026 8:00>28.12.2026 14:00",
		"31.12 20-2":                           "31.12.2026 20:00>1.01.2027 2:00",
		"od piątku 22:00 do poniedziałku 6:00": "1.01.2027 22:00>4.01.2027 6:00",
		"від 4 до 15 січня":                    "4.01.2027>15.01.2027",
		"do 15 stycznia":                       ">15.01.2027",
		"15-4 stycznia":                        "", "15.01-4.01": "", "pojutrze - jutro": "", "4-15 stycznia 8-14": "", "4-": "", "-": "", "4-32.01": "", "4.01-15.13": "",
	} {
		var got string
		if p, ok := ReadPeriod(text, monday); ok {
			got = said(p.From) + ">" + said(p.Until)
		}
		if got != want {
			t.Errorf("%q is %q, want %q", text, got, want)
		}
	}
}
