package audit

import (
	"cmp"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// contactUse returns the purpose for which residents' contacts were read, or "" if the entry is
// about something else. The path of such an entry is "contact/USE/WHAT".
func contactUse(e queue.Traced) audittrail.ContactUse {
	if path := strings.Split(e.About, "/"); len(path) > 2 && path[0] == "contact" {
		return audittrail.ContactUse(path[1])
	}
	return ""
}

// isOfSurnames reports whether an entry is about the surnames of a department's week or day.
func isOfSurnames(e queue.Traced) bool {
	return contactUse(e) == audittrail.ForWeek || contactUse(e) == audittrail.ForPrint
}

// surnamesSubject names the department, and the week or day. If the appointment's service had been
// removed, the entry has no department, and the word for an appointment is used instead.
func (m Model) surnamesSubject(e queue.Traced) subject {
	id := strings.Split(e.About, "/")[2] // after "contact" and the use
	department := cmp.Or(m.nameOf("departments", id), m.localize(phrase.T("trace.about.appointment")))
	date, _ := calendar.ParseDate(e.To)
	if contactUse(e) == audittrail.ForWeek {
		return subject{department, m.localize(phrase.T("trace.contact.week_from", "Date", calendartext.FormatDate(date)))}
	}
	return subject{department, calendartext.FormatDate(date)}
}
