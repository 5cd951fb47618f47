package site

import (
	"cmp"
	"net/http"

	"okienko/cluster"
	"okienko/internal/text/contact"
	"okienko/office/booking"
	"okienko/office/queue"
)

// A mail address that was typed here proves nothing until its owner has confirmed it. This file has
// the page of the link to confirm, which a stranger may open, and the page on which the browser that
// booked types another address.

// confirmPage is the data of pages/booking_confirm.html. It has nothing of a booking but its time.
type confirmPage struct {
	When, Advice string
	Asks         bool // the page has the button that confirms
}

// showTimeOnly shows a visitor who may be a stranger the time of a booking. heading is a catalogue key.
func (req *bookingRequest) showTimeOnly(heading string, at queue.Moment, data confirmPage) {
	data.When = req.longMoment(at)
	req.render(http.StatusOK, "booking_confirm", page{Title: req.t(heading), Data: data})
}

// loadConfirmation returns what the link to confirm stands for. Otherwise it writes the response
// and returns false.
func (req *bookingRequest) loadConfirmation() (found booking.Confirmation, ok bool) {
	if req.stale {
		req.showStop(http.StatusServiceUnavailable, "site.not_now", "book.confirm_later", "", "site.now")
		return found, false
	}
	if req.token != "" {
		return req.loadOldConfirmation()
	}

	found, err := req.booker.office.Confirmation(req.ctx, req.r.PathValue("secret"))
	switch {
	case refusalOf(err) == booking.UnknownBooking:
		req.showGone()
	case err != nil:
		req.showUnavailable(err)
	}
	return found, err == nil
}

// loadOldConfirmation is loadConfirmation for a link that was mailed below
// feature.ConfirmedAddresses. Such a link has the token, so it leads on to the booking's page.
func (req *bookingRequest) loadOldConfirmation() (booking.Confirmation, bool) {
	view, ok := req.loadBooking()
	isAwaited := view.Phase == booking.Unconfirmed || view.Phase == booking.Booked && view.Unverified
	if ok && !isAwaited {
		req.redirect(req.token.Page())
	}
	return booking.Confirmation{At: view.At, Booking: req.id()}, ok && isAwaited
}

// askToConfirm serves the link to confirm. It only shows a button, because mail scanners open links.
func (req *bookingRequest) askToConfirm() {
	switch found, ok := req.loadConfirmation(); {
	case !ok: // the visitor has been answered
	case found.IsDone && found.IsWithdrawn: // the mail says that the office has called the time off
		req.showTimeOnly("book.confirmed_address", found.At, confirmPage{Advice: req.t("book.confirmed")})
	case found.IsDone:
		req.showTimeOnly("book.confirmed_heading", found.At, confirmPage{Advice: req.t("book.confirmed")})
	default:
		req.showTimeOnly("book.confirm_heading", found.At, confirmPage{Advice: req.t("book.confirm_only_own"), Asks: true})
	}
}

// confirm handles that button.
func (req *bookingRequest) confirm() {
	found, ok := req.loadConfirmation()
	if !ok {
		return
	}

	secret := req.r.PathValue("secret")
	here := booking.ConfirmPage(secret)
	if req.token != "" {
		here = req.token.ConfirmPage(secret)
	}

	req.passBooking = found.Booking // submit reads the booking under this ID
	isConfirmed := func(view booking.View) bool { return view.Phase != booking.Unconfirmed && !view.Unverified }
	switch err := req.submit(booking.Confirm{Booking: found.Booking, Secret: secret}, isConfirmed); {
	case refusalOf(err) == booking.WrongLink:
		req.showStop(http.StatusNotFound, "book.wrong_link", "refusal.wrong_link", "b/", "book.find")
	case err != nil && refusalOf(err) == "":
		req.showUnsure(err, here)
	default: // the page also explains a booking that has ended meanwhile
		req.redirect(here)
	}
}

// addressPage is the data of pages/booking_address.html.
type addressPage struct {
	bookingHead
	Mail string
}

