package hours

import (
	"strings"
	"unicode"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Sentence says a notice in one line, such as "Friday, 28 May: Cash desk – open 8:00–12:00". name writes the office's own
// words, so that a web page can mark their language.
func (a Audience) Sentence(n Notice, lang string, name func(plan.Names) string) string {
	line := []rune(i18n.Say(lang, phrase.T("differs.line", "Days", n.days(lang), "What", a.What(n, lang, name))))
	line[0] = unicode.ToUpper(line[0])
	return string(line)
}

// What is Sentence without the days, for a list that names them itself.
func (a Audience) What(n Notice, lang string, name func(plan.Names) string) string {
	what := i18n.Say(lang, n.what())
	if site, _ := a.Days.Plan.Site(n.Place.Site); n.Place.Moved && site.ID != a.Site {
		what = strings.TrimSuffix(name(site.Name)+", "+what, ", ")
	}
	if len(n.Subjects) == 0 {
		return what
	}
	names := make([]string, len(n.Subjects))
	for i, subject := range n.Subjects {
		names[i] = name(subject)
	}
	return i18n.Say(lang, phrase.T("differs.of", "Names", strings.Join(names, "; "), "What", what))
}

func (n Notice) what() phrase.Text {
	switch hours := calendartext.Hours(n.Hours); {
	case n.Place.Moved && n.Place.Room == "":
		return phrase.Text{}
	case n.Place.Moved:
		return phrase.T("hall.room", "Room", n.Place.Room)
	case !n.Hours.Valid():
		return phrase.T("differs.closed")
	case n.First != n.Last:
		return phrase.T("differs.open_working_days", "Hours", hours)
	default:
		return phrase.T("differs.open", "Hours", hours)
	}
}

func (n Notice) days(lang string) string {
	last := i18n.DayOfMonth(lang, Noon(n.Last))
	switch {
	case n.Today && n.First == n.Last:
		return i18n.Say(lang, phrase.T("differs.today"))
	case n.Today:
		return i18n.Say(lang, phrase.T("differs.from_today", "Last", last))
	case n.First == n.Last:
		return i18n.ShortDate(lang, Noon(n.First))
	}
	return i18n.DayOfMonth(lang, Noon(n.First)) + " – " + last
}

// In returns the function for Sentence that writes names as plain text.
func In(lang string) func(plan.Names) string {
	return func(n plan.Names) string { return n.In(lang) }
}
