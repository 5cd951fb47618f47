package site

import (
	"net/http"
	"slices"
	"strconv"

	"okienko/office/booking"
)

// A family that has booked can say that fewer people will come. It keeps its time, which it would
// lose by cancelling and booking again; see [booking.ReopenAfter].

// SmallerGroups returns the numbers of people to which the booking can be reduced.
func (d appointmentDetails) SmallerGroups() (counts []int) {
	for count := 1; d.MayReducePeople && count < d.People; count++ {
		counts = append(counts, count)
	}
	return counts
}

// askForPeople shows the page that asks how many people will come.
func (req *bookingRequest) askForPeople() {
	view, ok := req.loadBooking()
	switch {
	case !ok: // the visitor has been answered
	case view.MayReducePeople:
		req.showAppointment(http.StatusOK, "booking_people", "book.fewer_heading", view, "")
	default:
		req.redirect(req.token.Page())
	}
}

// reducePeople gives the booking the number of people in the form.
func (req *bookingRequest) reducePeople() {
	view, ok := req.loadBooking()
	if !ok {
		return
	}

	people, _ := strconv.Atoi(req.field("people"))
	switch {
	case people == max(1, view.People): // a second click
		req.redirect(req.token.Page(), "note", "fewer")
	case slices.Contains(appointmentDetails{View: view}.SmallerGroups(), people):
		err := req.submit(booking.ReducePeople{Booking: req.id(), People: people}, func(view booking.View) bool { return view.People <= people })
		req.respondToCommand(err, "note", "fewer")
	default: // the form is out of date, and the booking's page shows the present number
		req.redirect(req.token.Page())
	}
}
