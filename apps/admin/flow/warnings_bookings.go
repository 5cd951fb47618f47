package flow

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/appointments"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/queue"
)

// outageNoticePeriod is how long a notice stays after an outage of online booking: one working day.
const outageNoticePeriod = 8 * time.Hour

// bookingWarnings returns the warnings about residents' appointments.
func (m Model) bookingWarnings() (all []section.Warning) {
	bookings := m.overview.Calendar()
	add := func(list string, s section.Severity, text phrase.Text, label string) {
		all = append(all, section.NewWarning(list, s, text, section.Link(label, section.Appointments, list)))
	}

	all = m.untoldWarnings()
	if warning := m.appointments.PrintWarning(m.env()); !warning.Empty() {
		add(appointments.FailedPrintItem, section.Broken, warning, "agenda.open")
	}

	if bookings.FloodStart() != 0 { // on-line booking has been at its daily limit since then
		add(appointments.FloodItem, section.Broken, phrase.T("flood.note", "When", m.dateAndTime(bookings.FloodStart())), "flood.do_open")
	}

	// An outage of online booking is reported for a while after it has ended.
	if outage := bookings.LastBookingOutage(); outage.To != 0 && m.now.Since(outage.To) <= outageNoticePeriod {
		text := phrase.T("outage.note", "From", m.dateAndTime(outage.From), "To", m.dateAndTime(outage.To))
		notice := machines.Notice{Kind: machines.BookingPaused, At: outage.To}
		remedy := section.Link("attention.do_computers", section.Computers, "")
		all = append(all, section.NewNotice(notice, text, remedy))
	}

	if loss := m.appointments.LostContacts(m.env()); loss.Count > 0 {
		all = append(all, m.lossNotice(loss))
	}
	return all
}

// lossNotice reports lost contacts. It leads to the list of their appointments.
func (m Model) lossNotice(loss booking.ContactLoss) section.Warning {
	notice := machines.Notice{Kind: machines.ContactsLost, At: loss.DetectedAt}
	remedy := section.Link("loss.do_show", section.Appointments, appointments.LostItem)
	warning := section.NewNotice(notice, phrase.Plural("loss.note", loss.Count), remedy)
	warning.Severity = section.Risk // a mere notice would be listed below all the risks that a lost computer leaves

	details := []phrase.Text{phrase.T("loss.effect")}
	from, to := m.dateAndTime(loss.From), m.dateAndTime(loss.To)
	switch {
	case loss.From == 0: // the office does not know when they were booked
	case from == to:
		details = slices.Insert(details, 0, phrase.T("loss.booked_at", "When", from))
	default:
		details = slices.Insert(details, 0, phrase.T("loss.booked_between", "From", from, "To", to))
	}
	warning.Detail = phrase.Literal(i18n.LocalizeAll(m.prefs.Lang, details))
	return warning
}

// untoldWarnings returns the warnings about residents who do not know that their appointments cannot take
// place. A closure usually leaves some to be called and some without a contact, which is one problem.
func (m Model) untoldWarnings() (all []section.Warning) {
	if toCall := m.appointments.PeopleToCall(m.env()); len(toCall) > 0 {
		show := section.Link("diary.show_numbers", section.Appointments, appointments.ToCallItem)
		all = append(all, section.NewWarning(appointments.ToCallItem, section.Risk, diary.CallsText(toCall), show))
	}

	stranded := m.appointments.Stranded(m.env())
	open := section.Link("agenda.open", section.Appointments, appointments.StrandedItem)
	needsDecision := func(b booking.Booking) bool { return !session.IsWithdrawnAndUnreachable(b) }
	switch {
	case len(stranded) == 0:
	case slices.ContainsFunc(stranded, needsDecision): // some must still be moved or cancelled
		all = append(all, section.NewWarning(appointments.StrandedItem, section.Risk, phrase.Plural("displaced.are", len(stranded)), open))
	case len(all) == 0:
		all = append(all, section.NewWarning(appointments.StrandedItem, section.Risk, phrase.Plural("displaced.untold", len(stranded)), open))
	default:
		all[0].Detail = phrase.Plural("displaced.untold_more", len(stranded))
		all[0].Remedies = append(all[0].Remedies, open)
	}
	return all
}

func (m Model) dateAndTime(at queue.Moment) string {
	t := at.Time().In(m.cfg.Zone)
	return t.Format(page.DateLayout) + " " + phrase.Clock(t)
}
