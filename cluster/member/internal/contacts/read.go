package contacts

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/internal/text/contact"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/machines"
)

// This file lets staff read contacts. Every read needs a right, and is recorded in the audit trail
// before the result is returned.

// The roles of the machines that may read contacts, and of those that may enter one.
var (
	staffRoles   = []machines.Role{machines.Desk, machines.Admin}
	bookingRoles = []machines.Role{machines.Web, machines.Desk, machines.Admin}
)

// answerContacts answers cluster.AboutOpenContact with the decrypted contacts of the listed
// bookings.
func (c *KeyManager) answerContacts(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var ids []booking.ID
	if json.Unmarshal(args, &ids) != nil || len(ids) > audittrail.MaxContacts {
		return nil, service.ErrWrongRequest
	}
	if err := c.CheckReady(); err != nil {
		return nil, err
	}
	if _, err := service.Permit(c.host, from, audittrail.RecordContactView{Bookings: ids}); err != nil {
		return nil, err
	}

	contacts := c.contactsOf(ctx, ids)
	if len(contacts) == 0 {
		return contacts, nil
	}
	return contacts, c.recordContactView(ctx, from, audittrail.RecordContactView{Bookings: slices.Sorted(maps.Keys(contacts))})
}

// findPhone answers cluster.AboutFindPhone with the bookings that have a telephone number. That
// reveals their contact, so it needs the same right and leaves the same record as answerContacts.
func (c *KeyManager) findPhone(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var typed string
	if json.Unmarshal(args, &typed) != nil {
		return nil, service.ErrWrongRequest
	}
	number, _ := contact.ParsePhone(typed)
	if number == "" {
		return nil, &cluster.RefusedError{Code: contact.WrongPhone}
	}
	if err := c.CheckReady(); err != nil {
		return nil, err
	}

	mayOpen := func(id booking.ID) error {
		_, err := service.Permit(c.host, from, audittrail.RecordContactView{Bookings: []booking.ID{id}})
		return err
	}
	if err := mayOpen(""); err != nil { // no booking is named, so the right in any department will do
		return nil, err
	}

	ids := slices.DeleteFunc(c.bookingsWith(number), func(id booking.ID) bool { return mayOpen(id) != nil })
	if len(ids) == 0 {
		return ids, nil
	}

	// One record of the audit trail can list only so many bookings. The latest ones are kept.
	ids = ids[max(0, len(ids)-audittrail.MaxContacts):]
	return ids, c.recordContactView(ctx, from, audittrail.RecordContactView{Bookings: ids})
}

// bookingsWith returns the bookings that have the given normalized telephone number, earliest
// first.
func (c *KeyManager) bookingsWith(number string) (ids []booking.ID) {
	// A contact's key is marked with a digest of its number, so only the matching contacts need decrypting.
	marked := make(map[string]bool)
	for _, k := range c.vault.Marked(phoneMark + booking.Digest(number)) {
		marked[k.Name()] = true
	}

	c.host.Read(func(s *office.State) {
		for _, b := range s.Bookings.Bookings {
			if !marked[b.Contact.Key] {
				continue
			}
			if _, opened := c.Contact(b); opened {
				ids = append(ids, b.ID)
			}
		}
	})
	return ids
}

// contactsOf is like decryptAll, for bookings that are given by their IDs.
func (c *KeyManager) contactsOf(ctx context.Context, ids []booking.ID) map[booking.ID]booking.Contact {
	var sealed []booking.Booking
	c.host.Read(func(s *office.State) {
		for _, b := range s.Bookings.Bookings {
			if !b.Contact.IsZero() && slices.Contains(ids, b.ID) {
				sealed = append(sealed, b)
			}
		}
	})
	return c.decryptAll(ctx, sealed)
}

// decryptAll decrypts the parts of the bookings' contacts that staff may read. It first fetches
// missing keys, and leaves out the bookings whose key it cannot get.
func (c *KeyManager) decryptAll(ctx context.Context, sealed []booking.Booking) map[booking.ID]booking.Contact {
	var missing []string
	for _, b := range sealed {
		if c.Lacks(b.Contact.Key) {
			missing = append(missing, b.Contact.Key)
		}
	}
	c.Fetch(ctx, missing)

	contacts := make(map[booking.ID]booking.Contact, len(sealed))
	for _, b := range sealed {
		if whole, opened := c.wholeContact(b); opened {
			contacts[b.ID] = booking.Contact{Mail: whole.Mail, Phone: whole.Phone, Name: whole.Name, Remark: whole.Remark}
		}
	}
	return contacts
}

// recordContactView records a view in the audit trail. The command is sent in the name of the
// asking machine and person, so the rules check the right again.
func (c *KeyManager) recordContactView(ctx context.Context, from service.Asker, view audittrail.RecordContactView) error {
	ctx, cancel := context.WithTimeout(ctx, service.SubmitTimeout)
	defer cancel()
	view.Client = from.Client
	answer, err := c.cfg.SubmitAs(ctx, from.Machine, view)
	if err == nil && answer.Refusal != nil {
		return &cluster.RefusedError{Code: string(answer.Refusal.Code)}
	}
	return err
}
