package site

import (
	"context"
	"maps"
	"sync"
	"time"

	"okienko/office/booking"
	"okienko/office/queue"
)

// shownBookings caches the bookings as they were last shown, so that their pages still open at
// night, when the members (the computers that store the office's data) are off. The cached views
// contain no contact data, and are found only by the secret token in their link.
type shownBookings struct {
	mu        sync.Mutex // guards what follows
	byBooking map[booking.ID]booking.View
	pruned    queue.Moment // when old bookings were last removed
}

// store caches a booking, unless it is only a hold. Once an hour it removes the bookings that are
// past or were never confirmed.
func (c *shownBookings) store(id booking.ID, view booking.View, now queue.Moment) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byBooking == nil {
		c.byBooking = make(map[booking.ID]booking.View)
	}

	if now.Since(c.pruned).Abs() > time.Hour { // Abs, since the clock may be set back
		c.pruned = now
		maps.DeleteFunc(c.byBooking, func(_ booking.ID, view booking.View) bool {
			hasLapsed := !view.IsFinal() && view.Until < now
			return view.At < now || hasLapsed
		})
	}

	delete(c.byBooking, id)
	if view.Phase != noBooking && view.Phase != booking.Held && len(c.byBooking) < booking.MaxBookings {
		c.byBooking[id] = view
	}
}

func (c *shownBookings) get(id booking.ID) booking.View {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.byBooking[id]
}

// loadForReading is like loadBooking, for a page that changes nothing. If it returns false, it has
// written an error page.
//
// While too few members answer to form a majority (req.stale), it returns the last known state of a
// booking, provided that the resident can rely on it. It then never reports that there is no
// booking, because the member that answers may be behind.
func (req *bookingRequest) loadForReading() (booking.View, bool) {
	if !req.stale {
		return req.loadBooking()
	}

	view := req.lastKnown()

	// Kept means that the office books it without confirmation, if its own outage prevents
	// confirming. That holds only if the time to confirm had not run out when the office last
	// answered.
	isStillKept := view.Kept && view.Until > req.asOf
	if !view.IsFinal() && !isStillKept {
		req.showUnavailable(nil)
		return view, false
	}
	return view, req.admit(view)
}

// lastKnown returns the newer of the cached booking and the one that a member without a majority
// has.
func (req *bookingRequest) lastKnown() booking.View {
	shown := req.booker.shown.get(req.askedID())
	if req.site.allOff.Load() { // not even one member answers, so asking would only delay the page
		return shown
	}
	ctx, cancel := context.WithTimeout(req.ctx, lastKnownTimeout)
	defer cancel()
	fetched, err := req.booker.office.LastKnownBooking(ctx, req.askedID())
	if err != nil || isBehind(fetched, shown) {
		return shown
	}
	return fetched
}

// isBehind reports whether a member knows less of a booking than its holder has been shown already.
// Changes counts the booking's changes, and Readdressed the corrections of its contact.
// Link is set once its first token has been replaced.
func isBehind(fetched, shown booking.View) bool {
	lacksChange := fetched.Changes < shown.Changes || fetched.Readdressed < shown.Readdressed
	lacksCompletion := !fetched.IsFinal() && shown.IsFinal()
	lacksLink := fetched.Link == "" && shown.Link != ""
	return lacksChange || lacksCompletion || lacksLink
}
