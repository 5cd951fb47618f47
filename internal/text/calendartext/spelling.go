package calendartext

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"okienko/office/calendar"
)

var (
	ordinal         = regexp.MustCompile(`(\d)(?:st|nd|rd|th)\b(?: of\b)?`)
	twelveHourTime  = regexp.MustCompile(`\b(\d\d?)(?:[:.](\d\d))? ?([ap])\.?m\b\.?`)
	twelveHourRange = regexp.MustCompile(`(^|[ ,])(\d\d?)((?:[:.]\d\d)? ?(?:-|to) ?)(\d\d?)((?:[:.]\d\d)? ?p\.?m\b)`)
	monthFirst      = regexp.MustCompile(`(^|\pL,? |- ?)(january|february|march|april|may|june|july|august|september|october|november|december|` +
		`jan|feb|mar|apr|jun|jul|aug|sept?|oct|nov|dec) (\d\d?(?: ?- ?\d\d?)?)($|[ ,-])`)
	friday    = regexp.MustCompile(`п['’ʼ]ятниц\pL+`) // its apostrophe would end a word
	shortHour = regexp.MustCompile(`(godz|год)\.(\d)`)
)

// plainDates normalises text, and rewrites as numbers what the readers of dates and times would not know:
// "January 4th, 3 pm" becomes "4 january, 15:00".
func plainDates(text string, today calendar.Date) string {
	text = ordinal.ReplaceAllString(normalise(text), "$1")
	text = twelveHourRange.ReplaceAllStringFunc(text, func(hours string) string { // "2-5 pm", but "9-5 pm"
		part := twelveHourRange.FindStringSubmatch(hours)
		from, _ := strconv.Atoi(part[2])
		to, _ := strconv.Atoi(part[4])
		if from%12 >= to%12 || from > 12 {
			return hours
		}
		return part[1] + strconv.Itoa(from%12+12) + strings.Join(part[3:], "")
	})
	text = twelveHourTime.ReplaceAllStringFunc(text, func(clock string) string {
		part := twelveHourTime.FindStringSubmatch(clock)
		hour, _ := strconv.Atoi(part[1])
		if hour > 12 {
			return clock
		}
		hour %= 12
		if part[3] == "p" {
			hour += 12
		}
		return fmt.Sprintf("%d:%02s", hour, part[2])
	})
	for range 2 { // the ends of a range share its hyphen
		text = monthFirst.ReplaceAllString(text, "$1$3 $2$4")
	}
	text = shortHour.ReplaceAllString(friday.ReplaceAllString(text, "friday"), "$1 $2")
	text, _ = replaceWords(text, func(word string) (string, bool) {
		switch word {
		case "wczoraj", "yesterday", "вчора", "учора":
			return Date(today.AddDays(-1)), true
		case "dnia", "dniu", "dniach":
			return "", true
		}
		return word, true
	})
	return text
}
