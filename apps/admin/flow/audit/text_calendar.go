package audit

import (
	"cmp"
	"encoding/json"
	"strings"
	"unicode"

	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The trail stores an entry of the office's calendar as JSON. This file formats it as the
// calendar's own pages do.

func isOfCalendar(e queue.Traced) bool { return strings.HasPrefix(e.About, audittrail.AboutCalendar) }

// calendarSubject names an entry of the calendar by its days and what it does. Its sentence is left to the details.
func (m Model) calendarSubject(e queue.Traced) subject {
	var entry plan.CalendarEntry
	if err := json.Unmarshal([]byte(cmp.Or(e.To, e.From)), &entry); err != nil {
		return subject{thing: m.localize(phrase.T("trace.about.calendar"))}
	}
	if entry.What != plan.OnlySentence {
		entry.Sentence = plan.Names{}
	}
	return subject{thing: m.calendarLine(entry)}
}

// calendarValue formats a whole calendar entry, with its sentence in every language, since only a
// translation may have changed.
func (m Model) calendarValue(v string) phrase.Text {
	var entry plan.CalendarEntry
	if err := json.Unmarshal([]byte(v), &entry); err != nil {
		return phrase.T("trace.long_entry")
	}

	text := m.calendarLine(entry)
	for _, lang := range plan.Languages("") {
		if other := entry.Sentence.Only(lang); other != "" && other != entry.Sentence.In(m.lang) {
			text += " / " + other
		}
	}
	return phrase.Literal(text)
}

// calendarLine says when a calendar entry applies and what it does. It overwrites the IDs of
// removed things in e's lists with names.
func (m Model) calendarLine(e plan.CalendarEntry) string {
	for _, s := range []plan.Subjects{e.Who, e.Except, {Desks: e.StandIns}} {
		m.nameRemoved("sites", s.Sites)
		m.nameRemoved("units", s.Units)
		m.nameRemoved("departments", s.Departments)
		m.nameRemoved("services", s.Services)
		m.nameRemoved("desks", s.Desks)
	}

	effect := hourstext.Effect(m.plan, e, m.lang, func(n plan.Names) string { return n.In(m.lang) })
	// With a zero date for today, every date is written with its year.
	return capitalised(hourstext.When(e.When, calendar.Date{}, m.lang) + ", " + effect)
}

// nameRemoved replaces each ID that the plan no longer has with a name, which hourstext.Effect then
// prints unchanged.
func (m Model) nameRemoved[ID ~string](list string, ids []ID) {
	for i, id := range ids {
		if _, known := m.currentName(list, string(id)); known {
			continue
		}

		name := m.nameOf(list, string(id))
		if list == "desks" && m.formerNames["plan/desks/"+string(id)] != "" { // of "Desk 3", only the number is wanted
			name = strings.TrimFunc(name, func(r rune) bool { return !unicode.IsDigit(r) })
		}
		ids[i] = ID(name)
	}
}