// loadToReaddress returns the booking if the visitor may change its address. Otherwise it leads to
// the booking's page and returns false.
func (req *bookingRequest) loadToReaddress() (booking.View, bool) {
	view, ok := req.loadBooking()
	isUpcoming := view.Phase == booking.Unconfirmed || view.Phase == booking.Booked
	if ok && !(req.isBooker() && isUpcoming && view.MayChangeAddress) {
		req.redirect(req.token.Page())
		return view, false
	}
	return view, ok
}

// showAddressForm shows the form with the address that the draft remembers, if any.
func (req *bookingRequest) showAddressForm() {
	view, ok := req.loadToReaddress()
	if !ok {
		return
	}

	d, _ := req.ownDraft()
	data := addressPage{Mail: cmp.Or(d.Mail, d.addressOf(view))}
	p, status := req.formWith(d.Refusals, "/address")
	data.bookingHead, p.Title = req.head("book.mail_correct", "")
	p.Data = data
	req.render(status, "booking_address", p)
}

// changeAddress handles that form.
func (req *bookingRequest) changeAddress() {
	typed := req.typedField("mail")
	keep := func(d *draft) {
		d.Mailed = true
		d.Mail = typed
		d.Refusals = nil
	}
	if _, isOwn := req.ownDraft(); isOwn && req.isBooker() { // in case the office does not answer
		req.booker.drafts.edit(req.id(), keep)
	}
	if _, ok := req.loadToReaddress(); !ok {
		return
	}
	req.booker.drafts.edit(req.id(), keep)

	form := req.token.Page() + "/address"
	switch {
	case req.changesLanguage():
		req.redirect(form)
		return
	case req.field("do") == "back":
		req.redirect(req.token.Page())
		return
	}

	err := req.submitAddress(typed)
	if refusalOf(err) == booking.ChangedMeanwhile { // as after a double click
		err = req.submitAddress(typed)
	}

	switch code := refusalOf(err); code {
	case contact.WrongMail, contact.TooManyBookings, vaultFull, booking.TooManyAddresses, booking.ChangedMeanwhile:
		if code == contact.WrongMail {
			code = queue.Code(contact.WrongMailCode(typed))
		}
		req.booker.drafts.edit(req.id(), func(d *draft) { d.Refusals = []fieldRefusal{{"mail", code}} })
		req.redirect(form)
	default:
		req.respondToCommand(err, "note", "address")
	}
}

// submitAddress has a member encrypt the contact with another address, and sends the command that
// replaces it.
func (req *bookingRequest) submitAddress(typed string) error {
	address, ok := contact.ParseMail(typed)
	if !ok {
		return &cluster.RefusedError{Code: contact.WrongMail}
	}
	change, err := req.booker.office.SealNewAddress(req.ctx, cluster.NewAddress{Secret: req.secret, Mail: address})
	if err != nil {
		return err
	}

	err = req.submit(change, func(view booking.View) bool {
		isReplaced := view.Link == change.Contact.Link || change.Contact.IsZero() && !view.Mails
		return isReplaced || view.Phase == noBooking
	})
	if refusalOf(err) == "" { // an unanswered command may have taken effect
		req.booker.drafts.edit(req.id(), func(d *draft) {
			d.SentTo = address
			d.SentLink = change.Contact.Link
		})
	}
	return err
}

// startAgain corrects an address below feature.ConfirmedAddresses. It cancels the booking that waits
// for confirmation, and holds the same time again under a new token.
func (req *bookingRequest) startAgain(view booking.View) {
	switch {
	case view.MayChangeAddress || !req.isBooker():
		req.redirect(req.token.Page() + "/address")
		return
	case view.Phase == noBooking: // a double click
		req.showNoBooking()
		return
	case view.Phase != booking.Unconfirmed:
		req.showStop(http.StatusConflict, "book.mail_correct", "book.mail_by_staff", req.token.Page(), "book.look")
		return
	}

	service, ok := req.requireBookable(view.Service)
	if !ok {
		return
	}
	if err := req.withdraw(); err != nil {
		req.respondToCommand(err)
		return
	}

	req.renewToken()
	req.booker.drafts.edit(req.id(), func(d *draft) { d.choose(view) })
	req.holdTime(chooser{
		service: service,
		also:    view.Also,
		people:  max(1, view.People),
		path:    req.token.Page() + "/time",
	}, view.At)
}
