package diaryprint

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/printable"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// DayListRow is an appointment on a day's list.
type DayListRow struct {
	Booking booking.Booking
	Desk    plan.DeskID
	Surname string
}

// isVoid reports whether an appointment is left off the list, because its holder has not come and
// is not expected.
func (e DayListRow) isVoid() bool {
	b := e.Booking
	switch b.Phase {
	case booking.Arrived:
		return false
	case booking.Booked, booking.Unconfirmed: // an unconfirmed one may be confirmed after the list is printed
		return b.Withdrawn
	}
	return true
}

// DayList returns a printable list of a day's appointments, ordered by time. It leaves out
// cancelled and withdrawn appointments. It also leaves out the codes, since whoever reads a code
// can use that appointment. subject names the department or desk, if any, and now is in the
// office's zone.
func DayList(q *queue.State, date calendar.Date, subject string, entries []DayListRow, lang string, now time.Time) Document {
	w := writer{lang: lang}
	noon := time.Date(date.Year, date.Month, date.Day, 12, 0, 0, 0, now.Location())
	w.addNames(printable.Body, q.Plan.Name)
	w.add(printable.Title, phrase.T("paper.list", "Date", i18n.LongDate(lang, noon)))
	w.add(printable.Body, phrase.Literal(subject))

	w.Columns = []printable.Column{
		w.column("paper.time", 11),
		w.column("paper.minutes", 11),
		w.column("paper.service", 37),
		w.column("paper.desk", 15),
		w.column("paper.surname", 26),
	}

	entries = slices.DeleteFunc(slices.Clone(entries), DayListRow.isVoid)
	slices.SortStableFunc(entries, func(a, b DayListRow) int { return cmp.Compare(a.Booking.At, b.Booking.At) })
	for _, e := range entries {
		w.Rows = append(w.Rows, w.row(q, e, now.Location()))
	}
	if len(entries) == 0 {
		w.add(printable.Heading, phrase.T("paper.none"))
	}

	listedDay := i18n.DayOfMonth(lang, noon)
	w.Footer = w.localize(phrase.T("paper.foot", "Day", listedDay, "Date", i18n.DayOfMonth(lang, now), "Time", phrase.Clock(now)))
	return w.Document
}

func (w *writer) column(key string, percent int) printable.Column {
	return printable.Column{Title: w.localize(phrase.T(key)), Percent: percent}
}

// row returns the cells of an appointment, in the order of DayList's columns.
func (w *writer) row(q *queue.State, e DayListRow, zone *time.Location) []string {
	desk := ""
	if d, known := q.Plan.Desk(e.Desk); known {
		desk = strconv.Itoa(d.Number)
	}

	b := e.Booking
	return []string{phrase.Clock(b.At.Time().In(zone)), strconv.Itoa(b.Minutes), w.servicesCell(q, b), desk, e.surnameCell()}
}

func (e DayListRow) surnameCell() string { return strings.Join(strings.Fields(e.Surname), " ") }

// servicesCell returns an appointment's services, with the size of its group and whether it awaits confirmation.
func (w *writer) servicesCell(q *queue.State, b booking.Booking) string {
	var names []string
	for _, name := range b.ServiceNames(q) {
		names = append(names, name.In(w.lang))
	}

	services := strings.Join(names, "\n+\u00a0")
	if b.People > 1 {
		services += " (" + w.localize(phrase.Plural("common.people", b.People)) + ")"
	}
	if b.Phase == booking.Unconfirmed {
		services += "\n(" + w.localize(phrase.T("agenda.state.unconfirmed")) + ")"
	}
	return services
}
