package site

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"okienko/apps/web/abuse"
	"okienko/office/booking"
)

// A resident books in these steps. Held, Unconfirmed and Booked are values of [booking.Phase].
//
//   - She chooses a service (booking_services.go) and a time (booking_times.go).
//   - Held: the office reserves the time for a few minutes (booking_hold.go).
//   - She sends the contact form (booking_form.go).
//   - Unconfirmed: if she gave a mail address, the booking may lapse unless she follows the link in
//     a mail (booking_address.go).
//   - Booked: the appointment has its own page (booking_appointment.go), where she can
//     move or cancel it (booking_change.go), or bring fewer people (booking_people.go).
//
// There are no cookies. A secret token in the address identifies the booking, and a second secret
// identifies the browser that books (booking_browser.go).
//
// When a helper that loads or requires something returns false, it has already written the
// response, so its caller just returns.

// booker is the state that all booking requests share. docs/reference/appointments.md describes the
// pages.
type booker struct {
	office      bookingOffice
	waitTimeout time.Duration // how long one request may wait for the office

	pages, forms  *abuse.Limiter // for GET and POST requests
	misses        *abuse.Limiter // codes that found no appointment
	challenger    abuse.Challenger
	ledger        abuse.Ledger
	budgetWarning rate.Sometimes // limits the log's warning that a budget is used up

	drafts    drafts
	freeTimes freeTimesCache
	shown     shownBookings
	passes    passes
	findMu    sync.Mutex // held while a code is looked up
	flood     flood
}

func newBooker(office bookingOffice) *booker {
	return &booker{
		office:        office,
		waitTimeout:   10 * time.Second,
		pages:         abuse.NewLimiter(200, 500*time.Millisecond),
		forms:         abuse.NewLimiter(60, 10*time.Second),
		misses:        abuse.NewLimiter(codeMissBurst, codeMissInterval),
		challenger:    abuse.NewChallenger(),
		budgetWarning: rate.Sometimes{Interval: time.Hour},
	}
}

// bookingRequest is a request for a booking page.
//
// A token is the secret in a booking's link, and the booking's ID is derived from its first token.
// Two other kinds of token must be looked up: a pass, which is lent for an hour to somebody who
// typed the booking's code, and a token that has replaced the first.
type bookingRequest struct {
	*request
	booker        *booker
	ctx           context.Context       // ends after waitTimeout, but not when the visitor leaves
	token         booking.Token         // from the address, or from the form that makes the first hold
	secret        booking.BrowserSecret // empty unless the token was derived from it
	passBooking   booking.ID            // if the token is a pass: the booking that it opens
	linkedBooking booking.ID            // if the token is not its booking's first: that booking, once it is loaded

	viewOnly bool // see pass.mayChange
	pass     pass // zero unless the token is a pass
}

// id returns the booking that the visitor may see and change.
func (req *bookingRequest) id() booking.ID { return cmp.Or(req.linkedBooking, req.askedID()) }

// askedID returns the ID under which the office is asked for the booking. For a token that has
// replaced the first, it differs from id.
func (req *bookingRequest) askedID() booking.ID { return cmp.Or(req.passBooking, req.token.ID()) }

// admit checks that the visitor's token opens a loaded booking, and records the booking for id.
// Otherwise it tells the visitor and returns false.
func (req *bookingRequest) admit(view booking.View) bool {
	hasOnlyToken := req.passBooking == "" && !req.isBooker()
	if hasOnlyToken && view.IsClosedTo(req.token) || req.pass.isOutdatedBy(view) {
		req.showStop(http.StatusGone, "book.old_link", "book.old_link_advice", "b/", "book.find")
		return false
	}

	// Below feature.ConfirmedAddresses, the link to confirm gives the token to whoever gets the mail.
	isConfirming := req.r.PathValue("secret") != ""
	if hasOnlyToken && view.Phase == booking.Unconfirmed && !isConfirming {
		advice := req.t("book.mail_do", "Until", req.deadline(view.Until))
		if req.stale {
			advice = req.t("night.kept")
		}
		req.showTimeOnly("book.mail_heading", view.At, confirmPage{Advice: advice})
		return false
	}

	req.linkedBooking = view.Booking
	return true
}

func (s *Site) bookingRoutes() {
	s.booker = newBooker(s.cfg.Client)
	for pattern, page := range map[string]func(*bookingRequest){
		"GET /book":   (*bookingRequest).showServices,
		"GET /b/{$}":  (*bookingRequest).askForCode,
		"POST /b/{$}": (*bookingRequest).findByCode,

		"GET /book/{service}":        (*bookingRequest).chooseFirst,
		"GET /book/{service}/{date}": (*bookingRequest).chooseFirst,
		"POST /book/{service}":       (*bookingRequest).holdFirst,
		"GET /b/{token}/time":        (*bookingRequest).chooseAgain,
		"GET /b/{token}/time/{date}": (*bookingRequest).chooseAgain,
		"POST /b/{token}/time":       (*bookingRequest).holdAgain,
		"GET /b/{token}/move":        (*bookingRequest).chooseToMove,
		"GET /b/{token}/move/{date}": (*bookingRequest).chooseToMove,
		"POST /b/{token}/move":       (*bookingRequest).move,

		"GET /b/{token}/contact":  (*bookingRequest).showContactForm,
		"POST /b/{token}/contact": (*bookingRequest).book,
		"GET /b/{token}/check":    (*bookingRequest).showContactForm, // older releases had a page here
		"POST /b/{token}/check":   (*bookingRequest).book,

		"GET /confirm/{secret}":            (*bookingRequest).askToConfirm,
		"POST /confirm/{secret}":           (*bookingRequest).confirm,
		"GET /b/{token}/confirm/{secret}":  (*bookingRequest).askToConfirm,
		"POST /b/{token}/confirm/{secret}": (*bookingRequest).confirm,
		"GET /b/{token}/address":           (*bookingRequest).showAddressForm,
		"POST /b/{token}/address":          (*bookingRequest).changeAddress,

		"GET /b/{token}":           (*bookingRequest).showOwnPage,
		"POST /b/{token}":          (*bookingRequest).onButton,
		"GET /b/{token}/cancel":    (*bookingRequest).askToCancel,
		"POST /b/{token}/cancel":   (*bookingRequest).cancel,
		"GET /b/{token}/people":    (*bookingRequest).askForPeople,
		"POST /b/{token}/people":   (*bookingRequest).reducePeople,
		"GET /b/{token}/visit.ics": (*bookingRequest).serveCalendarFile,
	} {
		s.handle(pattern, func(req *request) { s.booker.serve(req, page) })
	}
}

