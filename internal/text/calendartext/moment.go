package calendartext

import (
	"slices"
	"strings"

	"okienko/office/calendar"
)

// Moment is a date with an optional time of day.
type Moment struct {
	Date  calendar.Date
	Time  calendar.TimeOfDay
	Timed bool
}

// ReadMoment parses a day and, after it, an optional time: "24.12", "24 grudnia o 18", "jutro 9.30",
// "w sobotę, godz. 17:00". A time with a colon and no day is today's.
func ReadMoment(text string, today calendar.Date) (Moment, bool) {
	parts := slices.DeleteFunc(strings.Fields(strings.ReplaceAll(normalise(text), ",", " ")), func(word string) bool {
		word = strings.TrimSuffix(word, ".")
		return hourWords[word] || atWords[word] || fromWords[word] || toWords[word]
	})
	if len(parts) == 0 {
		return Moment{}, false
	}
	last, day := parts[len(parts)-1], strings.Join(parts[:len(parts)-1], " ")
	year := len(last) == 4 && !strings.ContainsAny(last, ":.")
	if t, timed := ReadTime(last); timed && !year {
		if day == "" && strings.Contains(last, ":") {
			return Moment{today, t, true}, true
		}
		if d, ok := readDay(day, today); ok {
			return Moment{d, t, true}, true
		}
	}
	d, ok := readDay(strings.Join(parts, " "), today)
	return Moment{Date: d}, ok
}

// atWords may precede a day or a time, and are ignored.
var atWords = map[string]bool{"o": true, "we": true, "at": true, "on": true, "о": true, "об": true, "у": true, "в": true}

// daysAhead holds the words for today and the next two days.
var daysAhead = map[string]int{
	"dziś": 0, "dzis": 0, "dzisiaj": 0, "today": 0, "сьогодні": 0,
	"jutro": 1, "jutra": 1, "tomorrow": 1, "завтра": 1, "pojutrze": 2, "післязавтра": 2,
}

// readDay is like ReadDate, and also reads "jutro" and the name of a weekday in any case.
func readDay(text string, today calendar.Date) (calendar.Date, bool) {
	if n, known := daysAhead[text]; known {
		return today.AddDays(n), true
	}
	const stem = 4 // letters that no ending changes
	if word := []rune(text); !strings.ContainsAny(text, " 0123456789") {
		for n := range 7 {
			if d := today.AddDays(n); isWeekday(string(word[:min(len(word), stem)]), d.Weekday()) {
				return d, true
			}
		}
	}
	return ReadDate(text, today)
}
