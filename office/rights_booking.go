package office

import (
	"slices"

	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/plan"
)

// The functions below return the rights that staff need for commands about appointments. Staff handle
// appointments under [plan.Issue], the right to issue tickets. See permission.go for how rights are
// described.

// toChangeBooking returns the rights needed to move or cancel a booking. Residents who change their
// own bookings online need none.
func (check permissionCheck) toChangeBooking(id booking.ID, channel booking.Channel) []requiredRight {
	if channel == booking.Online {
		return nil
	}
	return check.forBooking(id)
}

// forBooking returns the rights needed to handle an existing booking: Issue in the department of
// its service. If the booking or its service is unknown, Issue in any department is enough.
func (check permissionCheck) forBooking(id booking.ID) []requiredRight {
	b, _ := check.Bookings.Booking(id)
	if needs := check.toBook(b.Service); needs != nil {
		return needs
	}
	return []requiredRight{{right: plan.Issue, department: anyDepartment}}
}

// toBook returns the rights needed to book a service: Issue in its department, marked so that
// [plan.Plan.MayBook] decides. It returns nil for an unknown service.
func (check permissionCheck) toBook(id plan.ServiceID) []requiredRight {
	needs := check.inService(id, plan.Issue)
	for i := range needs {
		needs[i].isForBooking = true
	}
	return needs
}

// rightsToBook also requires the right to handle the booking that the new booking replaces, if any.
func rightsToBook(check permissionCheck, c Command) []requiredRight {
	book := c.(booking.BookByStaff)
	needs := check.toBookAll(book.Request(), nil)
	if _, exists := check.Bookings.Booking(book.Replaces); exists {
		needs = append(needs, check.forBooking(book.Replaces)...)
	}
	return needs
}

// toBookAll returns the rights needed to book the main service of a request and each of its
// additional services. An additional service that is in alreadyBooked needs no right.
func (check permissionCheck) toBookAll(request booking.Request, alreadyBooked []plan.ServiceID) []requiredRight {
	needs := check.toBook(request.Service)
	for _, id := range request.Also.List() {
		if !slices.Contains(alreadyBooked, id) {
			needs = append(needs, check.toBook(id)...)
		}
	}
	return needs
}

// rightsToAmendBooking requires the rights for the booking both as it is and as it will be.
func rightsToAmendBooking(check permissionCheck, c Command) []requiredRight {
	request := c.(booking.Amend).Request()
	current, _ := check.Bookings.Booking(request.Booking)
	return append(check.forBooking(request.Booking), check.toBookAll(request, current.Services())...)
}

func rightsToMarkRung(check permissionCheck, c Command) []requiredRight {
	return check.forBooking(c.(booking.MarkRung).Booking)
}

// forBookings requires Issue in the department of each booking. Even with no bookings, it requires Issue somewhere.
func (check permissionCheck) forBookings(ids []booking.ID) []requiredRight {
	needs := []requiredRight{{right: plan.Issue, department: anyDepartment}}
	for _, id := range ids {
		needs = append(needs, check.forBooking(id)...)
	}
	return needs
}

func rightsToMoveBooking(check permissionCheck, c Command) []requiredRight {
	move := c.(booking.Move)
	return check.toChangeBooking(move.Booking, move.ByStaff)
}

func rightsToCancelBooking(check permissionCheck, c Command) []requiredRight {
	cancel := c.(booking.Cancel)
	return check.toChangeBooking(cancel.Booking, cancel.ByStaff)
}

func rightsToPrintSlip(check permissionCheck, c Command) []requiredRight {
	return check.forBooking(c.(booking.PrintSlip).Booking)
}

func rightsToArrangeInterpreter(check permissionCheck, c Command) []requiredRight {
	return check.forBooking(c.(booking.ArrangeInterpreter).Booking)
}

func rightsToViewContacts(check permissionCheck, c Command) (needs []requiredRight) {
	for _, id := range c.(audittrail.RecordContactView).Bookings {
		needs = append(needs, check.forBooking(id)...)
	}
	return needs
}

// rightsToReopenSearch requires Issue in any department, since the command concerns no booking in
// particular.
func rightsToReopenSearch(check permissionCheck, _ Command) []requiredRight {
	return check.forBookings(nil)
}

func rightsToErasePersonalData(check permissionCheck, c Command) []requiredRight {
	return check.forBookings(c.(booking.ErasePersonalData).Bookings)
}

func rightsToEndFlood(check permissionCheck, c Command) []requiredRight {
	return check.forBookings(c.(booking.EndFlood).Cancel)
}

func rightsToDismissTroubles(check permissionCheck, c Command) []requiredRight {
	return check.forBookings(c.(booking.DismissTroubles).Bookings)
}
