package mail

import (
	"slices"

	"okienko/internal/text/hourstext"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file words why an appointment has changed, and how the reader can get another time.
//
// An appointment is withdrawn if the office can no longer serve it at its time, as after a closure.
// It is called off if it is withdrawn or cancelled. An offer is the times that the plan makes
// bookable for a service. The methods of writer return "" for a part that does not apply.

// isApology reports whether the message is about a change or a cancellation that the office made.
func (d Draft) isApology() bool {
	return d.Booking.ByOffice && (d.Kind == booking.MovedMail || d.Kind == booking.CancelledMail)
}

// isRetired reports whether a service of the booking has no appointments any more, so that no other time can be promised.
func (d Draft) isRetired() bool {
	return slices.ContainsFunc(d.Booking.Services(), func(id plan.ServiceID) bool {
		_, known := d.Plan.Service(id)
		if !known || d.isSuspended(id) {
			return true
		}
		// Staff make an Extra booking beyond the offers, so it does not depend on the service having any.
		return !d.Booking.Extra && !d.Plan.TakesBookings(id)
	})
}

// isSuspended reports whether a service is taken out of use. That does not depend on the date, so
// the zero date serves.
func (d Draft) isSuspended(id plan.ServiceID) bool { return d.Plan.On(calendar.Date{}).Rests(id) }

// hasTimesOnline reports whether the web pages offer other times for such a visit.
func (d Draft) hasTimesOnline() bool {
	if d.Booking.IsLengthened(&d.Plan, d.Zone) {
		return false
	}
	isOnline := func(o plan.Offer) bool { return o.Online > 0 }
	for _, id := range d.Booking.Services() {
		if d.isSuspended(id) || !slices.ContainsFunc(d.Plan.OffersOf(id), isOnline) {
			return false
		}
	}
	return true
}

// ownLink returns the address of the booking's page, or "". A contact that staff added later has no token.
func (w writer) ownLink() string {
	if w.to.Token == "" {
		return ""
	}
	return w.link(w.to.Token.Page())
}

// bookAgainLink returns the address of the free times of the booking's service, or "".
func (w writer) bookAgainLink() string {
	if len(w.namedServices()) == 0 {
		return w.link("book")
	}
	return w.link("book/" + string(w.Booking.Service))
}

// newTimeText tells how to get another time. If the web pages have times to offer and link is not
// empty, it returns the text of linkKey above the link. Otherwise it returns the text of callKey,
// which asks the reader to call.
func (w writer) newTimeText(linkKey, link, callKey string) string {
	if !w.hasTimesOnline() {
		link = ""
	}
	return w.linkOrCall(linkKey, link, callKey)
}

// changeText says how to change or cancel the appointment.
func (w writer) changeText() string {
	if link := w.ownLink(); link != "" && !w.hasTimesOnline() {
		return lines(w.translate("mail.cancel"), link, w.translate("mail.choose_by_call"))
	}
	return w.linkOrCall("mail.change", w.ownLink(), "mail.change_by_call")
}

// openingText returns the message's first sentences. The office may have changed only the services,
// so its apology names no new time.
func (w writer) openingText() string {
	switch {
	case !w.isApology():
		return w.translate("mail.news." + string(w.Kind))
	case w.isCalledOff():
		return w.translate("mail.office_cancelled")
	}
	return w.translate("mail.office_changed")
}

// reason returns the line that explains why the office has changed, cancelled or withdrawn the
// appointment, or "".
func (w writer) reason() string {
	switch b := w.Booking; {
	case b.Unverified: // a reason often names the service; the booking's page gives it
	case w.isApology() && b.Reason != "":
		return w.translate("pause.reason", "Reason", b.Reason)
	case w.Kind == booking.WithdrawnMail:
		visit := hourstext.Visit{
			Days:     plan.Days{Plan: &w.Plan, Today: w.Today},
			Services: b.Services(),
			Date:     w.Zone.Date(b.At),
			Today:    w.Zone.Date(w.Now),
		}
		return visit.WithdrawalReason(w.Reason, w.lang, hourstext.NamesIn(w.lang))
	}
	return ""
}
