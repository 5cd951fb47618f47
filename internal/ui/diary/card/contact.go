package card

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/contact"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/machines"
)

// contactBox is what the card knows of the resident's contact, which the office stores encrypted in
// a "sealed box". A member must open (decrypt) the box before the clerk can read or change the
// contact.
type contactBox struct {
	state boxState
	// Each version of a contact is encrypted with a key of its own, so the key's name tells the versions apart.
	key            string        // names the version that the card has last seen in the office
	saved          string        // names the version that this card has saved, and so need not open
	tag            string        // of the request that is opening it
	offlineHolders []machines.ID // the computers with keys that were off when it did not open
}

type boxState int

const (
	known      boxState = iota // the contact is decrypted, or there is none
	opening                    // a member has been asked to decrypt it
	unreadable                 // that has failed; the clerk can try again
)

// refreshBox asks for the box to be opened when the card first sees it, and again when somebody
// else has changed the contact. It does nothing if the clerk may not change the appointment,
// since she may then not read its contact either.
func (e *editor) refreshBox(b booking.Booking) {
	if b.Contact.Key == e.box.key || !e.s.MayChange(b) {
		return
	}

	e.box.key = b.Contact.Key
	e.box.tag = ""
	switch {
	case b.Contact.IsZero(): // there is no contact, or it has been erased
		e.mergeContact(booking.Contact{})
	case b.Contact.Key == e.box.saved: // the card knows what it has saved
	case b.Lost || !e.s.IsConnected: // no computer can decrypt it, or the office is out of reach
		e.box.state = unreadable
		e.box.offlineHolders = nil
	default:
		e.openBox()
	}
}

func (e *editor) openBox() {
	e.box.state, e.box.tag = opening, e.newTag()
	e.intents = append(e.intents, session.OpenContacts{Tag: e.box.tag, Bookings: []booking.ID{e.id}})
}

// onOpened handles the answer to openBox.
func (e *editor) onOpened(a session.Answer) {
	e.box.state = unreadable // unless mergeContact below makes it known
	e.box.tag = ""
	e.box.offlineHolders = a.OfflineKeyHolders

	if c := a.Contacts[e.id]; c != (booking.Contact{}) {
		if e.form.contact != e.base.contact { // somebody else has changed the contact while the clerk was editing it
			e.line = page.Warn("bookingcard.changed")
		}
		e.mergeContact(booking.Contact{Phone: e.s.FormatPhone(c.Phone), Mail: c.Mail, Name: c.Name, Remark: c.Remark})
	}
}

// mergeContact fills in the saved contact, except in the fields that the clerk has changed. A field
// counts as changed if its value in form (as shown) differs from its value in base (as last saved).
func (e *editor) mergeContact(latest booking.Contact) {
	e.noteConflicts(fields{e.base.visit, latest})
	c := &e.form.contact
	old := e.base.contact
	merge(&c.Phone, old.Phone, latest.Phone)
	merge(&c.Mail, old.Mail, latest.Mail)
	merge(&c.Name, old.Name, latest.Name)
	merge(&c.Remark, old.Remark, latest.Remark)

	e.base.contact = latest
	e.box.state = known
}

func (e *editor) whyNotOpened() phrase.Text {
	return e.s.SwitchOnAdviceOr(e.box.offlineHolders, phrase.T("agenda.not_opened"))
}

// whyNoContact returns why b has no contact to show, or an empty text if it has one.
func whyNoContact(b booking.Booking) phrase.Text {
	switch {
	case b.Lost:
		return phrase.T("unreached.why_lost")
	case !b.Contact.IsZero():
		return phrase.Text{}
	case b.Phase == booking.Cancelled:
		return phrase.T("bookingcard.no_contact_kept")
	}
	return phrase.T("agenda.why.no_contact")
}

