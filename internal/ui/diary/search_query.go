package diary

import (
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/office/calendar"
	"okienko/office/plan"
)

const (
	keptDays        = 7  // how far back a date without a year may lie
	maxAbbreviation = 3  // the letters in a weekday's short name, such as "Wed"
	maxQueryWords   = 40 // more are a pasted text, in which it is not worth comparing each word with each service
)

// query is what the search field asks for: a contact, a code, or any of a day, a time and a service.
type query struct {
	parsed finder.Query // the text as package finder understands it
	day    calendar.Date
	words  string             // of a service, or a surname
	from   calendar.TimeOfDay // zero unless a time was typed

	dateError string // the key of a message, if the text has a date that does not exist
}

func (q query) hasWords() bool { return strings.ContainsFunc(q.words, textmatch.IsWordRune) }

// narrowsDay reports whether the query hides some of its day's appointments.
func (q query) narrowsDay() bool { return q.hasWords() || q.from != 0 || q.dateError != "" }

// parseQuery parses the search field. The result has the given day, unless the text names another.
func parseQuery(s session.Session, typed string, day calendar.Date) query {
	parsed := finder.ParseQuery(s, typed)
	q := query{day: day}
	if parsed.Text != "" && !parsed.IsIdentifier() {
		q = parseWords(s, typed, day)
		q.dateError = calendartext.ErrorKey(typed, "")
	}
	q.parsed = parsed
	return q
}

// parseWords parses a day, a time and a service in any order, as a resident says them.
func parseWords(s session.Session, typed string, day calendar.Date) query {
	words := session.WithoutPrepositions(typed)
	if len(words) > maxQueryWords {
		return query{day: day, words: strings.Join(words, " ")}
	}

	// Try the whole text as a date first, with and without its prepositions. Word by word, a month could be mistaken for a
	// service whose name begins alike.
	for _, whole := range []string{typed, strings.Join(words, " ")} {
		if q, dated := parseDay(s, whole); dated {
			return q
		}
	}

	var service, rest []string
	for _, word := range words {
		if meansService(s, word) {
			service = append(service, word)
		} else {
			rest = append(rest, word)
		}
	}

	// parseDay wants the day before the time. Turn 0 tries the words as typed. Turn 1 moves the first word to the end, so that
	// "10:00 tomorrow" becomes "tomorrow 10:00".
	for turn := range min(2, len(rest)) {
		turned := slices.Concat(rest[turn:], rest[:turn])
		if q, dated := parseDay(s, strings.Join(turned, " ")); dated {
			q.words = strings.Join(service, " ")
			return q
		}
	}

	// No day was typed. The last word may still be a time, and from is zero if it is not.
	text, from, _ := session.CutHour(strings.Join(rest, " "))
	// What is left may be a surname. With digits it is an unfinished code or date, and is ignored.
	if !hasDigit(text) {
		service = append(service, text)
	}
	return query{day: day, words: strings.Join(service, " "), from: from}
}

// parseDay parses a day, which a time may follow, as in "25.11" or "Friday 14". It first tries the
// whole text as a day, and then the text without its last word, if that word is a time. It returns
// false if neither is a day.
func parseDay(s session.Session, typed string) (query, bool) {
	text, from, timed := session.CutHour(typed)
	day, ok := searchedDay(s, typed)
	tookHourForYear := timed && day.Before(firstKeptDay(s)) // "25.11 14" is not in 2014
	if ok && !tookHourForYear {
		return query{day: day}, true
	}

	day, ok = searchedDay(s, text)
	return query{day: day, from: from}, ok
}

// firstKeptDay returns the earliest day that a date without a year can mean.
func firstKeptDay(s session.Session) calendar.Date { return s.Today().AddDays(-keptDays) }

func hasDigit(text string) bool { return strings.ContainsAny(text, "0123456789") }

// meansService reports whether a typed word is about a service. A word that fits a service's name always is. One that fits
// only a keyword must not also name a day or a month: "mon" is Monday, even if a service has the keyword "money".
func meansService(s session.Session, word string) bool {
	if hasDigit(word) {
		return false
	}

	if fitsService(s, word) {
		return true
	}

	_, isDay := searchedDay(s, word)
	_, isMonth := calendartext.ParseDate("1 "+word, s.Today())
	return !isDay && !isMonth && len(s.MatchingServices(word)) > 0
}

// fitsService reports whether words fit the name of a service.
func fitsService(s session.Session, words string) bool {
	return slices.ContainsFunc(s.Office.Plan.Services, func(v plan.Service) bool {
		return textmatch.MatchesPrefixes(v.Name.In(s.Lang), words)
	})
}

// searchedDay returns the day that words name, unless they are meant for a service.
func searchedDay(s session.Session, words string) (calendar.Date, bool) {
	if !hasDigit(words) && fitsService(s, words) {
		return calendar.Date{}, false
	}
	if day, ok := halfTypedDay(s, words); ok {
		return day, true
	}

	// A short word that finds a service is not taken for a day. Otherwise ParseFirstDay would take
	// "węd" for the English "Wed", while a Polish clerk is typing "wędkarska" (fishing).
	isShort := utf8.RuneCountInString(strings.TrimSpace(words)) <= maxAbbreviation
	if isShort && !hasDigit(words) && len(s.MatchingServices(words)) > 0 {
		return calendar.Date{}, false
	}
	return calendartext.ParseFirstDay(words, s.Today(), firstKeptDay(s))
}

// halfTypedDay returns the first day within a week whose name begins with the words.
func halfTypedDay(s session.Session, words string) (calendar.Date, bool) {
	if hasDigit(words) || strings.TrimSpace(words) == "" {
		return calendar.Date{}, false
	}
	for ahead := range daysPerWeek {
		if day := s.Today().AddDays(ahead); s.NamesDay(words, day) {
			return day, true
		}
	}
	return calendar.Date{}, false
}
