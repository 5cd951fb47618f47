package member

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"maps"
	"slices"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/vault"
	"okienko/internal/text/contact"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/trace"
)

var (
	staffRoles   = []machines.Role{machines.Desk, machines.Admin}
	bookingRoles = []machines.Role{machines.Web, machines.Desk, machines.Admin}
)

// maxToken keeps a sealed contact within the size that the rules accept.
const maxToken = 128

// readyForKeys returns why this member cannot answer a question that needs keys.
func (m *Member) readyForKeys() error {
	switch {
	case !m.holdsKeys():
		return service.ErrNotAllowed
	case !m.current():
		return service.ErrRetry
	}
	return nil
}

// sealContact encrypts a contact with a new key, which the other holders get before the answer.
func (m *Member) sealContact(_ context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	c, err := readContact(asked)
	if err != nil || c.Mail+c.Phone == "" {
		return booking.Sealed{}, err
	}
	if err := m.readyForKeys(); err != nil {
		return nil, err
	}
	key := vault.NewKey(string(c.Token.ID()), m.officeTime(), marksOf(c)...)
	if err := m.admitKey(key, from.Role == machines.Web); err != nil {
		return nil, err
	}
	m.shareKey(key)
	c.Secret = rand.Text()
	plain, _ := json.Marshal(c) // plain fields: it cannot fail
	return booking.Sealed{Key: key.Name(), Box: key.Seal(plain), HasMail: c.Mail != "", Proof: booking.Digest(c.Secret)}, nil
}

// readContact decodes and tidies a contact.
func readContact(asked json.RawMessage) (c booking.Contact, err error) {
	var ok bool
	if json.Unmarshal(asked, &c) != nil || c.Token == "" || len(c.Token) > maxToken {
		return c, service.ErrWrongRequest
	}
	if c.Mail, ok = contact.Mail(c.Mail); !ok {
		return c, &cluster.RefusedError{Code: contact.WrongMail}
	}
	if c.Phone, ok = contact.Phone(c.Phone); !ok {
		return c, &cluster.RefusedError{Code: contact.WrongPhone}
	}
	return c, nil
}

// tellContacts shows staff the contacts of bookings, once the audit trail has recorded that.
func (m *Member) tellContacts(ctx context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	var ids []booking.ID
	if json.Unmarshal(asked, &ids) != nil || len(ids) > trace.MaxContacts {
		return nil, service.ErrWrongRequest
	}
	if err := m.readyForKeys(); err != nil {
		return nil, err
	}
	if _, err := m.permit(from, trace.RecordContactView{Bookings: ids}); err != nil {
		return nil, err
	}
	contacts := m.contactsOf(ctx, ids)
	if len(contacts) == 0 {
		return contacts, nil
	}
	return contacts, m.recordContactView(ctx, from, slices.Sorted(maps.Keys(contacts)))
}

// findPhone tells staff which bookings have a telephone number. That gives their contact away, so it
// takes the same right and leaves the same record as tellContacts.
func (m *Member) findPhone(ctx context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	var typed string
	if json.Unmarshal(asked, &typed) != nil {
		return nil, service.ErrWrongRequest
	}
	number, _ := contact.Phone(typed)
	if number == "" {
		return nil, &cluster.RefusedError{Code: contact.WrongPhone}
	}
	if err := m.readyForKeys(); err != nil {
		return nil, err
	}
	mayOpen := func(id booking.ID) error {
		_, err := m.permit(from, trace.RecordContactView{Bookings: []booking.ID{id}})
		return err
	}
	if err := mayOpen(""); err != nil { // in any department
		return nil, err
	}
	ids := slices.DeleteFunc(m.bookingsWith(number), func(id booking.ID) bool { return mayOpen(id) != nil })
	if len(ids) == 0 {
		return ids, nil
	}
	ids = ids[max(0, len(ids)-trace.MaxContacts):]
	return ids, m.recordContactView(ctx, from, ids)
}

// bookingsWith returns the bookings that have a tidy telephone number, earliest first.
func (m *Member) bookingsWith(number string) (ids []booking.ID) {
	marked := make(map[string]bool)
	for _, k := range m.vault.Marked(phoneMark + booking.Digest(number)) {
		marked[k.Name()] = true
	}
	m.machine.withState(func(s *office.State) {
		for _, b := range s.Bookings.Bookings {
			if !marked[b.Contact.Key] {
				continue
			}
			if _, own := m.openContact(b); own {
				ids = append(ids, b.ID)
			}
		}
	})
	return ids
}

// contactsOf returns the addresses and numbers of those bookings that have any, and whose key is not lost.
func (m *Member) contactsOf(ctx context.Context, ids []booking.ID) map[booking.ID]booking.Contact {
	var sealed []booking.Booking
	var keys []string
	m.machine.withState(func(s *office.State) {
		for _, b := range s.Bookings.Bookings {
			if !b.Contact.IsZero() && slices.Contains(ids, b.ID) {
				sealed, keys = append(sealed, b), append(keys, b.Contact.Key)
			}
		}
	})
	m.fetchKeys(ctx, slices.DeleteFunc(keys, func(name string) bool { return !m.lacksKey(name) }))
	contacts := make(map[booking.ID]booking.Contact)
	for _, b := range sealed {
		if c, opened := m.openContact(b); opened {
			contacts[b.ID] = booking.Contact{Mail: c.Mail, Phone: c.Phone}
		}
	}
	return contacts
}

// openContact returns false if the key is not here, or the contact was sealed for another booking.
func (m *Member) openContact(b booking.Booking) (c booking.Contact, opened bool) {
	plain, opened := m.unseal(b.Contact, string(b.ID))
	return c, opened && json.Unmarshal(plain, &c) == nil
}

func (m *Member) unseal(s booking.Sealed, owner string) ([]byte, bool) {
	key, has := m.vault.Get(s.Key)
	if !has {
		return nil, false
	}
	return key.Open(s.Box, owner)
}

// recordContactView logs the view as a command of the asking machine and person, so the rules check the right again.
func (m *Member) recordContactView(ctx context.Context, from service.Asker, ids []booking.ID) error {
	ctx, cancel := context.WithTimeout(ctx, service.SubmitFor)
	defer cancel()
	e := m.order(trace.RecordContactView{Bookings: ids, Client: from.Client})
	e.Origin, e.Own = string(from.Machine), false
	answer, err := m.submitOrder(ctx, e)
	if err == nil && answer.Refusal != nil {
		return &cluster.RefusedError{Code: string(answer.Refusal.Code)}
	}
	return err
}
