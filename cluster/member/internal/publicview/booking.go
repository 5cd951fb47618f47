package publicview

import (
	"context"
	"encoding/json"
	"sync"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/queue"
)

// bookings answers the web program's questions for residents who book an appointment.
type bookings struct {
	Config
	host     service.Host
	searchMu sync.Mutex // held during a search for free times
}

// answerFreeTimes answers AboutFreeTimes. It refuses a search in the name of staff.
func (b *bookings) answerFreeTimes(_ context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var search booking.Search
	if json.Unmarshal(args, &search) != nil || search.ByStaff == booking.ByStaff {
		return nil, service.ErrWrongRequest
	}
	if !b.host.Current() {
		return nil, service.ErrRetry
	}

	b.searchMu.Lock() // one at a time, so that many searches cannot lock the state and delay the log
	defer b.searchMu.Unlock()
	var days []booking.Day
	now := queue.At(b.host.Now())
	b.host.Read(func(s *office.State) { days = s.Bookings.FreeDays(&s.Queue, search, now) })
	return days, nil
}

// answerBooking answers AboutBooking with the view of one booking that its resident may see.
func (b *bookings) answerBooking(ctx context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var q cluster.BookingQuestion
	// The question is either a booking's ID alone, or a whole BookingQuestion.
	if json.Unmarshal(args, &q.Booking) != nil && json.Unmarshal(args, &q) != nil {
		return nil, service.ErrWrongRequest
	}
	if !q.LastKnown && !b.host.Current() {
		return nil, service.ErrRetry
	}

	var view booking.View
	var known bool
	var key string
	now := queue.At(b.host.Now())
	b.host.Read(func(s *office.State) {
		id := s.Bookings.Linked(q.Booking)
		found, _ := s.Bookings.Booking(id)
		view, known = s.Bookings.View(&s.Queue, id, now)
		key = found.Contact.Key
		view.TakesNeeds = view.Phase == booking.Held && s.Machines.Level >= feature.BookingNeeds
	})
	if !known {
		return nil, &cluster.RefusedError{Code: string(booking.UnknownBooking)}
	}

	if !view.MailLate && view.Mails && b.host.Trusted() {
		// If this member lacks the contact's key, only a computer that is off can read the address, so mail must wait.
		view.MailLate = b.LacksKey(key)
	}

	// A resident who is still booking is told if no computer is on that could encrypt and store a
	// contact.
	view.Unsealed = view.Phase == booking.Held && !q.LastKnown && !b.CanSeal(ctx)
	return view, nil
}

// answerConfirmation answers AboutConfirmation.
func (b *bookings) answerConfirmation(_ context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var proof string
	if json.Unmarshal(args, &proof) != nil {
		return nil, service.ErrWrongRequest
	}
	if !b.host.Current() {
		return nil, service.ErrRetry
	}

	var found booking.Confirmation
	var known bool
	now := queue.At(b.host.Now())
	b.host.Read(func(s *office.State) { found, known = s.Bookings.Confirmation(proof, now) })
	if !known {
		return nil, &cluster.RefusedError{Code: string(booking.UnknownBooking)}
	}
	return found, nil
}
