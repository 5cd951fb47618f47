package contacts

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"strings"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/vault"
	"okienko/internal/text/contact"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
)

// Before a program sends a command with a resident's contact, it asks a holder to encrypt that
// contact. The command then carries only the resulting [booking.Sealed].

// maxToken keeps a sealed contact within the size that the rules accept.
const maxToken = 128

// sealContact answers cluster.AboutSealContact, which encrypts the contact of a new booking. An
// empty contact yields the zero Sealed.
func (c *KeyManager) sealContact(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var typed booking.Contact
	if json.Unmarshal(args, &typed) != nil || typed.Token == "" || len(typed.Token) > maxToken {
		return nil, service.ErrWrongRequest
	}
	if typed.Remark != "" && from.Role == machines.Web {
		return nil, service.ErrNotAllowed
	}

	given, err := normalize(typed)
	if err != nil || given == (booking.Contact{}) {
		return booking.Sealed{}, err
	}
	if err := c.CheckReady(); err != nil {
		return nil, err
	}
	return c.seal(ctx, from, typed.Token.ID(), given, booking.Contact{Token: typed.Token})
}

// resealContact answers cluster.AboutResealContact, with which staff correct the contact of a
// booking.
func (c *KeyManager) resealContact(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var q cluster.CorrectedContact
	if json.Unmarshal(args, &q) != nil {
		return nil, service.ErrWrongRequest
	}
	if err := c.readyForDiary(); err != nil {
		return nil, err
	}
	if _, err := service.Permit(c.host, from, audittrail.RecordContactView{Bookings: []booking.ID{q.Booking}}); err != nil {
		return nil, err
	}

	given, err := normalize(q.Contact)
	if err != nil || given == (booking.Contact{}) {
		return booking.Sealed{}, err
	}
	var b booking.Booking
	var known, replacesLostLink bool
	c.host.Read(func(s *office.State) {
		b, known = s.Bookings.Booking(q.Booking)
		replacesLostLink = s.Queue.AtLevel(feature.CorrectedAddressEndsLink)
	})
	if !known {
		return nil, &cluster.RefusedError{Code: string(booking.UnknownBooking)}
	}
	old, err := c.presentContact(ctx, b)
	if err != nil {
		return nil, err
	}

	// The old address may belong to a stranger, who has been mailed the link to the booking. A new
	// token voids that link. Only mail carries the link, so a corrected telephone number needs no
	// new token.
	isCorrected := old.Token != "" && old.Mail != "" && !strings.EqualFold(old.Mail, given.Mail)

	// An address that is lost cannot be compared, so the address that replaces it gets a new link.
	// The link on a kiosk's slip is never mailed.
	isLost := b.Contact.HasMail && old.Mail == "" && b.Kiosk.At == 0
	if isCorrected || isLost && given.Mail != "" && replacesLostLink {
		old = withNewLinks(old)
	}
	return c.seal(ctx, from, q.Booking, given, old)
}

// withNewLinks returns a contact with another token and another secret, so that no link in an
// earlier mail works.
func withNewLinks(c booking.Contact) booking.Contact {
	c.Token = booking.Token(rand.Text())
	c.Secret = rand.Text()
	return c
}

// sealNewAddress answers cluster.AboutNewAddress, with which a resident corrects her mail address.
func (c *KeyManager) sealNewAddress(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var q cluster.NewAddress
	if json.Unmarshal(args, &q) != nil {
		return nil, service.ErrWrongRequest
	}
	mail, ok := contact.ParseMail(q.Mail)
	if !ok {
		return nil, &cluster.RefusedError{Code: contact.WrongMail}
	}
	if err := c.CheckReady(); err != nil {
		return nil, err
	}

	var b booking.Booking
	var known bool
	c.host.Read(func(s *office.State) { b, known = s.Bookings.Booking(q.Secret.Token().ID()) })
	if !known {
		return nil, &cluster.RefusedError{Code: string(booking.UnknownBooking)}
	}
	old, err := c.presentContact(ctx, b)
	if err != nil {
		return nil, err
	}

	change := booking.ChangeAddress{Booking: b.ID, Version: b.Version()}
	given := booking.Contact{Mail: mail, Phone: old.Phone, Name: old.Name, Remark: old.Remark}
	if given != (booking.Contact{}) {
		change.Contact, err = c.seal(ctx, from, b.ID, given, withNewLinks(old))
	}
	return change, err
}

