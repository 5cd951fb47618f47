package site

import (
	"errors"
	"net/http"
	"strings"

	"okienko/apps/web/abuse"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Choosing a time holds it for a few minutes, while the resident fills in the contact form. The
// first hold is made under book/SERVICE, with a new secret in the form. Later choices are made under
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
// The form carries a new secret, so sending it twice makes only one hold. The secret is kept out of
// the URL, which people pass on.
func (req *bookingRequest) chooseFirst() {
	s, known := req.office.Service(plan.ServiceID(req.r.PathValue("service")))
	if known && (!s.Bookable || req.stale) {
		req.showService(s)
		return
	}

	req.useSecret(newSecret())
	if c, ok := req.firstChooser(); ok {
		req.choose(c)
	}
}

// holdFirst handles the form of chooseFirst.
func (req *bookingRequest) holdFirst() {
	secret := req.field("token")
	if !isWellFormed(booking.Token(secret)) {
		req.showMessage(http.StatusBadRequest, "site.refused", "site.refused_advice")
		return
	}
	req.useSecret(booking.BrowserSecret(secret))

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
	switch d, _ := req.ownDraft(); {
	case c.own.Phase == booking.Held: // the hold has the choice
	case c.own.Phase != noBooking:
		req.redirect(req.token.Page(), "note", "already")
		return c, false
	case d.hasChoice(): // the hold has run out, but the draft remembers the choice
		service, also, people = d.Service, d.Also, d.People
		c.lapsedHold = d.At
	default:
		req.showNoBooking()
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
	isBelowToken := strings.HasPrefix(c.path, req.token.Page())
	own, ok := req.leaveMailedToken(c.own)
	if !ok {
		return
	}
	c.own = own
	if isBelowToken {
		c.path = req.token.Page() + "/time"
	}

	if c.own.Phase != noBooking && c.own.Phase != booking.Held {
		req.redirect(req.token.Page(), "note", "already")
		return
	}
	if req.field(honeypot) != "" {
		req.showStop(http.StatusTooManyRequests, "book.call", "book.call_robot", "book", "site.try_again")
		return
	}
	if at, ok := req.chosenTime(c); ok {
		req.holdTime(c, at)
	}
}

// holdTime holds the time at and goes on to the contact form, or explains why it cannot.
func (req *bookingRequest) holdTime(c chooser, at queue.Moment) {
	if req.hasWrongAlso(c) || req.hasTooMany(c) {
		req.redirect(c.path, c.query()...)
		return
	}

	switch err := req.holdSlot(c, at); {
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

// holdSlot asks the office for a hold, within the limits against abuse, and records the choice in
// the draft.
func (req *bookingRequest) holdSlot(c chooser, at queue.Moment) error {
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
	}

	// limitErr is the ledger's refusal. If there is none, the function runs and leaves the office's answer in err.
	limitErr := req.booker.ledger.Hold(req.ctx, claim, now, func() bool {
		hold := booking.Hold{Booking: id, Service: c.service.ID, Also: c.also, At: at, People: wanted.People}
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