// viewingRoutes are open to somebody who typed a booking's code, but not its mail address or phone number.
var viewingRoutes = []string{"GET /b/{token}", "GET /b/{token}/visit.ics"}

// serve applies the rate limits and checks the token, and then runs the handler page.
func (b *booker) serve(req *request, handler func(*bookingRequest)) {
	// A second click cancels the first request. The outcome of that request's command must still be
	// counted, so the context is not cancelled with it.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(req.r.Context()), b.waitTimeout)
	defer cancel()

	bookingReq := &bookingRequest{request: req, booker: b, ctx: ctx, token: booking.Token(req.r.PathValue("token"))}
	if secret := booking.BrowserSecret(req.r.Form.Get(nextKey)); secret != "" && secret.Token() == bookingReq.token {
		bookingReq.secret = secret
	}
	pass := b.passes.get(bookingReq.token)
	bookingReq.pass = pass
	bookingReq.passBooking = pass.booking
	bookingReq.viewOnly = pass.booking != "" && !pass.mayChange

	limiter := b.pages
	if req.r.Method == http.MethodPost {
		limiter = b.forms
	}
	allowed := limiter.Allow(req.clientAddress(), time.Now())
	switch {
	case !allowed:
		req.showTooMany()
	case bookingReq.token != "" && !isWellFormed(bookingReq.token):
		bookingReq.showGone()
	case isPass(bookingReq.token) && pass.booking == "":
		req.redirect("b/", "note", "expired")
	case bookingReq.viewOnly && !slices.Contains(viewingRoutes, req.r.Pattern):
		bookingReq.redirect(bookingReq.token.Page())
	default:
		handler(bookingReq)
	}
}

// isWellFormed reports whether a token could have come from rand.Text, which returns at least 26
// characters of base32.
func isWellFormed(t booking.Token) bool {
	return len(t) >= 26 && len(t) <= 64 && strings.Trim(string(t), "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567") == ""
}

// field returns a value of the posted form. It never reads the URL, where contact data must not
// appear.
func (req *bookingRequest) field(name string) string { return req.r.PostForm.Get(name) }

// bookingHead is the data of the template "booking_head", the top of a booking page.
type bookingHead struct {
	Caption   string // above the heading
	Pictogram string // of the service that Caption names, or else Heading
	Heading   string
	Notice    string // reports the result of the last step
}

// head returns the top of a page and the title of its window. heading is a catalogue key, and
// caption a text.
func (req *bookingRequest) head(heading, caption string) (head bookingHead, title string) {
	head = bookingHead{Caption: caption, Heading: req.t(heading), Notice: req.noticeFromURL()}
	if caption == "" {
		return head, head.Heading
	}
	return head, head.Heading + " – " + caption
}

// bookingNotes maps the values of the URL parameter "note" to catalogue keys. With it a redirect
// has the next page show a notice.
var bookingNotes = map[string]string{
	"already": "book.note_already",
	"changed": "book.note_changed",
	"moved":   "book.note_moved",
	"fewer":   "book.note_fewer",
	"dropped": "book.note_dropped",
	"address": "book.note_address",
}

// noticeFromURL returns the notice that the URL asks for, or "".
func (req *bookingRequest) noticeFromURL() string {
	if key, known := bookingNotes[req.r.URL.Query().Get("note")]; known {
		return req.t(key)
	}
	return ""
}

// bookingStop is the data of pages/booking_stop.html, on which booking cannot go on. It says why,
// and where to go.
type bookingStop struct {
	Advice      string
	Link, Label string
	Find        bool // offers to look for an appointment by its code
}

// showStop shows a bookingStop with a link to path. title, advice and label are catalogue keys.
func (req *bookingRequest) showStop(status int, title, advice, path, label string) {
	req.render(status, "booking_stop", page{
		Title: req.t(title),
		Data:  bookingStop{Advice: req.t(advice), Link: req.link(path), Label: req.t(label)},
	})
}

// showGone tells the visitor that the token has no booking, or no longer.
func (req *bookingRequest) showGone() {
	data := bookingStop{Advice: req.t("book.gone_advice"), Link: req.link("book"), Label: req.t("book.start"), Find: true}
	req.render(http.StatusNotFound, "booking_stop", page{Title: req.t("book.gone"), Data: data})
}

// showCallUs asks a visitor to telephone instead, because online booking has reached a limit.
// advice is a catalogue key.
func (req *bookingRequest) showCallUs(advice string) {
	req.showStop(http.StatusTooManyRequests, "book.call", advice, "", "site.now")
}
