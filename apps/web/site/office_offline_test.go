package site

import (
	"context"
	"net/http"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/booking"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

const tomorrowAtEight = "Please try again when we open. We open tomorrow at 8:00."

// untilServing waits until the site has heard from a majority after the call.
func (w *town) untilServing() {
	w.Until("the office answers", func() bool {
		_, err := w.site.cfg.Client.Public(w.t.Context(), cluster.Public{})
		return err == nil && !w.site.latest.Load().stale
	})
}

func (w *town) untilStale() {
	w.Until("the site knows of the night", func() bool { return w.site.latest.Load().stale })
}

// The site's timeout is a minute, so a page that waited for the office would show in the test's time.
func TestANightWithoutAMajority(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 3).withMail()
		w.pass(10 * time.Hour)
		r := w.resident()
		known := w.Book(novemberAt("25 09:00")) // the site has never shown it
		waiting := r.book("25 10:00", "mail", "resident@example.org")
		link, days := w.ConfirmPath(waiting.token()), r.open(cardPath)
		w.Staff.Until("the link has gone out", func(s *office.State) bool { return len(s.Bookings.Outbox) == 0 })
		w.Lead("m1")
		w.Drop("m2")
		w.Drop("m3")
		w.untilStale()

		restarted := w.resident()
		restarted.site = w.siteAt()
		for _, r := range []*resident{r, restarted} {
			r.open("/").says(200, "You cannot book online now.", tomorrowAtEight).lacks(`id="book"`)
			for _, path := range []string{"/book", cardPath, "/" + known.Page() + "/cancel", "/b/AAAAAAAAAAAAAAAAAAAAAAAAAA"} {
				r.open(path).says(503, tomorrowAtEight, "22 000 00 00")
			}
			w.Until("the appointment is shown", func() bool { return r.open("/" + known.Page()).has(isBooked) })
			r.open("/"+known.Page()).says(200, "Your code", "what we last knew", tomorrowAtEight).lacks(`id="cancel"`, `id="move"`)
			r.open("/"+known.Page()+"/visit.ics").says(200, "BEGIN:VEVENT")
			r.open(waiting.Request.URL.String()).says(200, "We are keeping your time", "25 November 2026, 10:00", `id="code"`)
			r.open(link).says(503, "the appointment stands")
		}
		days.pick(novemberAt("24 10:00")).says(503, tomorrowAtEight)

		w.pass(11 * time.Hour)
		w.Start("m2")
		w.untilServing()
		r.open("/").says(200, `id="book"`)
		w.calendarIs("25 09:00 booked", "25 10:00 booked")
		waiting.below("").says(200, isBooked)
		w.Staff.Until("the manager is told", func(s *office.State) bool { return s.Bookings.Outage.To.Since(s.Bookings.Outage.From) > 10*time.Hour })
	})
}

func TestAnAppointmentThatWasShownOutlastsEveryMember(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		booked := w.resident().book("25 09:00")
		w.Stop("m1")
		w.Until("the site knows that all are off", w.site.allOff.Load)
		booked.below("").says(200, isBooked, "what we last knew", "Please try again in a moment.")
	})
}

func TestABookingThatHadItsHourIsErased(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		waiting := w.resident().book("25 09:00", "mail", "resident@example.org")
		w.Staff.Until("the link has gone out", func(s *office.State) bool { return s.Bookings.LastSent != 0 })
		w.calendarIs("25 09:00 unconfirmed")
		w.pass(booking.ConfirmFor)
		w.calendarIs()
		waiting.below("").lacks(isBooked)
	})
}

// unsealing is an office in which no member can store a contact.
type unsealing struct {
	bookingOffice
	known bool // and the members know it
}

func (o unsealing) Booking(ctx context.Context, id booking.ID) (booking.View, error) {
	view, err := o.bookingOffice.Booking(ctx, id)
	view.Unsealed = o.known && view.Phase == booking.Held
	return view, err
}

func (unsealing) SealContact(context.Context, booking.Contact) (booking.Sealed, error) {
	return booking.Sealed{}, cluster.ErrNoAnswer
}

func TestBookingIsOfferedWithoutAContactThatCannotBeStored(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		real := w.site.booker.office
		w.site.booker.office = unsealing{real, false}
		first := w.resident().hold("25 09:00")
		first.send("phone", "601234567").says(http.StatusUnprocessableEntity, "leave them out")
		w.site.booker.office = unsealing{real, true}
		form := first.send("phone", "601234567").says(200, "Book without a contact")
		form.lacks(`id="phone"`)
		form.send().says(200, isBooked)
	})
}
