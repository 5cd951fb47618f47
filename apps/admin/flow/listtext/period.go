package listtext

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
)

// The date of an event is parsed by package calendartext, like a date that is typed into a field.
// This file first rewrites the forms that tables and posters use into forms that the parser knows.

// readPeriod parses a day or a range of days, with optional hours. It returns false unless the
// first day is given by its date: "jutro" (tomorrow) in a pasted post, or a time alone, may mean
// any day.
func readPeriod(text string, today calendar.Date) (calendartext.Period, bool) {
	const week = 7 // days

	text = asTyped(text)
	p, ok := calendartext.ParsePeriod(text, today)
	if ok && p.From.Date.Before(today.AddDays(week)) {
		// A day that moves by a week when today does was not named by its date.
		later, _ := calendartext.ParsePeriod(text, today.AddDays(week))
		ok = later.From.Date != p.From.Date.AddDays(week)
	}
	return p, ok && !p.From.Date.IsZero()
}

// cellMarks blanks out the separators of cells, and brackets.
var cellMarks = strings.NewReplacer(";", " ", "|", " ", "(", " ", ")", " ")

// asTyped rewrites a date from a table or a poster as it would be typed into a field:
// "16.04 – g. 18:00:00; 20:00" becomes "16.04 godz. 18:00 - 20:00". Other words stay as they are.
func asTyped(text string) string {
	var typed strings.Builder
	parts := partsOf(text)
	end := 0
	for i, p := range parts {
		joint := text[end:p.Lead.From]
		switch {
		case i == 0:
		case strings.TrimSpace(joint) == ";" && areEndsInCells(parts[i-1], p):
			joint = " - "
		case dashes.MatchString(joint) && describesDay(parts, i):
			joint = dashes.ReplaceAllString(joint, " ")
		}
		typed.WriteString(joint + typedPart(text, p))
		end = p.To
	}

	// With the full stop of its sentence, "godz. 18." would be read as a year.
	if tail := text[end:]; tail != "." {
		typed.WriteString(tail)
	}
	return cellMarks.Replace(typed.String())
}

// typedPart returns a part with its lead, without seconds and without the abbreviations that a
// field does not know.
func typedPart(text string, p timescan.Part) string {
	lead := text[p.Lead.From:p.From]
	words := p.In(text)
	switch {
	case p.Kind == timescan.Weekday && !p.IsRepeated:
		words = p.Weekday.String() + " "
	case p.Kind == timescan.Clock && strings.Count(words, ":") == 2:
		words = strings.TrimSuffix(words, ":00")
	}
	if p.HasHourWord {
		lead = " " + p.Preposition + " godz. "
	}
	return lead + words
}

// areEndsInCells reports whether the parts of two neighbouring cells are a beginning and an end.
func areEndsInCells(first, second timescan.Part) bool {
	if second.Kind == timescan.Clock {
		return first.Kind == timescan.Clock && !first.IsBare && !second.IsBare
	}
	return second.Year != 0 && (first.Year != 0 || first.Kind == timescan.Clock)
}

// describesDay reports whether part i is the weekday or the first hour of the day before it, as in
// "16.04 – piątek" and "16.04 – godz. 18". A dash before such a part begins no range.
func describesDay(parts []timescan.Part, i int) bool {
	if parts[i].Kind == timescan.Weekday {
		return i+1 == len(parts) || parts[i+1].Kind != timescan.Date
	}
	mayBeginName := parts[i].IsBare && parts[i].Lead.From == parts[i].From // "16.04 – 5-6 klasa"
	return isClock(parts[i]) && !mayBeginName && !slices.ContainsFunc(parts[:i], isClock)
}

// isDate reports whether all of text is a period that readPeriod accepts.
func isDate(text string, today calendar.Date) bool {
	if len(text) > maxDateLength {
		return false
	}
	_, ok := readPeriod(text, today)
	return ok
}
