package audit

import (
	"okienko/internal/text/calendartext"
	"okienko/office/audittrail"
	"okienko/office/queue"
)

// The history's form has two days, a field for words, and lists of people, desks and categories. This file
// turns what the user has typed and chosen there into the filter of a search.

// openingDays is how many days the history opens on, since most days have no change.
const openingDays = 30

// typedDays returns the texts of the first and the last day. Until the user types one, the history covers openingDays,
// but a ticket is looked for only today, since numbers repeat daily.
func (m Model) typedDays() [2]string {
	if m.hasTypedDays {
		return m.days
	}
	first := m.today()
	if !m.complaint.isShown && m.typedTicket() == "" {
		first = first.AddDays(1 - openingDays)
	}
	return [2]string{calendartext.FormatDate(first), calendartext.FormatDate(m.today())}
}

// typedFilter returns the filter entered in the form, or the ID of an invalid field.
func (m Model) typedFilter() (f audittrail.Filter, invalidField string) {
	today, days := m.today(), m.typedDays()
	from, to, ok := calendartext.ParsePastRange(days[0], days[1], today)
	if from.IsZero() {
		return f, fromID
	}
	if !ok {
		return f, toID
	}

	f = audittrail.Filter{
		Person: string(m.person),
		Desk:   string(m.desk),
		Ticket: m.typedTicket(),
		From:   queue.At(startOf(from, m.zone)),
		To:     queue.At(startOf(to.AddDays(1), m.zone)),
	}

	if m.kind != allKinds {
		f.Kind = m.kind
		f.NoTickets = m.kind == "" && f.Ticket == ""
		f.OnlyChanges = f.NoTickets && f.Desk == "" // whoever asks about a desk means its work
	}
	if p, known := m.plan.Person(m.person); known {
		f.Name = p.Name
	}
	return f, ""
}

// allKinds is the category that also includes the entries about tickets.
const allKinds audittrail.Kind = "all"

// typedTicket returns the typed words as a ticket's number, or "" if they are not one. While the
// category of tickets is chosen, anything shaped like a number counts, since its series may have
// been removed.
func (m Model) typedTicket() string {
	number := ticketNumber(m.words)
	if m.isOfASeries(number) || m.kind == audittrail.OfTickets && ticketShape.MatchString(number) {
		return number
	}
	return ""
}
