package site

import (
	"sync"
	"time"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// draft is what this program remembers of a booking that is being made. It outlives the hold, and
// exists only in memory.
type draft struct {
	entries

	// Mailed means that the booking's token may have been mailed, perhaps to a stranger. Only the
	// browser that books may then use the draft; see booking_browser.go.
	Mailed    bool
	Successor booking.BrowserSecret // takes over if the token was mailed and its booking is gone

	SentTo   string     // the mail address that the office was given
	SentLink booking.ID // the booking's View.Link for that address
}

// entries is what a resident has chosen and typed.
type entries struct {
	Service     plan.ServiceID
	Also        booking.Also
	At          queue.Moment
	People      int // zero means one
	Mail, Phone string
	Surname     string
	Needs       []queue.Need
	Refusals    []fieldRefusal // cleared when the form is sent again
}

func (d *draft) hasChoice() bool { return d.Service != "" }

// addressOf returns the booking's mail address, or "" if it is not known or staff have replaced it.
func (d *draft) addressOf(view booking.View) string {
	if view.Link != d.SentLink {
		return ""
	}
	return d.SentTo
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

// drafts stores the drafts by booking. They are made only for tokens that have a booking, so the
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
		stored.Successor = newSecret()
		stored.eraser = time.AfterFunc(draftLifetime, func() { s.erase(id) })
	}
	change(&stored.draft)
	s.byBooking[id] = stored
}

// clear empties the entries of a draft, if there is one. Its lifetime runs on.
func (s *drafts) clear(id booking.ID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if stored, known := s.byBooking[id]; known {
		stored.entries = entries{}
		s.byBooking[id] = stored
	}
}

func (s *drafts) erase(id booking.ID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if stored, known := s.byBooking[id]; known {
		stored.eraser.Stop()
		delete(s.byBooking, id)
	}
}
