package sim

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/queue"
)

const bookedService = "id-card"

// booked is an appointment that a clerk has made. The zero value means that the booking failed.
type booked struct {
	id    booking.ID
	phone string
	at    queue.Moment
}

// withDesk calls ask with a clerk's open window. It does nothing if there is no such window.
func (site *Site) withDesk(ask func(context.Context, *window)) {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()
	if i := slices.IndexFunc(site.windows, func(w *window) bool { return w.role == machines.Desk && w.client != nil }); i >= 0 {
		ask(ctx, site.windows[i])
	}
}

// book makes an appointment with a contact, at the first free time of tomorrow. It returns the zero
// value if that fails.
func (site *Site) book() (appointment booked) {
	site.withDesk(func(ctx context.Context, w *window) {
		site.bookingCount++
		number := site.bookingCount
		token := booking.Token(strconv.Itoa(number))
		made := booked{id: token.ID(), phone: fmt.Sprintf("+48601%06d", number)}
		contact, err := w.client.SealContact(ctx, booking.Contact{Phone: made.phone, Token: token})

		var free []queue.Moment
		site.currentLedger().withState(func(s *office.State) {
			now := queue.At(time.Now())
			free = s.Bookings.Free(&s.Queue, booking.Search{Service: bookedService}, s.Bookings.Zone.Date(now).AddDays(1), now)
		})
		if err != nil || len(free) == 0 {
			site.logf("%d times are free; sealing the contact: %s", len(free), outcome(err))
			return
		}

		command := booking.BookByStaff{Booking: made.id, Service: bookedService, At: free[0], Lang: "pl", Contact: contact}
		answer, accepted := w.do(ctx, w.client, command)
		if accepted {
			made.at = command.At
			appointment = made
		} else {
			site.logf("the booking is %v", answer.Refusal)
		}
	})
	site.logf("booked: %v", appointment.id != "")
	if appointment.id != "" {
		site.noteConfirmed(appointment)
	}
	return appointment
}

// mustFindBooking records a violation unless a clerk finds an appointment by its telephone number.
// It returns false, and checks nothing, if the appointment is the zero value. after names the
// preceding event for the message.
func (site *Site) mustFindBooking(appointment booked, after string) bool {
	found := func() (isFound bool) {
		site.withDesk(func(ctx context.Context, w *window) {
			ids, _ := w.client.FindPhone(ctx, appointment.phone) // a refusal finds nothing
			isFound = slices.Contains(ids, appointment.id)
		})
		site.sleep(time.Second)
		return isFound
	}
	if appointment.id != "" && !site.waitUntil(settleTimeout, found) {
		site.failf("the appointment of %s, or its contact, is lost after %s", appointment.phone, after)
	}
	return appointment.id != ""
}
