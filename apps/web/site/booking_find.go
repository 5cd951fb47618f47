package site

import (
	"crypto/rand"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/office/booking"
	"okienko/office/calendar"
)

// A resident who has lost her link, or booked by telephone, can find the appointment by its
// six-digit code and its day. These let her view it. To change it she must also type her mail
// address or phone number (her contact).
//
// If a booking's contact was corrected, which View.Readdressed counts, its code may have
// been sent to a stranger. The code and the day then open nothing without the contact.

// A member allows only a limited number of wrong codes from all visitors together. These limits
// keep one address from using them up.
const (
	codeMissBurst    = 5
	codeMissInterval = 24 * time.Hour
)

// findPage is the data of pages/booking_find.html, the form "I already have an appointment".
type findPage struct {
	Code, Day, Contact, Example string
	NotFound                    bool
	Expired                     bool // the visitor comes from a page that was opened by code, and has closed
	NeedsContact                bool // staff have corrected the contact, so the code alone opens nothing
}

// parseBookingCode returns the six digits of a code that was typed, perhaps with spaces or hyphens.
// It returns false if the text is no such code.
func parseBookingCode(typed string) (string, bool) {
	digits := strings.Join(strings.Fields(strings.ReplaceAll(typed, "-", " ")), "")
	return booking.CodeOfScan(booking.ScanText(digits)) // checked as if they had been scanned
}

// showFind shows the form, with a date a week ahead as the example of a day.
func (req *request) showFind(status int, form findPage, mistakes ...formError) {
	form.Example = i18n.DayOfMonth(req.lang, req.local(req.site.booker.office.Now()).AddDate(0, 0, 7))
	req.render(status, "booking_find", page{
		Title:   req.t("book.find"),
		Back:    req.link(""),
		Here:    req.link("b/"),
		Typed:   true,
		Errors:  mistakes,
		Scripts: []string{"forget.js"},
		Data:    form,
	})
}

func (req *bookingRequest) askForCode() {
	req.showFind(http.StatusOK, findPage{Expired: req.r.URL.Query().Get("note") == "expired"})
}

// parseFindForm returns what the form asks for, or its mistakes.
func (req *bookingRequest) parseFindForm(form findPage) (q cluster.CodeQuestion, mistakes []formError) {
	code, ok := parseBookingCode(form.Code)
	if !ok {
		mistakes = append(mistakes, formError{"code", req.t("book.find_code_wrong")})
	}
	today := calendar.DateOf(req.booker.office.Now().Time(), req.zone)
	day, ok := calendartext.ParseDateTime(form.Day, today)
	if !ok {
		mistakes = append(mistakes, formError{"day", req.t(calendartext.ErrorKey(form.Day, "book.find_day_wrong"))})
	}
	return cluster.CodeQuestion{Code: code, Date: day.Date}, mistakes
}

// findByCode handles the form. If it finds the appointment, it redirects to it with a pass: a token
// that opens the appointment for an hour.
func (req *bookingRequest) findByCode() {
	form := findPage{Code: req.field("code"), Day: req.field("day"), Contact: strings.TrimSpace(req.field("contact"))}
	if req.changesLanguage() {
		req.showFind(http.StatusOK, form)
		return
	}

	q, mistakes := req.parseFindForm(form)
	if mistakes != nil {
		req.showFind(http.StatusUnprocessableEntity, form, mistakes...)
		return
	}
	if !req.requireMajority() {
		return
	}

	// Each of the three requests to the office runs only if the one before has succeeded. The
	// switch below handles the first error.
	id, err := req.lookUp(q)
	knowsContact := false
	var view booking.View
	// The booking is read before the contact is checked. If staff correct the contact in between, the pass gets
	// the old count of corrections (Readdressed), and so is outdated at once.
	if err == nil {
		req.passBooking = id // queryBooking asks for this
		view, err = req.queryBooking()
	}
	if err == nil && form.Contact != "" {
		knowsContact, err = req.booker.office.IsOwnContact(req.ctx, cluster.OwnContact{Booking: id, Typed: form.Contact, Country: req.office.CallingCode()})
	}

	needsContact := err == nil && !knowsContact && view.Readdressed > 0
	// Cancelling erases the contact, so asking for it again would not help.
	isHidden := needsContact && view.Phase == booking.Cancelled
	form.NotFound = refusalOf(err) == booking.UnknownBooking || isHidden

	switch {
	case isHidden:
		req.showFind(http.StatusNotFound, form, formError{"code", req.t("book.find_none")})
	case needsContact:
		form.NeedsContact = true
		req.showFind(http.StatusForbidden, form, formError{"contact", req.t("book.find_contact_needed")})
	case err == nil && form.Contact != "" && !knowsContact: // a contact was typed, and is wrong
		req.showWithoutContact(id, form)
	case err == nil: // found; the pass allows changes only if the contact was right
		token := req.booker.passes.issue(pass{booking: id, mayChange: knowsContact, readdressed: view.Readdressed})
		req.redirect(token.Page())
	case form.NotFound && q.Date.Before(req.dateOf(req.booker.office.Now())):
		req.showFind(http.StatusUnprocessableEntity, form, formError{"day", req.t("book.find_day_past")})
	case form.NotFound:
		req.showFind(http.StatusNotFound, form, formError{"code", req.t("book.find_none")})
	case refusalOf(err) == cluster.TooManyGuesses:
		req.showStop(http.StatusTooManyRequests, "book.find_paused", "book.find_paused_advice", "", "site.now")
	default:
		req.showUnavailable(err)
	}
}

