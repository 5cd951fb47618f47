package site

import (
	"cmp"
	"context"
	"net/http"
	"strconv"
	"strings"

	"okienko/internal/text/contact"
	"okienko/office/booking"
	"okienko/office/queue"
)

// This file turns a hold, which reserves a time for a few minutes, into a booking. The resident
// fills in the contact form, a member (a computer that stores the office's data) encrypts or "seals"
// the contact, and she may then have to confirm by mail. What she types is kept in a draft in this
// program's memory, so that the form can show it again.
//
// When a helper here returns false, it has already written the response.

// formPage is the data of pages/booking_contact.html.
type formPage struct {
	bookingHead
	appointmentDetails
	Mail, Phone string
	Surname     string
	AlsoValue   string // the further services, which the form sends back
	Needs       []needOption
	HasNeeds    bool // some need is ticked
}

// loadHold returns the token's hold, provided that its services can still be booked. Otherwise it
// writes the response and returns false.
func (req *bookingRequest) loadHold() (booking.View, bool) {
	view, ok := req.loadInPhase(booking.Held)
	if ok {
		_, ok = req.requireBookable(view.Service)
	}
	if ok && req.allowedAlso(view.Service, view.Also) != view.Also { // a further service can no longer be booked with it
		req.redirect(req.token.Page() + "/time")
		return view, false
	}
	return view, ok
}

// showContactForm shows the form with what the draft remembers, including the mistakes of the last
// attempt.
func (req *bookingRequest) showContactForm() {
	view, ok := req.loadHold()
	if !ok {
		return
	}

	d, _ := req.ownDraft()
	heading := "book.contact_heading"
	if view.Unsealed { // no computer could store a contact, so the form asks for none
		heading = "unsent.no_contact_heading"
		d.Refusals = nil
	}
	p, status := req.formWith(d.Refusals, "/contact")

	data := formPage{
		appointmentDetails: req.details(view),
		Mail:               d.Mail,
		Phone:              d.Phone,
		Needs:              req.needOptions(d.Needs),
		HasNeeds:           len(d.Needs) > 0,
	}
	data.Surname = d.Surname
	data.AlsoValue = formatAlso(view.Also)
	data.bookingHead, p.Title = req.head(heading, "")
	p.Data = data
	req.render(status, "booking_contact", p)
}

// formWith returns the page and the status of a form below the booking's page, with its mistakes.
func (req *bookingRequest) formWith(refusals []fieldRefusal, below string) (p page, status int) {
	p = page{Here: req.link(req.token.Page() + below), Typed: true, PostsBack: true, Scripts: []string{"booking.js"}}
	status = http.StatusOK
	for _, r := range refusals {
		status = http.StatusUnprocessableEntity
		p.Errors = append(p.Errors, formError{r.field, req.t("refusal." + string(r.code))})
	}
	return p, status
}

// refuseContact stores the refusals in the draft, and returns to the form by a redirect, so that the
// browser can go back to that page without sending the form again.
func (req *bookingRequest) refuseContact(refusals ...fieldRefusal) {
	req.booker.drafts.edit(req.id(), func(d *draft) { d.Refusals = refusals })
	req.redirect(req.token.Page() + "/contact")
}

// maxTyped limits the stored length of a typed address or number. It leaves room for what pasting
// adds, such as spaces.
const maxTyped = 2 * contact.MaxMail

// typedField returns an address or a number from the form, cut to maxTyped.
func (req *bookingRequest) typedField(name string) string {
	text := req.field(name)
	return strings.Clone(text[:min(len(text), maxTyped)])
}

// typedContact returns the form's fields and, like loadHold, the hold. It stores the fields in the
// draft first, so that they are not lost if the hold has expired or the office is unreachable.
func (req *bookingRequest) typedContact() (typed draft, view booking.View, ok bool) {
	typed.Mail = req.typedField("mail")
	typed.Phone = req.typedField("phone")
	typed.Needs = req.tickedNeeds()
	if req.office.Privacy.Surnames {
		typed.Surname = strings.Clone(req.field("surname"))
	}

	keep := func(d *draft) {
		d.Surname = typed.Surname
		d.Mail = typed.Mail
		d.Phone = typed.Phone
		d.Needs = typed.Needs
		d.Refusals = nil
	}

	// A draft is updated but not created here, so that a made-up token cannot use up memory.
	if _, isOwn := req.ownDraft(); isOwn {
		req.booker.drafts.edit(req.id(), keep)
	}

	view, ok = req.loadHold()
	if ok { // again, since a hold from before a restart of this program had no draft above
		req.booker.drafts.edit(req.id(), func(d *draft) {
			keep(d)
			d.choose(view)
		})
	}
	return typed, view, ok
}

