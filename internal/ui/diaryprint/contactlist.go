package diaryprint

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/printable"
	"okienko/office/queue"
)

// ContactList returns a printable list of one resident's appointments on any days, ordered by time.
// Like [DayList], it has no codes and no remarks. It is meant for her, so it also lists and marks
// the appointments that are called off. local converts a moment to the office's time.
func ContactList(q *queue.State, entries []DayListRow, lang string, local func(queue.Moment) time.Time, now queue.Moment) Document {
	w := writer{lang: lang}
	w.addNames(printable.Body, q.Plan.Name)
	w.add(printable.Title, phrase.T("paper.contact_list"))
	w.Columns = []printable.Column{
		w.column("appointments.date", 28),
		w.column("paper.time", 11),
		w.column("paper.service", 37),
		w.column("paper.surname", 24),
	}

	byTime := func(a, b DayListRow) int { return cmp.Compare(a.Booking.At, b.Booking.At) }
	for _, e := range slices.SortedStableFunc(slices.Values(entries), byTime) {
		services := w.servicesCell(q, e.Booking)
		if e.isVoid() {
			services += "\n(" + w.localize(phrase.T("agenda.state.cancelled")) + ")"
		}
		at := local(e.Booking.At)
		w.Rows = append(w.Rows, []string{i18n.LongDate(lang, at), phrase.Clock(at), services, e.surnameCell()})
	}

	w.Footer = w.localize(phrase.T("paper.contact_foot", "Date", i18n.DayOfMonth(lang, local(now)), "Time", phrase.Clock(local(now))))
	return w.Document
}
