package statistics

import (
	"strconv"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/stats"
)

// A report says what its figures cover, and why they may not be final. This file words those remarks, for
// the screen and for the files. m.shown holds the figures, and a business day is a day on which the office worked.

// coverage names the business days that the figures cover. It returns false if that goes without
// saying: the period is short and the records begin before it.
func (m Model) coverage() (_ string, matters bool) {
	p := periodOf(m.shown.Queries[parts])
	days := m.daysIn(p)
	if len(days) == 0 || p.days() <= maxChartDays && m.businessDays[0] <= p.from.String() {
		return "", false
	}
	worked := period{dateOf(days[0]), dateOf(days[len(days)-1])}
	return m.localize(phrase.Plural("figures.days_worked", len(days), "Period", worked.dates())), true
}

// periodText names the period in a report's heading.
func (m Model) periodText() phrase.Text {
	name := periodOf(m.shown.Queries[parts]).text()
	if days, matters := m.coverage(); matters {
		return phrase.Literal(m.localize(name) + " (" + days + ")")
	}
	return name
}

// warnings says why the figures are not final.
func (m Model) warnings() []phrase.Text {
	if !m.shown.isUnfinished {
		return append(m.gaps(), m.erasedNamesNote()...)
	}
	return append(append(m.gaps(), m.erasedNamesNote()...), m.asOf())
}

// beginningNote says on which day statistics begin, if the office has chosen one.
func (m Model) beginningNote() []phrase.Text {
	if m.shown.begins == "" {
		return nil
	}
	return []phrase.Text{BeginningText(m.shown.begins)}
}

// basisText says in a report what its figures are compared with, and on which day statistics begin.
func (m Model) basisText() phrase.Text {
	return phrase.Literal(i18n.LocalizeAll(m.env.Lang, append([]phrase.Text{m.comparisonText()}, m.beginningNote()...)))
}

// asOf says when the figures of an unfinished period were counted.
func (m Model) asOf() phrase.Text {
	key := "figures.unfinished"
	at := m.shown.at.Time().In(m.env.Zone)
	if periodOf(m.shown.Queries[detail]).months() == 1 {
		key = "figures.unfinished_month"
	}
	return phrase.T(key, "Date", i18n.DayOfMonth(m.env.Lang, at), "Time", phrase.Clock(at))
}

// gaps says how many days could not be read, if any.
func (m Model) gaps() []phrase.Text {
	if n := m.shown.reports[detail].Missing; n > 0 {
		return []phrase.Text{phrase.Plural("figures.missing", n)}
	}
	return nil
}

// erasedNamesNote returns a note for figures that are grouped by clerk, once the office has erased
// clerks' names from old days: "Names are kept since 4 March. Earlier days count in the row “no
// name”." Otherwise it returns nil.
func (m Model) erasedNamesNote() []phrase.Text {
	if m.shown == nil || m.namesErasedUntil == "" || m.shown.Queries[detail].By != stats.ByClerk {
		return nil
	}
	since := calendartext.FormatDate(dateOf(m.namesErasedUntil).AddDays(1))
	return []phrase.Text{phrase.T("names.kept_since", "Date", since, "Row", m.localize(phrase.T("names.none")))}
}

// timedFromCall says how many of the serving times include the way to the desk, if any do.
func (m Model) timedFromCall() []phrase.Text {
	all := &m.shown.reports[detail].All
	if all.FromCall == 0 {
		return nil
	}
	return []phrase.Text{phrase.T("figures.from_call_note", "Some", strconv.Itoa(all.FromCall), "All", strconv.Itoa(all.Serving.Count))}
}

// notTimed says how many visits were not timed, if there are any.
func (m Model) notTimed() []phrase.Text {
	all := &m.shown.reports[detail].All
	if all.Flagged == 0 {
		return nil
	}
	return []phrase.Text{phrase.T("figures.untimed_note", "Some", strconv.Itoa(all.Flagged), "All", strconv.Itoa(all.Visits))}
}
