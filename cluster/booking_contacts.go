package cluster

import (
	"context"
	"slices"
	"time"

	"okienko/office/audittrail"
	"okienko/office/booking"
)

// A contact is the personal data that a resident gives with a booking: a mail address, a telephone
// number, a surname and a remark. The log stores it sealed (encrypted), and only trusted members
// have the keys. So a window asks such a member to seal, open or search contacts.

// Topics of questions about contact data and mail. Each has a method of [Client] below.
const (
	AboutSealContact = "seal_contact"
	AboutOpenContact = "open_contact"
	AboutFindPhone   = "find_phone"
	AboutOwnContact  = "own_contact"
	AboutMailServer  = "mail_server"

	AboutResealContact  = "reseal_contact"
	AboutNewAddress     = "new_address"
	AboutWeekNames      = "week_names"
	AboutNamesToPrint   = "names_to_print"
	AboutSearchContacts = "search_contacts"
)

// SealContact encrypts a contact with a new key. The contact's token, which is the secret in the
// resident's links, says whose booking it is. A contact that has only a token gives the zero
// result. Package internal/text/contact has the refusal codes.
func (c *Client) SealContact(ctx context.Context, contact booking.Contact) (sealed booking.Sealed, err error) {
	err = c.askKeyHolder(ctx, AboutSealContact, contact, &sealed)
	return sealed, err
}

// CorrectedContact is the argument of [AboutResealContact].
type CorrectedContact struct {
	Booking booking.ID      `json:"booking"`
	Contact booking.Contact `json:"contact"`
}

// ResealContact encrypts a contact that is to replace a booking's whole contact. The member carries
// over the token, unless a mail address is replaced or removed. An empty contact gives the zero
// result. It needs feature.BookingAmendments.
func (c *Client) ResealContact(ctx context.Context, id booking.ID, contact booking.Contact) (sealed booking.Sealed, err error) {
	err = c.askKeyHolder(ctx, AboutResealContact, CorrectedContact{id, contact}, &sealed)
	return sealed, err
}

// NewAddress is the argument of [AboutNewAddress].
type NewAddress struct {
	Secret booking.BrowserSecret `json:"secret"`
	Mail   string                `json:"mail,omitempty"` // empty removes the address
}

// SealNewAddress returns the command that gives an online booking another mail address. The member
// carries over the rest of the contact, which the asker never sees. It needs
// feature.ConfirmedAddresses.
func (c *Client) SealNewAddress(ctx context.Context, q NewAddress) (change booking.ChangeAddress, err error) {
	err = c.askKeyHolder(ctx, AboutNewAddress, q, &change)
	return change, err
}

// MaxNames is the most bookings in one question about surnames.
const MaxNames = 1000

// WeekNames returns the surnames of the given bookings. It omits bookings that have no surname, or
// whose contacts the asker may not open. The audit trail records the access once a day for each
// person, department and week. It needs feature.Surnames.
func (c *Client) WeekNames(ctx context.Context, ids []booking.ID) (map[booking.ID]string, error) {
	return c.askNames(ctx, AboutWeekNames, ids)
}

// NamesToPrint is like [Client.WeekNames], for a list on paper. The audit trail records each print,
// by department and day.
func (c *Client) NamesToPrint(ctx context.Context, ids []booking.ID) (map[booking.ID]string, error) {
	return c.askNames(ctx, AboutNamesToPrint, ids)
}

// askNames asks for the surnames of bookings, in batches of [MaxNames].
func (c *Client) askNames(ctx context.Context, topic string, ids []booking.ID) (map[booking.ID]string, error) {
	names := make(map[booking.ID]string)
	for batch := range slices.Chunk(ids, MaxNames) {
		// Decoding an answer adds to the map, so the names of earlier batches stay.
		if err := c.askKeyHolder(ctx, topic, batch, &names); err != nil {
			return nil, err
		}
	}
	return names, nil
}

// SearchContacts finds bookings by the beginning of a surname, a mail address or a telephone
// number. It searches only the contacts that the asker may open, and maps each booking found to its
// surname, or to "". The audit trail records what was found, and not what was typed. It needs
// feature.Surnames.
func (c *Client) SearchContacts(ctx context.Context, typed string) (found map[booking.ID]string, err error) {
	err = c.askKeyHolder(ctx, AboutSearchContacts, typed, &found)
	return found, err
}

// OpenContacts returns the decrypted contacts of the given bookings, and omits bookings that have
// none. The asker needs the right to make these bookings. The audit trail records the access.
func (c *Client) OpenContacts(ctx context.Context, ids []booking.ID) (contacts map[booking.ID]booking.Contact, err error) {
	contacts = make(map[booking.ID]booking.Contact)
	for batch := range slices.Chunk(ids, audittrail.MaxContacts) {
		if err := c.askKeyHolder(ctx, AboutOpenContact, batch, &contacts); err != nil {
			return nil, err
		}
	}
	return contacts, nil
}

// FindPhone returns the bookings that have the given telephone number. It searches only the
// contacts that the asker may open. The audit trail records the contacts found as opened.
func (c *Client) FindPhone(ctx context.Context, number string) (ids []booking.ID, err error) {
	err = c.askKeyHolder(ctx, AboutFindPhone, number, &ids)
	return ids, err
}

// OwnContact is the argument of [AboutOwnContact].
type OwnContact struct {
	Booking booking.ID `json:"booking"`
	Typed   string     `json:"typed"`             // a telephone number or a mail address
	Country string     `json:"country,omitempty"` // the calling code of a number without one
}

// IsOwnContact reports whether the typed number or address was given with the booking. An address
// that nobody has confirmed does not count. After many wrong guesses it is refused with [TooManyGuesses].
func (c *Client) IsOwnContact(ctx context.Context, q OwnContact) (isOwn bool, err error) {
	err = c.askKeyHolder(ctx, AboutOwnContact, q, &isOwn)
	return isOwn, err
}

// MailSetup is a mail server as a manager enters it.
type MailSetup struct {
	Server   booking.MailServer `json:"server"`             // keeps its sealed password, unless Password is set
	Password string             `json:"password,omitempty"` // a new password, unencrypted
	TestTo   string             `json:"test_to,omitempty"`  // the address for a test mail
	Lang     string             `json:"lang,omitempty"`     // the language of the test mail
}

// MailCheck is the result of trying a mail server.
type MailCheck struct {
	Server  booking.MailServer `json:"server"`            // for booking.SetMailServer, if there is no problem
	Problem string             `json:"problem,omitempty"` // a code for the catalogue (keys "mail.problem.<code>")
	Detail  string             `json:"detail,omitempty"`  // the server's own words
	Offered string             `json:"offered,omitempty"` // fingerprint of a certificate that is not trusted, for Server.Trust
}

// MailCheckFor is the longest that a member tries a mail server.
const MailCheckFor = 20 * time.Second

// CheckMailServer has a member try a mail server and seal its password.
func (c *Client) CheckMailServer(ctx context.Context, setup MailSetup) (check MailCheck, err error) {
	ctx, cancel := withTimeout(ctx, MailCheckFor+answerTimeout)
	defer cancel()
	err = c.askKeyHolder(ctx, AboutMailServer, setup, &check)
	return check, err
}