// showWithoutContact responds to a contact that did not match. Cancelling erases the right contact,
// so a cancelled appointment is shown as if only the code and the day had been typed.
func (req *bookingRequest) showWithoutContact(id booking.ID, form findPage) {
	req.passBooking = id
	view, ok := req.loadBooking()
	switch {
	case !ok: // the visitor has been answered
	case view.Phase == booking.Cancelled:
		req.redirect(req.booker.passes.issue(pass{booking: id}).Page())
	default:
		req.showFind(http.StatusForbidden, form, formError{"contact", req.t("book.find_contact_wrong")})
	}
}

// lookUp asks the office for the booking with a code. It asks for one code at a time, so that an
// address cannot send many guesses before the first is counted.
func (req *bookingRequest) lookUp(q cluster.CodeQuestion) (booking.ID, error) {
	b := req.booker
	b.findMu.Lock()
	defer b.findMu.Unlock()
	if !b.misses.AllowN(req.clientAddress(), time.Now(), 0) { // only asks, and counts nothing
		return "", &cluster.RefusedError{Code: cluster.TooManyGuesses}
	}
	id, err := b.office.FindBooking(req.ctx, q)
	if refusalOf(err) == booking.UnknownBooking {
		b.misses.Allow(req.clientAddress(), time.Now()) // counts the miss
	}
	return id, err
}

// passLifetime is long enough to choose another time.
const passLifetime = time.Hour

// maxPasses is how many passes with the same rights a booking can have at once, one for each device.
const maxPasses = 5

// passPrefix begins every pass. It identifies one that has expired, or that a restart has forgotten.
const passPrefix = "BYCODE"

// isPass reports whether a token was issued as a pass. A booking's own token is too short to be
// mistaken for one.
func isPass(t booking.Token) bool {
	rest, hasPrefix := strings.CutPrefix(string(t), passPrefix)
	return hasPrefix && isWellFormed(booking.Token(rest))
}

// passes stores the temporary tokens of appointments that were found by their code. The real token
// cannot be given out: it is encrypted with the contact, or known to nobody.
type passes struct {
	mu      sync.Mutex // guards byToken
	byToken map[booking.Token]pass
}

// pass is the access that one temporary token gives.
type pass struct {
	booking     booking.ID
	mayChange   bool // its holder knows the contact too. Any kiosk knows the code, so that alone changes nothing.
	readdressed int  // how often staff had corrected the contact when the booking was found
	expires     time.Time
}

// isOutdatedBy reports whether staff have corrected the contact since the booking was found.
func (p pass) isOutdatedBy(view booking.View) bool {
	return p.booking != "" && view.Readdressed > p.readdressed
}

// issue returns a new token for next. Beyond maxPasses, it revokes the oldest pass with the same
// booking and rights, which bounds their number.
func (s *passes) issue(next pass) booking.Token {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byToken == nil {
		s.byToken = make(map[booking.Token]pass)
	}

	now := time.Now()
	maps.DeleteFunc(s.byToken, func(_ booking.Token, p pass) bool { return now.After(p.expires) })

	var alike []booking.Token
	for token, p := range s.byToken {
		if p.booking == next.booking && p.mayChange == next.mayChange {
			alike = append(alike, token)
		}
	}
	if len(alike) >= maxPasses {
		byExpiry := func(a, b booking.Token) int { return s.byToken[a].expires.Compare(s.byToken[b].expires) }
		delete(s.byToken, slices.MinFunc(alike, byExpiry))
	}

	token := booking.Token(passPrefix + rand.Text())
	next.expires = now.Add(passLifetime)
	s.byToken[token] = next
	return token
}

// get returns the pass for a token, or the zero pass if there is none or it has expired.
func (s *passes) get(token booking.Token) pass {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.byToken[token]; time.Now().Before(p.expires) {
		return p
	}
	return pass{}
}
