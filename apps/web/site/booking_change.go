package site

import (
	"errors"
	"net/http"
	"strconv"

	"okienko/apps/web/abuse"
	"okienko/office/booking"
	"okienko/office/queue"
)

// This file has what a resident can do with an existing booking: move it, cancel it, join the
// waiting list for an earlier day, and answer the office's proposal of an earlier time.

// moveChooser prepares the choice of another time for a booked appointment. If it cannot be moved,
// it tells the visitor and returns false.
func (req *bookingRequest) moveChooser() (c chooser, ok bool) {
	c.own, ok = req.loadBooking()
	if !ok {
		return c, false
	}
	if isUpcoming := c.own.Phase == booking.Booked || c.own.Phase == booking.Unconfirmed; !isUpcoming || c.own.Code == "" {
		req.redirect(req.token.Page())
		return c, false
	}

	c.path = req.token.Page() + "/move"
	c.back = req.token.Page()
	c.also = c.own.Also
	c.people = max(1, c.own.People)
	c.service, _ = req.office.Service(c.own.Service)

	ok = req.canMove(c.own)
	if !ok {
		advice := "book.cannot_move_advice"
		if c.own.Displaced {
			advice = "book.cannot_move_displaced"
		}
		req.showStop(http.StatusConflict, "book.cannot_move", advice, req.token.Page(), "book.look")
	}
	return c, ok
}

// canMove reports whether these pages can give an appointment another time.
func (req *bookingRequest) canMove(view booking.View) bool {
	service, _ := req.office.Service(view.Service)
	return service.Bookable && !view.Lengthened && req.allowedAlso(view.Service, view.Also) == view.Also
}

// chooseToMove shows the times to which an appointment can be moved.
func (req *bookingRequest) chooseToMove() {
	if c, ok := req.moveChooser(); ok {
		req.choose(c)
	}
}

// move moves the appointment to the time in the form, within the limits against abuse.
func (req *bookingRequest) move() {
	c, ok := req.moveChooser()
	if !ok {
		return
	}
	at, ok := req.chosenTime(c)
	if !ok {
		return
	}

	day, err := req.dayOf(c, at)
	if err != nil {
		req.showUnavailable(err)
		return
	}
	// limitErr is the ledger's refusal. If there is none, the function runs and leaves the office's answer in err.
	limitErr := req.booker.ledger.Move(req.ctx, req.id(), day, req.booker.office.Now().Time(), func() bool {
		err = req.moveTo(at)
		return refusalOf(err) == "" // an unanswered command counts too: it may have taken effect
	})

	switch {
	case errors.Is(limitErr, abuse.ErrDay):
		req.showDayLimit(c, at)
	case refusalOf(err) == booking.PlaceTaken:
		req.showTaken(c, at)
	default:
		req.respondToCommand(errors.Join(limitErr, err), "note", "moved")
	}
}

func (req *bookingRequest) moveTo(at queue.Moment) error {
	return req.submit(booking.Move{Booking: req.id(), At: at}, func(view booking.View) bool { return view.At == at })
}

// onButton handles the buttons on a booking's own page.
func (req *bookingRequest) onButton() {
	view, ok := req.loadBooking()
	if !ok {
		return
	}
	switch do := req.field("do"); do {
	case "correct":
		req.startAgain(view)
	case "wait", "leave": // the waiting list for an earlier day
		wanted := do == "wait"
		err := req.submit(booking.WaitForEarlier{Booking: req.id(), Wanted: wanted}, func(view booking.View) bool { return view.Earlier == wanted })
		req.respondToCommand(err)
	case "accept", "decline":
		req.answerProposal(view, do == "accept")
	default:
		req.redirect(req.token.Page())
	}
}

// answerProposal accepts or declines a proposed earlier time. It acts on the time that the page
// showed, which may differ from the time that is proposed now.
func (req *bookingRequest) answerProposal(view booking.View, accepted bool) {
	shown, _ := strconv.ParseInt(req.field("at"), 10, 64)
	switch at := queue.Moment(shown); {
	case accepted:
		err := req.moveTo(at)
		if refusalOf(err) == booking.PlaceTaken {
			if view.ProposedAt == at {
				view.ProposedAt = 0 // so that the page does not offer it again
			}
			req.showAppointment(http.StatusConflict, "booking_booked", "book.booked_heading", view, "book.proposal_gone")
		} else {
			req.respondToCommand(err, "note", "moved")
		}
	case at != 0 && at == view.ProposedAt:
		err := req.submit(booking.DeclineEarlier{Booking: req.id()}, func(view booking.View) bool { return view.ProposedAt != at })
		req.respondToCommand(err)
	default:
		req.redirect(req.token.Page())
	}
}

// askToCancel shows the page that asks whether to cancel.
func (req *bookingRequest) askToCancel() {
	view, ok := req.loadBooking()
	switch {
	case !ok: // the visitor has been answered
	case view.Phase == booking.Held || view.Phase == booking.Unconfirmed || view.Phase == booking.Booked:
		req.showAppointment(http.StatusOK, "booking_cancel", "book.cancel_heading", view, "")
	default:
		req.redirect(req.token.Page())
	}
}

// cancel cancels the booking. One that was not final yet has no page afterwards, so the visitor
// returns to the list of services.
func (req *bookingRequest) cancel() {
	view, ok := req.loadBooking()
	if !ok {
		return
	}

	err := req.withdraw()
	if err == nil {
		req.booker.ledger.Cancel(req.id())
	}

	hasFailed := err != nil && refusalOf(err) != booking.UnknownBooking
	if view.IsFinal() || hasFailed {
		req.respondToCommand(err)
		return
	}
	req.booker.drafts.clear(req.id()) // it was not final, so nothing of it is left to show
	req.redirect("book", "note", "dropped")
}

// withdraw sends the command that cancels the booking.
func (req *bookingRequest) withdraw() error {
	return req.submit(booking.Cancel{Booking: req.id()}, func(view booking.View) bool {
		return view.Phase == noBooking || view.Phase == booking.Cancelled
	})
}
