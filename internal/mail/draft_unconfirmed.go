package mail

import (
	"okienko/internal/text/i18n"
	"okienko/office/booking"
)

// An address that was typed online may be a stranger's. Until its owner has confirmed it, every mail
// has only the news, the time, the office's number and a link to confirm. It has no attachment.

// asksToConfirm reports whether the mail goes to an address that nobody has confirmed.
func (d Draft) asksToConfirm() bool {
	return d.Kind == booking.ConfirmMail || d.Booking.Unverified && !d.HasOldLinks
}

// unconfirmedText returns the whole mail to such an address.
func (w writer) unconfirmedText() string {
	// Of several buildings, or another address, even the telephone number could give the service away.
	w.hidesBuilding = len(w.Plan.Sites) > 1 || w.venue().Address != ""

	times := w.translate("mail.time", "When", w.when(w.Booking.At, i18n.LongDate))
	if w.Kind == booking.EarlierMail {
		earlier := w.translate("mail.earlier_time", "When", w.when(w.Proposal.At, i18n.LongDate))
		times = lines(earlier, w.translate("mail.present_time", "When", w.when(w.Booking.At, i18n.LongDate)))
	}

	greeting := w.translate("mail.greeting")
	return paragraphs(greeting, w.unconfirmedNews(), times, w.confirmText(), w.signature()) + "\n"
}

// unconfirmedNews is like openingText, but refers to no details that the mail lacks.
func (w writer) unconfirmedNews() string {
	isNewPlace := w.Kind == booking.RelocatedMail || w.Kind == booking.RoomMail
	switch {
	case isNewPlace:
		return w.translate("mail.unconfirmed.new_place")
	case w.isApology() && !w.isCalledOff():
		return w.translate("mail.unconfirmed.changed")
	case w.Kind == booking.AllClearMail && w.canStillCome():
		return w.openingText() + " " + w.translate("mail.all_clear_come", "Time", w.clock(w.CheckInBy))
	}
	return w.openingText()
}

// confirmText asks to confirm the address, and tells a stranger not to. A cancelled booking has
// nothing left to confirm.
func (w writer) confirmText() string {
	link := w.confirmLink()
	if link == "" || w.Kind == booking.CancelledMail {
		return w.translate("mail.not_yours")
	}

	if w.Kind == booking.ConfirmMail {
		until := i18n.DatedDeadline(w.lang, w.local(w.Booking.ConfirmBy(w.Now)), w.local(w.Now))
		return paragraphs(lines(w.translate("mail.confirm", "Until", until), link), w.translate("mail.not_you"))
	}
	return paragraphs(lines(w.translate("mail.unconfirmed.confirm"), link), w.translate("mail.not_yours"))
}

// confirmLink returns the address of the page that confirms, or "" if the office has no web pages.
func (w writer) confirmLink() string {
	if w.HasOldLinks {
		return w.link(w.to.Token.ConfirmPage(w.to.Secret))
	}
	return w.link(booking.ConfirmPage(w.to.Secret))
}