// validateContact returns the typed contact in its normal form, or shows its mistakes and returns
// false.
func (req *bookingRequest) validateContact(typed draft) (d draft, ok bool) {
	var mistakes []fieldRefusal
	d.Needs = typed.Needs
	d.Surname, ok = contact.ParseName(typed.Surname)
	if !ok {
		mistakes = append(mistakes, fieldRefusal{"surname", contact.LongName})
	}
	if req.office.Mails {
		d.Mail, ok = contact.ParseMail(typed.Mail)
		if !ok {
			mistakes = append(mistakes, fieldRefusal{"mail", queue.Code(contact.WrongMailCode(typed.Mail))})
		}
	}
	d.Phone, ok = contact.ParsePhoneIn(typed.Phone, req.office.CallingCode())
	if !ok {
		mistakes = append(mistakes, fieldRefusal{"phone", queue.Code(contact.WrongPhoneCode(req.office.CallingCode()))})
	}
	if mistakes != nil {
		req.refuseContact(mistakes...)
	}
	return d, mistakes == nil
}

// formExits maps the contact form's other buttons to their pages. They are not links, which would
// lose what was typed.
var formExits = map[string]string{"translate": "/contact", "back": "/time", "give_up": "/cancel"}

// book handles the contact form. It books only what the page showed: the form repeats the time, the
// number of people and the further services, and they must still match the hold.
func (req *bookingRequest) book() {
	typed, view, ok := req.typedContact()
	if !ok {
		return
	}

	if below, leaves := formExits[req.field("do")]; leaves {
		req.redirect(req.token.Page() + below)
		return
	}

	sameTime := req.field("at") == strconv.FormatInt(int64(view.At), 10)
	samePeople := cmp.Or(req.field("people"), "0") == strconv.Itoa(view.People)
	sameServices := req.field("also") == formatAlso(view.Also)
	if !sameTime || !samePeople || !sameServices {
		req.redirect(req.token.Page()+"/contact", "note", "changed")
		return
	}

	d, ok := req.validateContact(typed)
	if !ok {
		return
	}
	if !req.requireStorable(d, view) {
		return
	}
	if sealed, ok := req.seal(d); ok {
		req.bookSealed(view, sealed, d)
	}
}

// requireStorable returns false if the resident gave a contact but no computer could store it. It
// then returns to the form, which offers to go on without a contact.
func (req *bookingRequest) requireStorable(d draft, view booking.View) bool {
	if view.Unsealed && d.hasContact() { // Unsealed: no computer that could encrypt a contact is on
		req.refuseContact() // no field is at fault
		return false
	}
	return true
}

// seal has a member encrypt the contact, if there is one. If that fails, it returns to the form
// with the reason, and returns false.
func (req *bookingRequest) seal(d draft) (booking.Sealed, bool) {
	if !d.hasContact() {
		return booking.Sealed{}, true
	}

	ctx, cancel := context.WithTimeout(req.ctx, req.booker.waitTimeout/2) // the other half is for offering to book without a contact
	defer cancel()
	sealed, err := req.booker.office.SealContact(ctx, booking.Contact{Mail: d.Mail, Phone: d.Phone, Name: d.Surname, Token: req.token})
	if err == nil {
		return sealed, true
	}

	code := refusalOf(err)
	if code == contact.NoNames && d.Surname != "" { // the office has just stopped asking for surnames
		d.Surname = ""
		return req.seal(d)
	}
	// Any failure that is not about what was typed is shown as vaultFull.
	if code != contact.WrongMail && code != contact.WrongPhone && code != contact.TooManyBookings {
		req.site.cfg.Log.Warn("no member has stored a contact, so booking is offered without", "error", err)
		code = vaultFull
	}

	// Choose the fields beside which the failure is shown. If nothing could be stored, the surname
	// gets its own refusal. The code goes beside the mail address if there is one and the phone
	// number is not at fault, and otherwise beside the phone number. It is left out if only a
	// surname was typed and has been refused already.
	var refusals []fieldRefusal
	if code == vaultFull && d.Surname != "" {
		refusals = append(refusals, fieldRefusal{"surname", contact.NoNames})
	}
	field := "phone"
	if d.Mail != "" && code != contact.WrongPhone {
		field = "mail"
	}
	hasMailOrPhone := d.Mail != "" || d.Phone != ""
	if hasMailOrPhone || refusals == nil {
		refusals = append(refusals, fieldRefusal{field, code})
	}

	if _, held := req.loadInPhase(booking.Held); held { // unless a second click has booked it
		req.refuseContact(refusals...)
	}
	return booking.Sealed{}, false
}

// vaultFull means that members accept no more contacts for a while.
const vaultFull queue.Code = "vault_full"

// bookSealed sends the command that books the hold with the encrypted contact.
func (req *bookingRequest) bookSealed(view booking.View, sealed booking.Sealed, given draft) {
	id := req.id()

	// The ledger counts the attempts to book one hold, because each of them may send a mail.
	allowed := req.booker.ledger.Book(id, req.booker.office.Now().Time())
	if !allowed {
		req.showCallUs("book.call_address")
		return
	}

	req.booker.drafts.edit(id, func(d *draft) {
		d.Mailed = d.Mailed || sealed.HasMail
		d.SentTo = given.Mail
	})
	err := req.submit(booking.Book{
		Booking: id,
		Lang:    req.lang,
		Contact: sealed,
		Needs:   given.Needs,
	}, func(view booking.View) bool { return view.Phase != booking.Held })

	if refusalOf(err) != booking.PlaceTaken {
		req.respondToCommand(err)
	} else if c, ok := req.againChooser(); ok { // the office has withdrawn the time
		req.showTaken(c, view.At)
	}
}
