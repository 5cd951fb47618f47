package account

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/queue"
)

// Shelf gives access to all the business days of an office, whether they are in files or still in
// the state. A member makes one to answer a [Query].
type Shelf struct {
	Zone  *time.Location
	Dates []string                               // oldest first, as "2026-11-23"
	Read  func(i int) (_ history.Day, here bool) // returns the day of Dates[i], or false if this member lacks its file
}

// maxNights is how far a ticket that stayed in the queue overnight is followed, in business days.
const maxNights = 10

// Find returns the account of the ticket that q names, or the day's [List] if q names no ticket.
func (s Shelf) Find(q Query) Answer {
	if q.Number == "" {
		return s.list(q.Date)
	}

	a := s.findTicket(q)
	switch {
	case a.Account != nil:
		a.Account.Gaps = a.Account.gapsWhileQueued(s.gapsOn(q.Date))
	case !a.Missing:
		a.Gaps = s.gapsOn(q.Date)
	}
	return a
}

// findTicket looks for a ticket. A ticket is stored with the day on which it ended, which may be
// later than q.Date.
func (s Shelf) findTicket(q Query) Answer {
	first := slices.Index(s.Dates, q.Date)
	if first < 0 {
		return Answer{}
	}

	var a Answer
	var found []history.Ticket
	var endedOn []int // for each ticket found, an index into Dates
	for i := first; i < len(s.Dates) && i <= first+maxNights; i++ {
		// Stop once a ticket is found, but not before the day after the date has been read: another ticket of that
		// number may have stayed overnight.
		if len(found) > 0 && s.Dates[i-1] != q.Date {
			break
		}

		d, hasFile := s.Read(i)
		a.Missing = a.Missing || !hasFile
		if !hasFile && s.Dates[i] == q.Date {
			return a
		}

		for _, t := range d.Tickets {
			if t.Number() == q.Number && s.wasQueuedOn(q.Date, t, i) {
				found = append(found, t)
				endedOn = append(endedOn, i)
				a.Issued = append(a.Issued, t.Issued)
			}
		}
	}
	if q.Nth < 0 || q.Nth >= len(found) { // no such ticket; Issued lists any others with that number
		return a
	}

	// Read all the days on which the ticket was in the queue. If it stayed overnight, they go back to
	// the day on which it was issued. Dates in this format can be compared as strings.
	t := found[q.Nth]
	last := endedOn[q.Nth]
	firstDay := last
	for t.Nights > 0 && firstDay > 0 && s.Dates[firstDay-1] >= s.issuedOn(t) {
		firstDay--
	}

	var days []history.Day
	for i := last; i >= firstDay; i-- {
		d, hasFile := s.Read(i)
		if !hasFile {
			return Answer{Missing: true}
		}
		days = slices.Insert(days, 0, d)
	}

	account := Of(t, days, s.Zone)
	return Answer{Issued: a.Issued, Account: &account}
}

// wasQueuedOn reports whether a ticket that is stored with s.Dates[i] was in the queue on date,
// which must not be later than s.Dates[i].
func (s Shelf) wasQueuedOn(date string, t history.Ticket, i int) bool {
	return s.Dates[i] == date || t.Nights > 0 && s.issuedOn(t) <= date
}

func (s Shelf) issuedOn(t history.Ticket) string {
	return calendar.DateOf(t.Issued.Time(), s.Zone).String()
}

// Unsealed returns the days that are still in the state and not yet in files. Today has all its
// tickets, including the ones that wait overnight. The days share with q only data that the rules
// never modify in place.
func Unsealed(q *queue.State) (days []history.Day) {
	today := q.Today()
	today.Tickets = q.Tickets

	for _, past := range append(slices.Clone(q.Past), today) {
		d := history.Of(past)
		days = append(days, history.Day{
			Date:     d.Date,
			Opens:    d.Opens,
			Closes:   d.Closes,
			Arranged: d.Arranged,
			Tickets:  d.Tickets,
			Traced:   slices.Clone(d.Traced), // the rules modify a trail in place
		})
	}
	return days
}
