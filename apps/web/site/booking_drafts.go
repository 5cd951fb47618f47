package site

import (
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
}

// choose copies the services, the time and the people from a hold.
func (d *draft) choose(hold booking.View) {
	d.Service = hold.Service
	d.Also = hold.Also
	d.At = hold.At
	d.People = hold.People
}

// hasContact reports whether the resident has given any personal data, which must be encrypted.
func (d *draft) hasContact() bool { return d.Mail != "" || d.Phone != "" || d.Surname != "" }

// fieldRefusal is why the text in a field was not accepted.
type fieldRefusal struct {
	field string
	code  queue.Code
}

// draftLifetime, after the last change, is longer than a hold and the time to confirm.
const draftLifetime = 2 * time.Hour

// drafts are made only for tokens that hold a place, so the ledger's budgets bound their number.
type drafts struct {
	mu        sync.Mutex // guards byBooking
	byBooking map[booking.ID]keptDraft
}

type keptDraft struct {
	draft
	eraser *time.Timer
}

func (all *drafts) get(id booking.ID) (draft, bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	kept, known := all.byBooking[id]
	return kept.draft, known
}

// edit changes a draft, which it makes if there is none.
func (all *drafts) edit(id booking.ID, change func(*draft)) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byBooking == nil {
		all.byBooking = make(map[booking.ID]keptDraft)
	}
	kept, known := all.byBooking[id]
	if known {
		kept.eraser.Reset(draftLifetime)
	} else {
		kept.eraser = time.AfterFunc(draftLifetime, func() { all.erase(id) })
	}
	change(&kept.draft)
	all.byBooking[id] = kept
}

func (all *drafts) erase(id booking.ID) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if kept, known := all.byBooking[id]; known {
		kept.eraser.Stop()
		delete(all.byBooking, id)
	}
}
