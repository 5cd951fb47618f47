package hourstext

import (
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file formats a [Notice] as text. A full line has the form "DAYS: SUBJECTS – EFFECT. Except:
// EXCEPTIONS. ADDITIONS. SENTENCE", in which any part may be missing.

// Sentence formats a notice as one line, such as "Friday, 28 May: Cash desk – open 8:00–12:00".
// name formats the office's own names and sentences, so that a web page can mark their language.
// For plain text, pass [NamesIn].
func (a Audience) Sentence(n Notice, lang string, name func(plan.Names) string) string {
	n = n.withOtherDatesApart()
	line := a.SentenceWithoutDays(n, lang, name)
	if days := n.days(lang); days != "" {
		line = i18n.Localize(lang, phrase.T("differs.line", "Days", days, "What", line))
	}
	return capitalised(line)
}

func capitalised(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return text
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

// SentenceWithoutDays is Sentence without the days, for a list that names them itself.
func (a Audience) SentenceWithoutDays(n Notice, lang string, name func(plan.Names) string) string {
	w := formatter{plan: a.Days.Plan, site: a.Site, lang: lang, name: name}
	if except := a.exceptions(w, n); n.IsOnlySentence() && except != "" {
		return w.withSubjects(w.names(n.Subjects), join(" ", w.customText(n.Sentence), "("+except+")"))
	}

	parts := []string{a.effect(w, n), a.exceptions(w, n)}
	for _, more := range n.additions {
		parts = append(parts, capitalised(a.formatPart(w, n, more)), a.exceptions(w, more))
	}
	return w.withSubjects(w.names(n.Subjects), join(". ", join(". ", parts...), w.customText(n.Sentence)))
}

// withOtherDatesApart removes from a line's listed days the days that it excepts altogether, and
// moves them to its additions. "14 June and 16 June: open. Except: 16 June – closed" would first
// call a closed day open.
func (n Notice) withOtherDatesApart() Notice {
	if len(n.dates) < 2 || n.gaps != nil || n.NoEnd {
		return n
	}

	var others, apart []Notice
	dates := slices.Clone(n.dates)
	for _, other := range n.others {
		i := slices.Index(dates, calendar.Range{From: other.First, To: other.Last})
		if i < 0 || len(dates) == 1 || !slices.Equal(other.Services, n.Services) {
			others = append(others, other)
			continue
		}
		dates = slices.Delete(dates, i, i+1)
		apart = append(apart, other)
	}
	if apart == nil {
		return n
	}

	n.Today = n.Today && dates[0].From == n.First
	n.First = dates[0].From
	n.Last = dates[len(dates)-1].To
	n.dates = dates
	n.others = others
	n.additions = slices.Concat(apart, n.additions)
	return n
}

// exceptions formats the exceptions to a line: "Except: 15 June; Cash desk – open 9:00–11:00". It
// returns "" if there are none.
func (a Audience) exceptions(w formatter, line Notice) string {
	var parts []string
	for _, other := range line.others { // first, or a bare name before them would seem to share their hours
		parts = append(parts, a.formatPart(w, line, other))
	}

	for _, g := range line.gaps {
		names, days := w.names(g.subjects), w.dates(g.days)
		if names != "" && days != "" {
			days = "(" + days + ")"
		}
		words := join(" ", names, days)
		if effect := a.gapEffect(w, line, g); effect != "" {
			words = w.withSubjects(words, effect)
		}
		parts = append(parts, words)
	}

	if parts == nil {
		return ""
	}

	// A semicolon also separates names. If a part has such a list, each part becomes a sentence.
	if !slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(part, ";") }) {
		parts = []string{strings.Join(parts, "; ")}
	}
	for i, part := range parts {
		parts[i] = w.localize(phrase.T("differs.except", "Names", part))
	}
	return join(". ", parts...)
}

// formatPart formats an exception or an addition to a line. It includes the part's subjects and
// days only where they differ from the line's.
func (a Audience) formatPart(w formatter, line, part Notice) string {
	var names, days string
	if !slices.Equal(part.Subjects, line.Subjects) {
		names = w.names(part.Subjects)
	}
	if own := part.days(w.lang); own != line.days(w.lang) {
		days = own
	}
	if names != "" && days != "" {
		days = "(" + days + ")"
	}
	return w.withSubjects(join(" ", names, days), a.effect(w, part))
}

// dates lists some ranges of days.
func (w formatter) dates(ranges []calendar.Range) string {
	var texts []string
	for _, r := range ranges {
		text := i18n.DayOfMonth(w.lang, Noon(r.From))
		switch {
		case r.To.IsZero():
			text = w.localize(phrase.T("differs.from", "First", text))
		case r.From != r.To:
			text += " – " + i18n.DayOfMonth(w.lang, Noon(r.To))
		}
		texts = append(texts, text)
	}
	return w.list(texts)
}