// withMailApart moves an address that was typed with the number into its own field, if that is empty.
func withMailApart(c booking.Contact) booking.Contact {
	if c.Mail != "" || !strings.Contains(c.Phone, "@") {
		return c
	}

	var mail, phone []string
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || r == ',' || r == ';' }
	for _, word := range strings.FieldsFunc(c.Phone, isSeparator) {
		if strings.Contains(word, "@") || strings.ContainsFunc(word, unicode.IsLetter) {
			mail = append(mail, word)
		} else {
			phone = append(phone, word)
		}
	}

	c.Mail = strings.Join(mail, " ")
	c.Phone = strings.Join(phone, " ")
	return c
}

// parseContact returns the form's contact in normal form, and the errors of its fields by control
// ID. An empty text means no error. A telephone number or mail address that the clerk has not
// changed is not checked.
func (e *editor) parseContact() (booking.Contact, map[string]phrase.Text) {
	c := withMailApart(e.form.contact)
	old := e.base.contact
	errs := map[string]phrase.Text{}

	var ok bool
	if typed := c.Phone; typed != old.Phone {
		c.Phone, ok = contact.ParsePhoneIn(typed, e.s.CallingCode())
		if !ok && strings.ContainsFunc(typed, unicode.IsLetter) {
			errs[PhoneID] = phrase.T("bookingcard.only_number")
		} else if !ok {
			errs[PhoneID] = phrase.T("agenda." + contact.WrongPhoneCode(e.s.CallingCode()))
		}
		c.Phone = e.s.FormatPhone(c.Phone)
	}

	if typed := c.Mail; typed != old.Mail {
		c.Mail, ok = contact.ParseMail(typed)
		if !ok {
			errs[MailID] = phrase.T("refusal." + contact.WrongMailCode(typed))
		}
	}

	// The results of the parsers' own checks are dropped, because textError checks both texts
	// below.
	c.Name, _ = contact.ParseName(c.Name)
	c.Remark, _ = contact.ParseRemark(c.Remark)
	errs[NameID] = e.textError(c.Name, old.Name, booking.MaxName)
	errs[RemarkID] = e.textError(c.Remark, old.Remark, booking.MaxRemark)
	return c, errs
}

// takesNames reports whether the office stores surnames and remarks with appointments.
func (e *editor) takesNames() bool { return booking.TakesNames(e.s.Office) }

// textError returns the error of a surname or a remark, or an empty text.
func (e *editor) textError(text, old string, limit int) phrase.Text {
	if text != "" && text != old && !e.takesNames() {
		return phrase.T("refusal." + contact.NoNames)
	}
	return tooLong(text, limit)
}

func tooLong(text string, limit int) phrase.Text {
	if over := utf8.RuneCountInString(text) - limit; over > 0 {
		return phrase.Plural("deskforms.too_long", over)
	}
	return phrase.Text{}
}

// checkContact normalises the form's contact and reports true. If a field is invalid, it leaves the
// contact as typed and shows the first error.
func (e *editor) checkContact() bool {
	if e.form.contact == e.base.contact {
		return true
	}
	if e.box.state != known {
		return e.passes(e.whyNotOpened()) // shows the warning, and returns false
	}

	c, errs := e.parseContact()
	if !errs[RemarkID].Empty() && e.hidesNeedsAndRemark() {
		e.isUnfolded = true // the field to correct is under the fold
	}
	for _, id := range []string{PhoneID, MailID, NameID, RemarkID} {
		if !e.passesAt(id, errs[id]) {
			return false
		}
	}

	e.form.contact = c
	return true
}

func (e *editor) getsSMS(c booking.Contact) bool {
	number, _ := contact.ParsePhone(c.Phone)
	return e.s.Bookings.SendsSMS && contact.MobileDigits(number, e.s.Bookings.SMS.Country) != ""
}

