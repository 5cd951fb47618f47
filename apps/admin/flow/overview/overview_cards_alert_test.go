package overview

import (
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/office/booking"
)

func TestPeopleWhomAnAlertKeptAwayAreNotCountedAsAbsent(t *testing.T) {
	w := watch(t)
	due := w.queue().Now.Add(-time.Minute)
	w.office.State.Bookings.Zone = booking.ZoneOf(time.UTC, due)
	w.office.State.Bookings.Bookings = []booking.Booking{
		{ID: "came", Service: "tax", At: due, Minutes: 15, Phase: booking.Arrived},
		{ID: "absent", Service: "tax", At: due, Minutes: 15, Phase: booking.Booked},
		{ID: "excused", Service: "tax", At: due, Minutes: 15, Phase: booking.Booked, ExcusedFor: due},
	}
	w.sendState()

	card, _ := w.m.appointmentsCard()
	if got, want := i18n.Localize("en", card.End), i18n.Localize("en", outOf(1, 2)); got != want {
		t.Errorf("got %q appointments kept, want %q", got, want)
	}
}
