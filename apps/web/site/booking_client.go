package site

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// This file is how the booking pages read bookings from the office and send it commands.

// bookingOffice is the part of cluster.Client that booking uses.
type bookingOffice interface {
	Now() queue.Moment
	FreeTimes(context.Context, booking.Search) ([]booking.Day, error)
	Booking(context.Context, booking.ID) (booking.View, error)
	LastKnownBooking(context.Context, booking.ID) (booking.View, error)
	FindBooking(context.Context, cluster.CodeQuestion) (booking.ID, error)
	IsOwnContact(context.Context, cluster.OwnContact) (bool, error)
	SealContact(context.Context, booking.Contact) (booking.Sealed, error)
	SealNewAddress(context.Context, cluster.NewAddress) (booking.ChangeAddress, error)
	Confirmation(ctx context.Context, secret string) (booking.Confirmation, error)
	DoWithDeadline(context.Context, office.Command, func([]byte) error) (office.Answer, error)
}

// noBooking is the phase of a token that has no booking: not yet, or no longer.
const noBooking booking.Phase = ""

// queryBooking asks the office for the token's booking, and caches it. An unknown booking gives the
// zero view and no error.
func (req *bookingRequest) queryBooking() (booking.View, error) {
	view, err := req.booker.office.Booking(req.ctx, req.askedID())
	if refusalOf(err) == booking.UnknownBooking {
		view = booking.View{}
		err = nil
	}
	if err == nil {
		req.booker.shown.store(req.askedID(), view, req.booker.office.Now())
	}
	return view, err
}

// loadBooking returns the token's booking, or writes an error page and returns false. Only a member
// with a majority replies, so loading first keeps commands from being sent to an office that could
// not answer them.
func (req *bookingRequest) loadBooking() (booking.View, bool) {
	if !req.requireMajority() {
		return booking.View{}, false
	}
	view, err := req.queryBooking()
	if err != nil {
		req.showUnavailable(err)
		return view, false
	}
	return view, req.admit(view)
}

// requireMajority shows the page "not now" and returns false if the office is known to have no
// majority.
func (req *bookingRequest) requireMajority() bool {
	if req.stale {
		req.showUnavailable(nil)
	}
	return !req.stale
}

// loadInPhase is like loadBooking, but sends the visitor to the booking's page unless it is in the given phase.
func (req *bookingRequest) loadInPhase(phase booking.Phase) (booking.View, bool) {
	view, ok := req.loadBooking()
	if ok && view.Phase != phase {
		req.redirect(req.token.Page())
		return view, false
	}
	return view, ok
}

// refusalOf returns the code with which the office refused a request or a command, or "" for nil
// and other errors.
func refusalOf(err error) queue.Code {
	if refused, is := errors.AsType[*cluster.RefusedError](err); is {
		return queue.Code(refused.Code)
	}
	return ""
}

// submit sends a command, and then reads the booking until hasEffect sees the change. Reads may lag
// behind the command's answer, and the next page must not show the old state.
//
// A refusal is returned as a [cluster.RefusedError]. After any other error the command may have
// taken effect.
func (req *bookingRequest) submit(c booking.Command, hasEffect func(booking.View) bool) error {
	keepNothing := func([]byte) error { return nil } // the command is not stored for a retry after a crash
	answer, err := req.booker.office.DoWithDeadline(req.ctx, c, keepNothing)
	if err != nil {
		return err
	}
	if answer.Refusal != nil {
		return &cluster.RefusedError{Code: string(answer.Refusal.Code)}
	}

	defer req.booker.freeTimes.clear()
	const firstPause, maxPause = 5 * time.Millisecond, 200 * time.Millisecond
	for pause := firstPause; ; pause = min(2*pause, maxPause) {
		if view, err := req.queryBooking(); err != nil || hasEffect(view) {
			return err
		}
		select {
		case <-time.After(pause):
		case <-req.ctx.Done():
			return req.ctx.Err()
		}
	}
}

// respondToCommand writes the response after a command about an existing booking, given the error from
// submit. On success it redirects to the booking's page, with the name and value pairs in query. If
// the command was refused because the booking has changed meanwhile, that page explains it too.
func (req *bookingRequest) respondToCommand(err error, query ...string) {
	switch refusalOf(err) {
	case "": // success, or no answer at all
		if err != nil {
			req.showUnsure(err, req.token.Page())
			return
		}
		req.redirect(req.token.Page(), query...)
	case booking.HoldExpired, booking.UnknownBooking, booking.WasCancelled, booking.ArrivedAlready, booking.NeedsMail:
		req.redirect(req.token.Page())
	default:
		req.showUnavailable(err)
	}
}

// showUnsure says that a command got no answer, and leads to the page at path, which shows its result.
func (req *bookingRequest) showUnsure(cause error, path string) {
	req.site.cfg.Log.Warn("the office did not answer a booking's command", "route", req.r.Pattern, "error", cause)
	req.showStop(http.StatusServiceUnavailable, "book.unsure", "book.unsure_advice", path, "book.look")
}

// freeTimesCache shares one query among all visitors who make the same search within a second, so
// that a crowd costs the members no more than one visitor does.
type freeTimesCache struct {
	mu       sync.Mutex // guards bySearch
	bySearch map[booking.Search]*freeTimesReply
}

// freeTimesReply is the result of one query, which may still be under way.
type freeTimesReply struct {
	asked time.Time
	ready chan struct{} // closed when the rest is set
	days  []booking.Day // must not be modified
	err   error
}

// get returns the free times for a search. The result must not be modified.
func (f *freeTimesCache) get(ctx context.Context, o bookingOffice, search booking.Search) ([]booking.Day, error) {
	if search.Booking != "" { // nobody else makes a search for this booking
		return o.FreeTimes(ctx, search)
	}

	f.mu.Lock()
	reply := f.bySearch[search]
	isFirst := reply == nil || time.Since(reply.asked) > time.Second
	if isFirst {
		reply = &freeTimesReply{asked: time.Now(), ready: make(chan struct{})}
		if f.bySearch == nil {
			f.bySearch = make(map[booking.Search]*freeTimesReply)
		}
		maps.DeleteFunc(f.bySearch, func(_ booking.Search, old *freeTimesReply) bool { return time.Since(old.asked) > time.Second })
		f.bySearch[search] = reply
	}
	f.mu.Unlock()

	if isFirst {
		reply.days, reply.err = o.FreeTimes(ctx, search)
		close(reply.ready)
	}
	<-reply.ready
	return reply.days, reply.err
}

// clear empties the cache, after a command has changed the free times.
func (f *freeTimesCache) clear() {
	f.mu.Lock()
	defer f.mu.Unlock()
	clear(f.bySearch)
}
