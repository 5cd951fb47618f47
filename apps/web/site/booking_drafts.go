package site

import (
	"crypto/rand"
	"sync"
	"time"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// draft is what a resident has chosen and typed before the booking is final. It outlives the hold,
// and exists only in this program's memory.
type draft struct {
	Service     plan.ServiceID
	Also        booking.Also
	At          queue.Moment
	People      int // zero means one
	Mail, Phone string
	Surname     string
	Needs       []queue.Need
	Refusals    []fieldRefusal // cleared when the form is sent again

	// Mailed means that the booking's token may have been mailed, perhaps to a stranger. Only a
	// visitor who also has Next may then use the draft; see booking_mailedlink.go.
	Mailed bool
	Next   booking.Token
}

// choose copies the services, the time and the people from a hold.
func (d *draft) choose(hold booking.View) {
	d.Service = hold.Service
	d.Also = hold.Also
	d.At = hold.At
	d.People = hold.People
}

// hasContact reports whether the resident has given any personal data, which would have to be
// encrypted.
func (d *draft) hasContact() bool { return d.Mail != "" || d.Phone != "" || d.Surname != "" }

// fieldRefusal is why the text in a field was not accepted.
type fieldRefusal struct {
	field string
	code  queue.Code
}

// draftLifetime is how long a draft is kept after its last change. It is longer than a hold and the
// time to confirm.
const draftLifetime = 2 * time.Hour

// drafts stores the drafts by booking. They are made only for tokens that have a hold, so the
// ledger's budgets bound their number.
type drafts struct {
	mu        sync.Mutex // guards byBooking
	byBooking map[booking.ID]storedDraft
}

type storedDraft struct {
	draft
	eraser *time.Timer // erases the draft after draftLifetime
}

func (s *drafts) get(id booking.ID) (draft, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	stored, known := s.byBooking[id]
	return stored.draft, known
}

// edit applies change to a booking's draft, which it creates if there is none, and restarts the
// draft's lifetime.
func (s *drafts) edit(id booking.ID, change func(*draft)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byBooking == nil {
		s.byBooking = make(map[booking.ID]storedDraft)
	}

	stored, known := s.byBooking[id]
	if known {
		stored.eraser.Reset(draftLifetime)
	} else {
		stored.Next = booking.Token(rand.Text())
		stored.eraser = time.AfterFunc(draftLifetime, func() { s.erase(id) })
	}
	change(&stored.draft)
	s.byBooking[id] = stored
}

func (s *drafts) erase(id booking.ID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if stored, known := s.byBooking[id]; known {
		stored.eraser.Stop()
		delete(s.byBooking, id)
	}
}
