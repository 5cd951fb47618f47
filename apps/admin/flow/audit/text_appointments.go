package audit

import (
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/queue"
)

// appointment formats an appointment that the log writes as "date time service". It returns any
// other text unchanged.
func (m Model) appointment(logged string) phrase.Text {
	words := strings.Split(logged, " ")
	if len(words) != 3 {
		return phrase.Literal(logged)
	}

	date, dateErr := calendar.ParseDate(words[0])
	at, timeErr := calendar.ParseTimeOfDay(words[1])
	if dateErr != nil || timeErr != nil {
		return phrase.Literal(logged)
	}

	return phrase.Literal(calendartext.FormatDate(date) + " " + calendartext.FormatTime(at) + ", " + m.nameOf("services", words[2]))
}

// isByResident reports whether an entry is about a ticket and comes from the web program.
func (m Model) isByResident(e queue.Traced) bool {
	for _, machine := range m.machines {
		if machine.ID == machines.ID(e.Machine) {
			return machine.Role == machines.Web && audittrail.IsOfTicket(e)
		}
	}
	return false
}
