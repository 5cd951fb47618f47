package session

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/search"
	"okienko/internal/text/textmatch"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// FormatHour formats a time of day.
func FormatHour(t calendar.TimeOfDay) string { return calendartext.FormatTime(t) }

// CallingCode returns the country code that is assumed for a telephone number typed without one.
func (s Session) CallingCode() string { return s.Office.Plan.CallingCode() }

// FormatPhone returns a stored number as it is dialled and typed in this office. Polish numbers are
// stored without their calling code, so an office abroad needs it added.
func (s Session) FormatPhone(stored string) string {
	if stored == "" || stored[0] == '+' || s.CallingCode() == "48" {
		return GroupPhone(stored)
	}
	return "+48 " + GroupPhone(stored)
}

// NamesDay reports whether half-typed words, such as "czw" (Thursday) or "jut" (tomorrow),
// begin a date's name in the window's language.
func (s Session) NamesDay(typed string, d calendar.Date) bool {
	name := s.DayName(d)
	switch d {
	case s.Today():
		name += " " + s.Localize(phrase.T("agenda.typed_today"))
	case s.Today().AddDays(1):
		name += " " + s.Localize(phrase.T("agenda.typed_tomorrow"))
	}
	return textmatch.MatchesPrefixes(name, typed)
}

// prepositions may precede a day or a time, in any of the staff's languages.
var prepositions = strings.Fields("o w we na godz godz. godzinie at on for год год. о об у в на")

// WithoutPrepositions returns the typed words without prepositions. The last word always stays, since it may be
// unfinished: "w" may become "wtorek".
func WithoutPrepositions(typed string) (kept []string) {
	words := calendartext.SplitWords(typed)
	for i, word := range words {
		if i == len(words)-1 || !slices.Contains(prepositions, strings.ToLower(word)) {
			kept = append(kept, word)
		}
	}
	return kept
}

// CutHour splits typed text that ends with a time of day, such as "Friday 14" or "Friday after
// 14". If it does not, CutHour returns the whole text and false.
func CutHour(typed string) (before string, hour calendar.TimeOfDay, found bool) {
	words := strings.Fields(typed)
	if len(words) == 0 {
		return typed, 0, false
	}
	hour, found = calendartext.ParseTime(words[len(words)-1])
	if !found {
		return typed, 0, false
	}

	words = words[:len(words)-1]
	if IsLowerBound(typed) {
		words = words[:len(words)-1]
	}
	return strings.Join(words, " "), hour, true
}

// IsLowerBound reports whether the last word of a text follows "after", in any of the staff's languages.
func IsLowerBound(typed string) bool {
	words := strings.Fields(strings.ToLower(typed))
	return len(words) > 1 && slices.Contains([]string{"po", "after", "після"}, words[len(words)-2])
}

// MatchingServices returns the services that words find by name, and then by keyword. If there are none, it returns the
// best matches of the looser search that the web pages use.
func (s Session) MatchingServices(typed string) []plan.Service {
	p := &s.Office.Plan
	return search.Matching(p, typed, p.Services, func(v plan.Service) (plan.ServiceID, string) { return v.ID, v.Name.In(s.Lang) })
}
