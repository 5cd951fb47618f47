package site

import (
	"crypto/rand"
	"errors"
	"net/http"

	"okienko/apps/web/abuse"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Choosing a time holds it for a few minutes, while the resident fills in the contact form. The
// first hold is made under book/SERVICE, with a new token in the form. Later choices are made under
// b/TOKEN/time, and replace the hold.

// firstChooser returns the chooser for a new booking of the service in the path.
func (req *bookingRequest) firstChooser() (chooser, bool) {
	s, ok := req.requireBookable(plan.ServiceID(req.r.PathValue("service")))
	return chooser{
		service: s,
		also:    req.askedAlso(booking.Also{}),
		people:  req.askedPeople(1),
		path:    "book/" + string(s.ID),
	}, ok
}

// chooseFirst shows the times for a new booking, or the service's page if it cannot be booked now.
// The form carries a new token, so sending it twice makes only one hold. The token is kept out of
// the URL, which people pass on.
func (req *bookingRequest) chooseFirst() {
	s, known := req.office.Service(plan.ServiceID(req.r.PathValue("service")))
	if known && (!s.Bookable || req.stale) {
		req.showService(s)
		return
	}

	req.token = booking.Token(rand.Text())
	if c, ok := req.firstChooser(); ok {
		req.choose(c)
	}
}

// holdFirst handles the form of chooseFirst.
func (req *bookingRequest) holdFirst() {
	req.token = booking.Token(req.field("token"))
	if !isWellFormed(req.token) {
		req.showMessage(http.StatusBadRequest, "site.refused", "site.refused_advice")
		return
	}

	c, ok := req.firstChooser()
	if !ok {
		return
	}
	c.own, ok = req.loadBooking()
	if !ok {
		return
	}

	// The visitor may have gone back and sent the form again. Further pages of times must then keep
	// the token that has her hold.
	if c.own.Phase == booking.Held && c.own.Service == c.service.ID {
		c.path = req.token.Page() + "/time"
	}
	req.hold(c)
}

// againChooser returns the chooser for a token that has a hold, or had one that expired. Otherwise
// it writes the response and returns false.
func (req *bookingRequest) againChooser() (c chooser, ok bool) {
	c.own, ok = req.loadBooking()
	if !ok {
		return c, false
	}

	service, also, people := c.own.Service, c.own.Also, c.own.People
	switch d, drafted := req.ownDraft(); {
	case c.own.Phase == booking.Held: // the hold has the choice
	case c.own.Phase != noBooking:
		req.redirect(req.token.Page(), "note", "already")
		return c, false
	case drafted: // the hold has run out, but the draft remembers the choice
		service, also, people = d.Service, d.Also, d.People
		c.lapsedHold = d.At
	default:
		req.showGone()
		return c, false
	}

	c.path = req.token.Page() + "/time"
	c.also = req.askedAlso(also)
	c.people = req.askedPeople(people)
	c.service, ok = req.requireBookable(service)
	return c, ok
}

func (req *bookingRequest) chooseAgain() {
	if c, ok := req.againChooser(); ok {
		req.choose(c)
	}
}

func (req *bookingRequest) holdAgain() {
	if c, ok := req.againChooser(); ok {
		req.hold(c)
	}
}

// honeypot is a field that people cannot see, and simple robots fill in.
const honeypot = "homepage"

// hold holds the time in the form, unless the token has a booking already or a robot has sent the
// form.
func (req *bookingRequest) hold(c chooser) {
	if c.own.Phase != noBooking && c.own.Phase != booking.Held {
		req.redirect(req.token.Page(), "note", "already")
		return
	}
	if req.field(honeypot) != "" {
		req.showStop(http.StatusTooManyRequests, "book.call", "book.call_robot", "book", "site.try_again")
		return
	}
	at, ok := req.chosenTime(c)
	if !ok {
		return
	}

	// The form may be an old one, whose token has been mailed since.
	if c.own.Phase == noBooking && req.mayHaveBeenMailed() {
		isBelowToken := req.r.PathValue("token") != ""
		req.renewToken()
		if isBelowToken {
			c.path = req.token.Page() + "/time"
		}
	}
	req.holdTime(c, at)
}

// holdTime holds the time at and goes on to the contact form, or explains why it cannot.
func (req *bookingRequest) holdTime(c chooser, at queue.Moment) {
	if req.hasWrongAlso(c) || req.hasTooMany(c) {
		req.redirect(c.path, c.query()...)
		return
	}

	// The visitor's unfinished holds end only if they are in the way. She may be booking twice in
	// two tabs, or they may be a neighbour's.
	err := req.holdSlot(c, at, booking.Holds{})
	if unfinished := req.unfinishedHolds(c); isLackOfRoom(err) && unfinished != (booking.Holds{}) {
		err = req.holdSlot(c, at, unfinished)
	}

	switch {
	case err == nil:
		req.redirect(req.token.Page() + "/contact")
	case errors.Is(err, abuse.ErrAddress):
		req.showCallUs("book.call_address")
	case errors.Is(err, abuse.ErrDay):
		req.showDayLimit(c, at)
	case errors.Is(err, abuse.ErrBudget):
		req.booker.budgetWarning.Do(func() {
			req.site.cfg.Log.Warn("on-line booking has reached its daily limit and residents are turned away; look for false appointments",
				"service", c.service.ID)
		})
		req.raiseAlarm()
		req.showCallUs("book.call_budget")
	case refusalOf(err) == booking.CalendarFull:
		req.showCallUs("book.call_budget")
	case refusalOf(err) == booking.PlaceTaken:
		req.showTaken(c, at)
	case refusalOf(err) == booking.BookedAlready:
		req.redirect(req.token.Page(), "note", "already")
	default:
		req.showUnavailable(err) // if the hold was made after all, it expires by itself
	}
}

// isLackOfRoom reports whether a hold was refused for a reason that other holds can cause.
func isLackOfRoom(err error) bool {
	isOverLimit := errors.Is(err, abuse.ErrAddress) || errors.Is(err, abuse.ErrDay) || errors.Is(err, abuse.ErrBudget)
	return isOverLimit || refusalOf(err) == booking.PlaceTaken
}

// unfinishedHolds returns the holds that the visitor has left under other tokens, if her next hold
// can replace them.
func (req *bookingRequest) unfinishedHolds(c chooser) booking.Holds {
	if c.isMove() || !req.office.ReplacesHolds {
		return booking.Holds{}
	}
	return req.booker.ledger.Unfinished(req.clientAddress(), req.browser(), req.id(), req.booker.office.Now().Time())
}

// browser returns a digest of what the visitor's browser says about itself in every request.
func (req *bookingRequest) browser() string {
	return booking.Digest(req.r.UserAgent() + "\n" + req.r.Header.Get("Accept-Language"))
}

// holdSlot asks the office for a hold in place of the holds in replaces, within the limits against
// abuse, and records the choice in the draft.
func (req *bookingRequest) holdSlot(c chooser, at queue.Moment, replaces booking.Holds) error {
	day, err := req.dayOf(c, at)
	if err != nil {
		return err
	}

	wanted := booking.View{Service: c.service.ID, Also: c.also, At: at, People: queue.StoredPeople(c.people)}
	id, now := req.id(), req.booker.office.Now().Time()
	claim := abuse.Claim{
		Booking:  id,
		Address:  req.clientAddress(),
		Proved:   req.booker.challenger.Verify(req.field("proof"), string(req.token), now),
		Calendar: string(c.service.Offer) + "/" + string(c.service.Department),
		Budget:   abuse.Budget(c.service.Places),
		Slots:    c.slots(),
		Day:      day,
		Browser:  req.browser(),
		Replaces: replaces,
	}
	claim.Unconfirmed = req.unconfirmedBooking(claim)

	// limitErr is the ledger's refusal. If there is none, the function runs and leaves the office's answer in err.
	limitErr := req.booker.ledger.Hold(req.ctx, claim, now, func() bool {
		hold := booking.Hold{Booking: id, Service: c.service.ID, Also: c.also, At: at, People: wanted.People, Replaces: replaces}
		err = req.submit(hold, func(view booking.View) bool {
			return view.At == at && view.People == wanted.People && view.Also == c.also
		})
		return refusalOf(err) == "" // an unanswered command counts too: it may have taken effect
	})

	err = errors.Join(limitErr, err)
	if err == nil {
		req.booker.drafts.edit(id, func(d *draft) { d.choose(wanted) })
	}
	return err
}

// unconfirmedBooking returns the visitor's last booking for a claim's day, if it awaits its
// confirmation or has expired without one. Otherwise it returns "". The booking is neither shown nor
// cancelled, since it may be a neighbour's.
func (req *bookingRequest) unconfirmedBooking(claim abuse.Claim) booking.ID {
	id, ok := req.booker.ledger.LastBooked(claim, req.booker.office.Now().Time())
	if !ok {
		return ""
	}

	view, err := req.booker.office.Booking(req.ctx, id)
	if view.Phase == booking.Unconfirmed || refusalOf(err) == booking.UnknownBooking {
		return id
	}
	return ""
}

// dayOf returns the day of the time at, with the number of its clock hours in which other visitors
// can still book.
func (req *bookingRequest) dayOf(c chooser, at queue.Moment) (abuse.Day, error) {
	days, err := req.freeForOne(c)
	date := req.dateOf(at)
	hours := make(map[int]bool)
	if i := indexOfDate(days, date); i >= 0 {
		for _, free := range days[i].Free {
			hours[req.local(free).Hour()] = true
		}
	}
	return abuse.Day{Date: date, FreeHours: len(hours)}, err
}
