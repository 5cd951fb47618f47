package appointments

import (
	"slices"
	"strings"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/textmatch"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// minCodeDigits is how many digits begin a search by code.
const minCodeDigits = 3

// typedCode returns the digits of a whole or partial code, as typed or scanned.
func typedCode(typed string) (digits string, ok bool) {
	if code, scanned := booking.CodeOfScan(typed); scanned {
		return code, true
	}
	digits = strings.Join(strings.Fields(typed), "")
	return digits, digits != "" && strings.Trim(digits, "0123456789") == ""
}

// searchedCode returns the digits that the agenda searches for, if any.
func searchedCode(w part.Window) (string, bool) {
	digits, ok := typedCode(w.Question.Text)
	return digits, ok && len(digits) >= minCodeDigits
}

// findCode turns a search for a ticket into one for an appointment once a whole code or
// telephone number is typed.
func (m *Model) findCode(w part.Window) {
	digits, ok := typedCode(w.Question.Text)
	if (ok && len(digits) == booking.CodeDigits || m.typedPhone(w) != "") && m.IsInUse(w) {
		w.Question.Kind, w.Question.Appointment.Day = question.Agenda, m.today(w)
	}
}

// keptDays is how far back a date without a year may lie.
const keptDays = 7

// agendaSearch is what the agenda lists.
type agendaSearch struct {
	day   calendar.Date
	words string             // of a service
	from  calendar.TimeOfDay // zero unless a time was typed
}

// typedSearch reads the field. Day, time and service may come in any order, as a resident says them.
func (m *Model) typedSearch(w part.Window) agendaSearch {
	words := withoutPrepositions(w.Question.Text)
	for _, whole := range []string{w.Question.Text, strings.Join(words, " ")} { // first, since a month may begin like a service
		if search, dated := m.readDay(w, whole); dated {
			return search
		}
	}
	var matter, rest []string
	for _, word := range words {
		if m.meansService(w, word) {
			matter = append(matter, word)
		} else {
			rest = append(rest, word)
		}
	}
	for turn := range min(2, len(rest)) { // the second turn puts a leading time last
		if search, dated := m.readDay(w, strings.Join(slices.Concat(rest[turn:], rest[:turn]), " ")); dated {
			search.words = strings.Join(matter, " ")
			return search
		}
	}
	text, from, _ := cutHour(strings.Join(rest, " "))
	if !hasDigit(text) { // otherwise an unfinished code or date
		matter = append(matter, text)
	}
	return agendaSearch{w.Question.Appointment.Day, strings.Join(matter, " "), from}
}

// prepositions may stand before a day or a time, in any of the desk's languages.
var prepositions = strings.Fields("o w we na godz godz. at on о об у в на")

// withoutPrepositions returns the words that say what to look for. The last always does, since it may be unfinished.
func withoutPrepositions(typed string) (kept []string) {
	words := strings.Fields(typed)
	for i, word := range words {
		if i == len(words)-1 || !slices.Contains(prepositions, strings.ToLower(word)) {
			kept = append(kept, word)
		}
	}
	return kept
}

// readDay reads a day, which a time may follow.
func (m *Model) readDay(w part.Window, typed string) (agendaSearch, bool) {
	first := m.today(w).AddDays(-keptDays)
	text, from, timed := cutHour(typed)
	if day, ok := calendartext.ReadDate(typed, first); ok && (!timed || !day.Before(first)) { // "25.11 14" has no year
		return agendaSearch{day: day}, true
	}
	day, ok := calendartext.ReadDate(text, first)
	if !ok {
		day, ok = m.comingDay(w, text)
	}
	return agendaSearch{day: day, from: from}, ok
}

func hasDigit(text string) bool { return strings.ContainsAny(text, "0123456789") }

// searchedServices returns the services that words find.
func searchedServices(w part.Window, words string) []plan.Service {
	return part.Matching(w, words, w.Office.Plan.Services, func(s plan.Service) (plan.ServiceID, string) { return s.ID, s.Name.In(w.Lang) })
}

// meansService reports whether a typed word is about a service. Its name goes before the name of a day, but a mere
// keyword does not: "mon" is Monday, whatever "money" finds.
func (m *Model) meansService(w part.Window, word string) bool {
	if hasDigit(word) {
		return false
	}
	_, isDay := m.comingDay(w, word)
	_, isMonth := calendartext.ReadDate("1 "+word, m.today(w))
	return fitsService(w, word) || !isDay && !isMonth && len(searchedServices(w, word)) > 0
}

// fitsService reports whether words fit the name of a service.
func fitsService(w part.Window, words string) bool {
	return slices.ContainsFunc(w.Office.Plan.Services, func(s plan.Service) bool { return textmatch.Begins(s.Name.In(w.Lang), words) })
}

// comingDay returns the day within a week that words name, unless they fit a service.
func (m *Model) comingDay(w part.Window, words string) (calendar.Date, bool) {
	if hasDigit(words) || fitsService(w, words) {
		return calendar.Date{}, false
	}
	for ahead := range 7 {
		if day := m.today(w).AddDays(ahead); m.namesDay(w, words, day) {
			return day, true
		}
	}
	return calendar.Date{}, false
}