// effect formats what a notice changes, including its duties and the need for an appointment.
func (a Audience) effect(w formatter, n Notice) string {
	// Whether an appointment is needed depends only on the services without an exception.
	if unexcepted := filter(n.Services, func(id plan.ServiceID) bool { return n.exceptionsFor(id) == 0 }); len(unexcepted) > 0 {
		n.Services = unexcepted
	}

	what := w.difference(n)
	switch {
	case a.omitsAppointmentNeed(n):
		what = a.byAppointment(w, n)
	case len(n.weekDuties) > 0:
		what = w.weekWithDuties(n)
	case len(n.Duties) > 0 && n.ForGood:
		what = w.localize(phrase.T("differs.closed_for_good_but", "Duties", w.duties(n)))
	case len(n.Duties) > 0:
		what = w.localize(phrase.T("differs.closed_but", "Duties", w.duties(n)))
	}
	return what
}

// formatter formats the parts of a line in one language, for the visitors of one building.
type formatter struct {
	plan *plan.Plan
	site plan.SiteID
	lang string
	name func(plan.Names) string // formats a text that the office has written
}

func (w formatter) localize(t phrase.Text) string { return i18n.Localize(w.lang, t) }

// customText formats a text that the office has written, or returns "" if it is empty.
func (w formatter) customText(text plan.Names) string {
	if text.Main() == "" {
		return ""
	}
	return w.name(text)
}

func (w formatter) names(subjects []plan.Names) string {
	names := make([]string, len(subjects))
	for i, subject := range subjects {
		names[i] = w.name(subject)
	}
	return strings.Join(names, "; ")
}

// withSubjects puts the subjects' names, if any, before what is said about them.
func (w formatter) withSubjects(names, what string) string {
	if names == "" {
		return what
	}
	return w.localize(phrase.T("differs.of", "Names", names, "What", what))
}

// join joins the parts that are not empty.
func join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), separator)
}

// difference formats the change itself, without days, subjects or the office's sentence.
func (w formatter) difference(n Notice) string {
	switch {
	case n.entry != nil && n.entry.What == plan.OfferedOnly:
		return w.season(n)
	case n.entry != nil: // the entry is only a sentence, which the caller adds
		return ""
	case n.isWeekly():
		return w.newWeek(n.week)
	case n.Place.Moved:
		return w.place(n.Place)
	case n.onlyAccess:
		return w.localize(n.access.text())
	case n.Hours.Valid() && n.hasRange():
		return join(", ", w.hoursOn(n.weekdays, n.Hours), w.localize(n.access.text()))
	case n.ForGood:
		return w.localize(phrase.T("differs.closed_for_good"))
	}
	return join(", ", w.hours(n.Hours), w.localize(n.access.text()))
}

// hasRange reports whether a notice has days that it does not name one by one.
func (n Notice) hasRange() bool {
	if n.dates == nil {
		return n.First != n.Last
	}
	return slices.ContainsFunc(n.dates, func(r calendar.Range) bool { return r.From != r.To })
}

// hours returns "open 8:00–12:00", or "closed" for the zero span.
func (w formatter) hours(s calendar.Span) string {
	if !s.Valid() {
		return w.localize(phrase.T("differs.closed"))
	}
	return w.localize(phrase.T("differs.open", "Hours", calendartext.FormatHours(s)))
}

// hoursOn formats the hours of some weekdays, or of all working days if weekdays is nil.
func (w formatter) hoursOn(weekdays []time.Weekday, s calendar.Span) string {
	if weekdays == nil {
		return w.localize(phrase.T("differs.open_working_days", "Hours", calendartext.FormatHours(s)))
	}
	if last := len(weekdays) - 1; last > 1 && int(weekdays[last]-weekdays[0]) == last { // in a row
		return i18n.Weekday(w.lang, weekdays[0]) + "–" + i18n.Weekday(w.lang, weekdays[last]) + " " + w.hours(s)
	}
	return w.weekdays(calendar.Period{Weekdays: weekdays}) + " " + w.hours(s)
}

// place formats a room, after its address or the name of its building if that is another one.
func (w formatter) place(at plan.Place) string {
	building := at.Address
	if site, _ := w.plan.Site(at.Site); site.ID != w.site && building == "" {
		building = w.customText(site.Name)
	}
	return join(", ", building, w.room(at.Room))
}

func (w formatter) room(room string) string {
	if room == "" {
		return ""
	}
	return w.localize(i18n.Room(room))
}

// maxDutyNames is how many names a closed building's sentence gives for one duty.
const maxDutyNames = 3

