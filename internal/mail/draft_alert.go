package mail

import (
	"time"

	"okienko/office/booking"
)

// While an alert halts the calls in a building, the holders who are due soon are asked not to come.
// A second mail tells them when it is over. Neither mail has the alert's own text, which is meant
// for the people in the building.

// isAlertStale is [Draft.IsStale] for a message about an alert.
func (d Draft) isAlertStale() bool {
	b := d.Booking
	isWrongAboutAlert := b.IsWarned() != (d.Kind == booking.AlertMail)
	isDayOver := d.Zone.Date(b.At).Before(d.Zone.Date(d.Now))
	return b.Phase != booking.Booked || b.Withdrawn || isWrongAboutAlert || isDayOver
}

// alertText returns the body of a warning or an all-clear.
func (w writer) alertText() string {
	details := lines(w.code(), w.detailsText())
	if w.Kind == booking.AlertMail {
		return paragraphs(w.translate("mail.alert_stands"), details, w.changeText())
	}

	if !w.canStillCome() {
		return paragraphs(w.translate("mail.all_clear_over"), details, w.newTimeText("mail.choose_time", w.ownLink(), "mail.choose_by_call"))
	}
	return paragraphs(w.translate("mail.all_clear_come", "Time", w.clock(w.CheckInBy)), details, w.changeText())
}

// canStillCome reports whether the holder has enough time left to keep the appointment.
func (w writer) canStillCome() bool {
	const shortestNotice = 10 * time.Minute
	return w.Now <= w.Booking.At || w.CheckInBy.Since(w.Now) >= shortestNotice
}
