package member_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func (b *booked) untilView(what string, id booking.ID, ok func(booking.View) bool) {
	b.t.Helper()
	b.await(what, func() bool {
		view, err := b.web.Booking(b.t.Context(), id)
		return err == nil && ok(view)
	})
}

func TestAContactIsLostOnceItsOnlyComputerIsRemoved(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin, machines.Admin, machines.Kiosk)
		b.Lead("m3")
		b.Drop("m2")
		id := b.bookAtDesk(b.admin, residentMail)
		b.Drop("m1")
		b.Start("m2")
		b.Lead("m2")
		b.bookAtDesk(b.admin, "second@home.example")
		if one, _ := b.admin.State().Bookings.Booking(id); one.Lost {
			t.Error("it is lost while its computer may only be off")
		}
		b.admin.Must(machines.RevokeMachine{Machine: "m1"})
		b.untilBooking("staff are told", id, func(one booking.Booking) bool { return one.Trouble == booking.ContactLost })
		b.untilView("the resident is told", id, func(v booking.View) bool { return v.Lost && !v.Mails })
	})
}

func TestAHoldSaysThatNobodyCanStoreAContact(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin, machines.Kiosk, machines.Kiosk)
		id := newToken().ID()
		b.web.Must(booking.Hold{Booking: id, Service: "id-card", At: b.slot()})
		b.Lead("m2")
		b.Drop("m1")
		b.untilView("no contact is asked for", id, func(v booking.View) bool { return v.Unsealed })
		b.Start("m1")
		b.untilView("a contact is asked for", id, func(v booking.View) bool { return !v.Unsealed })
	})
}