// presentContact returns the whole contact of a booking, or the zero value if it has none or its
// key is lost. It fails while a computer that is off may have the key, because sealing a new
// contact without the old token would break the resident's links for good.
func (c *KeyManager) presentContact(ctx context.Context, b booking.Booking) (booking.Contact, error) {
	key := b.Contact.Key
	if key != "" && !b.Lost && c.Lacks(key) {
		allAnswered := c.Fetch(ctx, []string{key})
		if !allAnswered && c.Lacks(key) {
			return booking.Contact{}, &cluster.RefusedError{Code: contact.KeyUnavailable}
		}
	}
	old, _ := c.wholeContact(b)
	return old, nil
}

// seal encrypts the normalized contact given for the booking id, together with the token and the
// secret of the old contact. It shares the new key with the other holders before it returns.
func (c *KeyManager) seal(ctx context.Context, from service.Asker, id booking.ID, given, old booking.Contact) (booking.Sealed, error) {
	var takesNames bool
	var smsCountry string
	c.host.Read(func(s *office.State) {
		takesNames = booking.TakesNames(&s.Queue)
		smsCountry = s.Bookings.SMS.Country
	})

	// If the office no longer takes surnames and remarks, the old ones may stay, so that a number can still be corrected.
	hasNewName := given.Name != "" && given.Name != old.Name
	hasNewRemark := given.Remark != "" && given.Remark != old.Remark
	if !takesNames && (hasNewName || hasNewRemark) {
		return booking.Sealed{}, &cluster.RefusedError{Code: contact.NoNames}
	}

	key := vault.NewKey(string(id), c.host.Now(), marksOf(given)...)
	if err := c.admitKey(key, from.Role == machines.Web); err != nil {
		return booking.Sealed{}, err
	}
	c.shareKey(ctx, key)

	given.Token = old.Token
	given.Secret = cmp.Or(old.Secret, rand.Text())

	// A booking's ID is the digest of its first token. The digest of a later token has to be stored
	// beside it.
	var link booking.ID
	if given.Token != "" && given.Token.ID() != id {
		link = given.Token.ID()
	}

	return booking.Sealed{
		Key:         key.Name(),
		Box:         key.Seal(encode(given)),
		Proof:       booking.Digest(given.Secret),
		HasMail:     given.Mail != "",
		Mobile:      contact.MobileDigits(given.Phone, smsCountry) != "",
		Unreachable: given.Mail+given.Phone == "",
		HasName:     given.Name != "",
		HasRemark:   given.Remark != "",
		Link:        link,
	}, nil
}

// encode returns a contact as JSON. It leaves & and < unescaped, because at six bytes each they
// could make the sealed contact too long.
func encode(c booking.Contact) []byte {
	var plain bytes.Buffer
	e := json.NewEncoder(&plain)
	e.SetEscapeHTML(false)
	_ = e.Encode(c) // plain fields: it cannot fail
	return plain.Bytes()
}

// normalize validates and normalizes the fields that people type, and returns only those fields.
func normalize(typed booking.Contact) (c booking.Contact, err error) {
	var ok bool
	c.Mail, ok = contact.ParseMail(typed.Mail)
	if !ok {
		return c, &cluster.RefusedError{Code: contact.WrongMail}
	}
	c.Phone, ok = contact.ParsePhone(typed.Phone)
	if !ok {
		return c, &cluster.RefusedError{Code: contact.WrongPhone}
	}
	c.Name, ok = contact.ParseName(typed.Name)
	if !ok {
		return c, &cluster.RefusedError{Code: contact.LongName}
	}
	c.Remark, ok = contact.ParseRemark(typed.Remark)
	if !ok {
		return c, &cluster.RefusedError{Code: contact.LongRemark}
	}
	return c, nil
}
