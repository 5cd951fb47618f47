package contacts

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/internal/text/contact"
	"okienko/office"
	"okienko/office/booking"
)

// Every kiosk knows the codes of all appointments, so a code is only enough to see an appointment.
// To change it, the resident also gives its telephone number or mail address, which no kiosk has.

// maxContactGuesses is how many wrong contacts may be given for one booking in a day.
const maxContactGuesses = 10

// guesses counts the wrong contacts given for each booking. Only bookings that exist are counted, which bounds the
// map.
type guesses struct {
	mu    sync.Mutex // held from looking at a count until a miss is counted
	wrong map[booking.ID]int
	since time.Time // when the counts were last reset
}

// isOwnContact answers cluster.AboutOwnContact. It reports whether the typed text is the booking's
// confirmed mail address or telephone number.
func (c *KeyManager) isOwnContact(ctx context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var q cluster.OwnContact
	if json.Unmarshal(args, &q) != nil || len(q.Typed) > 2*contact.MaxMail {
		return nil, service.ErrWrongRequest
	}
	if err := c.CheckReady(); err != nil {
		return nil, err
	}

	own, has := c.contactsOf(ctx, []booking.ID{q.Booking})[q.Booking]
	if !has {
		return false, nil
	}
	c.host.Read(func(s *office.State) {
		if b, _ := s.Bookings.Booking(q.Booking); b.Unverified { // the address may be a stranger's
			own.Mail = ""
		}
	})

	typed := booking.Contact{}
	typed.Mail, _ = contact.ParseMail(q.Typed)
	typed.Phone, _ = contact.ParsePhoneIn(q.Typed, q.Country)
	matches := slices.ContainsFunc(marksOf(typed), func(mark string) bool { return slices.Contains(marksOf(own), mark) })

	g := &c.guesses
	g.mu.Lock()
	defer g.mu.Unlock()

	if time.Since(g.since) > 24*time.Hour {
		g.wrong = make(map[booking.ID]int)
		g.since = time.Now()
	}

	// A right guess is refused too, or the refusal would give it away.
	if g.wrong[q.Booking] >= maxContactGuesses {
		return nil, &cluster.RefusedError{Code: cluster.TooManyGuesses}
	}
	if !matches {
		g.wrong[q.Booking]++
	}
	return matches, nil
}
