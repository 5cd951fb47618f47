package publicview

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// A code has only six digits, so wrong ones are limited here, for all askers together: neither many
// addresses nor a web program in the wrong hands can search the calendar.
const (
	missBurst = 20
	missEvery = 3 * time.Hour
)

// codes finds appointments for residents who have only their code.
type codes struct {
	host service.Host

	mu     sync.Mutex // held from looking at misses until one is counted
	misses *rate.Limiter
}

func newCodes(host service.Host) *codes {
	return &codes{host: host, misses: rate.NewLimiter(rate.Every(missEvery), missBurst)}
}

func (c *codes) tell(_ context.Context, _ service.Asker, asked json.RawMessage) (any, error) {
	var q cluster.CodeQuestion
	if json.Unmarshal(asked, &q) != nil {
		return nil, service.ErrWrongRequest
	}
	if !c.host.Current() {
		return nil, service.ErrRetry
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.misses.Tokens() < 1 { // a right code too, or the refusal would give it away
		return nil, &cluster.RefusedError{Code: cluster.TooManyGuesses}
	}
	var id booking.ID
	now := queue.At(c.host.Now())
	c.host.Read(func(s *office.State) {
		b, _ := s.Bookings.ByCode(q.Code)
		if b.Phase == booking.Booked && s.Bookings.Zone.Date(b.At) == q.Date && !s.Bookings.Past(b, now) {
			id = b.ID
		}
	})
	if id == "" {
		c.misses.Allow()
		return nil, &cluster.RefusedError{Code: string(booking.UnknownBooking)}
	}
	return id, nil
}