// duties lists the duties of a closed building with their hours, followed by their sentences.
func (w formatter) duties(closure Notice) string {
	var parts, sentences []string
	for _, n := range closure.Duties {
		names := w.names(n.Subjects[:min(len(n.Subjects), maxDutyNames)])
		if len(n.Subjects) > maxDutyNames {
			names = w.localize(phrase.T("differs.among_others", "Names", names))
		}

		hours := calendartext.FormatHours(n.Hours)
		if closure.skipsDays {
			hours = w.hoursOn(closure.weekdays, n.Hours)
		}
		parts = append(parts, join(", ", names, hours, w.localize(n.access.text())))
		sentences = append(sentences, strings.TrimSuffix(w.customText(n.Sentence), "."))
	}
	return join(". ", strings.Join(parts, "; "), join(". ", slices.Compact(sentences)...))
}

// weekWithDuties formats a building's week whose closed days have duties. Those days come last,
// next to their duties.
func (w formatter) weekWithDuties(n Notice) string {
	var open, closed [7]string
	for day, c := range n.week {
		switch {
		case c.hours.Valid():
			open[day] = w.hours(c.hours)
		case c.hasHours:
			closed[day] = w.localize(phrase.T("differs.closed_but", "Duties", w.duties(Notice{Duties: n.weekDuties})))
		}
	}
	return join("; ", w.byWeekday(open), w.byWeekday(closed))
}

// days formats the days of n, such as "today" or "31 May – 4 June". It returns "" for a permanent
// change that already applies.
func (n Notice) days(lang string) string {
	localize := func(t phrase.Text) string { return i18n.Localize(lang, t) }
	first, last := i18n.DayOfMonth(lang, Noon(n.First)), i18n.DayOfMonth(lang, Noon(n.Last))

	switch {
	case n.entry != nil:
		return n.daysOfEntry(lang)
	case n.rule != nil:
		return When(*n.rule, n.First, lang)
	case len(n.dates) > 1:
		return n.listedDays(lang)
	case n.ForGood && (n.Today || n.hasBegun):
		return ""
	case n.Kind == OfNewWeek, n.ForGood:
		return localize(phrase.T("differs.from", "First", first))
	case n.NoEnd && n.Today:
		return localize(phrase.T("differs.further_notice"))
	case n.NoEnd:
		return localize(phrase.T("differs.from", "First", first)) + " " + localize(phrase.T("differs.further_notice"))
	case n.Today && n.First == n.Last:
		return localize(phrase.T("differs.today"))
	case n.Today && n.beganEarlier():
		return localize(phrase.T("differs.until", "Last", last))
	case n.Today:
		return localize(phrase.T("differs.from_today", "Last", last))
	case n.First == n.Last:
		return i18n.ShortDate(lang, Noon(n.First))
	}
	return first + " – " + last
}

// beganEarlier reports whether the entry of a notice already applied before the notice's first day.
func (n Notice) beganEarlier() bool {
	if n.source == nil {
		return false
	}
	days, found := n.source.When.RangeOf(n.First)
	return found && days.From.Before(n.First)
}

// listedDays formats n.dates as a list.
func (n Notice) listedDays(lang string) string {
	w := formatter{lang: lang}
	var texts []string
	for _, r := range n.dates {
		one := Notice{
			First: r.From,
			Last:  r.To,
			Today: n.Today && r.From == n.First,
			NoEnd: n.NoEnd && r.To == n.Last,
		}
		if r.From == r.To && !one.Today { // a weekday's comma would blur the list
			texts = append(texts, w.dates([]calendar.Range{r}))
		} else {
			texts = append(texts, one.days(lang))
		}
	}
	return w.list(texts)
}

// daysOfEntry formats the coming range and the hours of n.entry. An entry that already applies
// every day for good needs no days.
func (n Notice) daysOfEntry(lang string) string {
	e := n.entry
	days := ""
	n.entry = nil // so that n.days formats the dates, and does not call this method again
	n.NoEnd = n.NoEnd && e.When.FurtherNotice

	switch {
	case len(e.When.Weekdays) > 0 && len(e.When.Nth) == 0:
		period := e.When
		period.Days = []calendar.Range{{From: n.First, To: n.Last}}
		if !e.When.HasEnd() {
			period.Days = e.When.Days
		}
		days = When(period, n.First, lang)
	case !e.IsLasting():
		days = n.days(lang)
	case !n.Today:
		days = i18n.Localize(lang, phrase.T("differs.from", "First", i18n.DayOfMonth(lang, Noon(n.First))))
	}
	return join(", ", days, During(e.During, lang))
}

// NamesIn returns the function for Sentence that writes names as plain text.
func NamesIn(lang string) func(plan.Names) string {
	return func(n plan.Names) string { return n.In(lang) }
}
