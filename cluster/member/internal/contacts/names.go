package contacts

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/internal/text/contact"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file answers the requests of the diary, the staff's view of appointments, for the surnames
// of many bookings at once. Each request covers only the bookings that the asker has the right to
// see, and is recorded in the audit trail.

// readyForDiary is like CheckReady, but also requires the feature level of surnames. An older
// member would not understand the records or results of these questions.
func (c *KeyManager) readyForDiary() error {
	if err := c.CheckReady(); err != nil {
		return err
	}
	if c.host.Level() < feature.Surnames {
		return &cluster.RefusedError{Code: string(queue.NeedsUpdate)}
	}
	return nil
}

// weekNames answers cluster.AboutWeekNames with the surnames of the listed bookings.
func (c *KeyManager) weekNames(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	asked, err := c.permittedAmong(from, args)
	if err != nil {
		return nil, err
	}

	names := c.namesOf(ctx, asked)
	shown := slices.DeleteFunc(asked, func(b booking.Booking) bool { return names[b.ID] == "" })
	return names, c.recordUse(ctx, from, audittrail.ForWeek, shown)
}

// namesToPrint answers cluster.AboutNamesToPrint. Unlike weekNames, it also records the bookings
// that have no surname.
func (c *KeyManager) namesToPrint(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	asked, err := c.permittedAmong(from, args)
	if err != nil {
		return nil, err
	}
	return c.namesOf(ctx, asked), c.recordUse(ctx, from, audittrail.ForPrint, asked)
}

// namesOf returns the decrypted surnames of the bookings that have one.
func (c *KeyManager) namesOf(ctx context.Context, bookings []booking.Booking) map[booking.ID]string {
	named := slices.DeleteFunc(slices.Clone(bookings), func(b booking.Booking) bool { return !b.Contact.HasName || b.Lost })
	names := make(map[booking.ID]string, len(named))
	for id, decrypted := range c.decryptAll(ctx, named) {
		names[id] = decrypted.Name
	}
	return names
}

// searchContacts answers cluster.AboutSearchContacts. It decrypts every contact that the asker may read.
// There is no index of hashed surnames, since those would be easy to guess.
func (c *KeyManager) searchContacts(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var typed, country string
	if json.Unmarshal(args, &typed) != nil || len(typed) > 2*contact.MaxMail {
		return nil, service.ErrWrongRequest
	}

	c.host.Read(func(s *office.State) { country = s.Queue.Plan.CallingCode() })
	address, _ := contact.ParseMail(typed)
	number, _ := contact.ParsePhoneIn(typed, country)
	if number == "" && !contact.IsSearchable(typed) {
		return nil, &cluster.RefusedError{Code: contact.ShortSearch}
	}

	withContact, err := c.permitted(from, func(b *booking.Booking) bool { return !b.Contact.IsZero() && !b.Lost })
	if err != nil {
		return nil, err
	}

	found := make(map[booking.ID]string)
	for id, decrypted := range c.decryptAll(ctx, withContact) {
		hasAddress := address != "" && strings.EqualFold(decrypted.Mail, address)
		hasNumber := number != "" && decrypted.Phone == number
		if hasAddress || hasNumber || contact.NameMatches(decrypted.Name, typed) {
			found[id] = decrypted.Name
		}
	}

	hits := slices.DeleteFunc(withContact, func(b booking.Booking) bool {
		_, isHit := found[b.ID]
		return !isHit
	})
	return found, c.recordUse(ctx, from, audittrail.ForSearch, hits)
}

// permittedAmong is like permitted, for the bookings whose IDs a question lists in args.
func (c *KeyManager) permittedAmong(from service.Asker, args json.RawMessage) ([]booking.Booking, error) {
	var ids []booking.ID
	if json.Unmarshal(args, &ids) != nil || len(ids) > cluster.MaxNames {
		return nil, service.ErrWrongRequest
	}

	listed := make(map[booking.ID]bool, len(ids))
	for _, id := range ids {
		listed[id] = true
	}
	return c.permitted(from, func(b *booking.Booking) bool { return listed[b.ID] })
}

// permitted returns the bookings that satisfy isWanted and whose contacts the asker may read. It
// fails if the asker must sign in first.
func (c *KeyManager) permitted(from service.Asker, isWanted func(*booking.Booking) bool) (found []booking.Booking, err error) {
	if err := c.readyForDiary(); err != nil {
		return nil, err
	}

	at := queue.At(c.host.Now())
	c.host.Read(func(s *office.State) {
		forbids := func(id booking.ID) *queue.Refusal {
			return s.Forbids(string(from.Machine), from.Client, audittrail.RecordContactView{Bookings: []booking.ID{id}}, at)
		}

		// Asking about no booking in particular shows whether the asker must sign in.
		if r := forbids(""); r != nil && r.Code == office.NotSignedIn {
			err = &cluster.RefusedError{Code: string(r.Code)}
			return
		}

		// The right depends only on the service, and checking it goes through all bookings, so each
		// service is checked only once.
		isAllowed := make(map[plan.ServiceID]bool)
		for i := range s.Bookings.Bookings {
			b := &s.Bookings.Bookings[i]
			if !isWanted(b) {
				continue
			}
			if _, checked := isAllowed[b.Service]; !checked {
				isAllowed[b.Service] = forbids(b.ID) == nil
			}
			if isAllowed[b.Service] {
				found = append(found, *b)
			}
		}
	})
	return found, err
}

// recordUse records a use of contacts in the audit trail, except for the bookings whose use the
// trail already has. If two members record the same week at once, the rules keep one entry.
func (c *KeyManager) recordUse(ctx context.Context, from service.Asker, use audittrail.ContactUse, bookings []booking.Booking) error {
	var ids []booking.ID
	at := queue.At(c.host.Now())
	c.host.Read(func(s *office.State) {
		by := queue.Actor{Machine: string(from.Machine), Person: string(s.People.Who(string(from.Machine), from.Client, at))}
		ids = use.ToRecord(audittrail.Office{Queue: &s.Queue, Bookings: &s.Bookings}, bookings, by, at)
	})

	for batch := range slices.Chunk(ids, audittrail.MaxContacts) {
		if err := c.recordContactView(ctx, from, audittrail.RecordContactView{Bookings: batch, Use: use}); err != nil {
			return err
		}
	}
	return nil
}