func (v *view) addContactFields() {
	if !v.hasContactFields() {
		v.addBoxState()
		return
	}

	c, old := &v.form.contact, v.base.contact
	parsed, errs := v.parseContact()
	field := func(id, label string, text *string) *page.Block {
		b := v.Field(id, phrase.T(label), *text, builder.Setter(text))
		b.KeepsTextOnFocus = true
		b.Empty = phrase.T("deskforms.optional")
		return b
	}

	phone := field(PhoneID, "bookingcard.phone", &c.Phone)
	if v.getsSMS(parsed) {
		phone.Hint = phrase.T("sms.desk_comes")
	} else if parsed.Phone != "" && v.s.Bookings.SMS.On() {
		phone.Hint = phrase.T("sms.desk_none")
	}

	mail := field(MailID, "bookingcard.mail", &c.Mail)
	if parsed.Mail != "" && !v.s.Bookings.SendsMail {
		mail.Hint = phrase.T("agenda.no_mail")
	}

	// The name is below the telephone number, since Enter leads from the time straight to that
	// number.
	if v.takesNames() || c.Name != "" || old.Name != "" {
		field(NameID, "bookingcard.name", &c.Name).Error = errs[NameID]
	}
	if v.hasRemarkField() && !v.hidesNeedsAndRemark() {
		v.addRemark()
	}

	// SoleKeyHolder is set only while the office has no contact yet, and just one computer could
	// decrypt one. A clerk who enters the first contact is then told to ask for a second copy of
	// the key. Management has its own warning for that.
	sole := v.s.Bookings.SoleKeyHolder
	if sole != "" && *c != old && v.s.AtDesk() {
		v.SmallPrint(phrase.T("holders.first_at_desk", "Name", sole))
	}
	v.addBoxState()
}

// hasRemarkField reports whether the clerk can write or change a remark.
func (e *editor) hasRemarkField() bool {
	return e.hasContactFields() && (e.takesNames() || e.form.contact.Remark != "" || e.base.contact.Remark != "")
}

// hasContactFields reports whether the contact is known, or the clerk has begun to change it.
func (e *editor) hasContactFields() bool {
	return e.box.state == known || e.form.contact != e.base.contact
}

func (v *view) addRemark() {
	_, errs := v.parseContact()
	text := &v.form.contact.Remark

	field := v.Field(RemarkID, phrase.T("bookingcard.remark"), *text, builder.Setter(text))
	field.KeepsTextOnFocus = true
	field.Empty = phrase.T("bookingcard.only_staff")
	field.Error = errs[RemarkID]
	if utf8.RuneCountInString(*text) > fieldRunes && field.Error.Empty() {
		field.Hint = phrase.Literal(*text)
	}
}

// fieldRunes is about what a field shows. A longer remark is repeated below it, so that it is read whole.
const fieldRunes = 36

// addContactText shows the contact as read-only text, if the viewer may see it.
func (v *view) addContactText() {
	if !v.s.MayChange(v.booking()) {
		return
	}

	c := v.form.contact
	v.LabelValue("bookingcard.phone", phrase.Literal(c.Phone))
	v.LabelValue("bookingcard.mail", phrase.Literal(c.Mail))
	if c.Name != v.base.contact.Name { // the title has only the saved one
		v.LabelValue("bookingcard.name", phrase.Literal(c.Name))
	}
	if !v.hidesNeedsAndRemark() {
		v.LabelValue("bookingcard.remark", phrase.Literal(c.Remark))
	}
	v.addBoxState()
}

// addBoxState says why the contact is not shown, with a button to try again or to replace a lost one.
func (v *view) addBoxState() {
	switch {
	case v.box.state == known: // there is nothing to explain
	case v.box.state == opening:
		v.SmallPrint(phrase.T("bookingcard.opening"))
	case !v.booking().Lost: // decryption has failed, but some computer still has the key
		v.Warning(v.whyNotOpened(), v.Button(ContactID, phrase.T("bookingcard.show_contact"), v.openBox))
	case v.isEditable(): // the key is lost, and the clerk may enter the contact anew
		v.Warning(phrase.T("unreached.why_lost"), v.Button(NewContactID, phrase.T("bookingcard.new_contact"), func() {
			v.box.state = known // the lost contact is given up, so the fields appear
			v.focusOn(PhoneID)
		}))
	default:
		v.Warning(phrase.T("unreached.why_lost"))
	}
}
