package changes

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/kiosk/kiosktest"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

const reason = "Awaria rejestru"

// stoppedTown expects a resident at noon for the service of the first tile, which is stopped until 13:00.
func stoppedTown(t *testing.T, isPause bool) (*town, *kiosktest.Kiosk) {
	k := kiosktest.NewKiosk(kiosktest.Machines()[0].Config, kiosktest.Booked())
	kiosktest.Do(k.Office, booking.BookByStaff{Booking: token.ID(), Service: "dowody", At: kiosktest.At(12, 0), Lang: "pl"}, now)
	stop := queue.StopService{Service: "dowody", Reason: plan.Names{PL: reason}, Until: kiosktest.At(13, 0), Pause: isPause}
	k.TellEvents(kiosktest.Do(k.Office, stop, now)...)
	return &town{t: t, office: k.Office}, k
}

func wantWords(t *testing.T, channel, got string, want ...string) {
	t.Helper()
	if slices.ContainsFunc(want, func(w string) bool { return !strings.Contains(got, w) }) {
		t.Errorf("%s: got %q, want %q in it", channel, got, want)
	}
}

func TestAPauseShowsItsReasonAndAppointmentsCheckIn(t *testing.T) {
	o, k := stoppedTown(t, true)
	web := o.site(o.office)
	wantWords(t, "queues", readPage(web, "", "en"), reason, "13:00")
	wantWords(t, "appointment", readPage(web, token.Page(), "en"), "is booked")
	k.Tap("tile:0")
	wantWords(t, "kiosk", kioskWords(k, "en"), reason, "13:00", "Appointments are still valid")
	k.ScanCode(token)
	k.Touch("take")
	if k.Settle(); len(k.Prints) != 1 {
		t.Errorf("the kiosk says %q, want a ticket", kioskWords(k, "en"))
	}
}

func TestWhoeverLosesAnAppointmentToAStopReadsItsReason(t *testing.T) {
	o, k := stoppedTown(t, false)
	web := o.site(o.office)
	for _, lang := range []string{"pl", "en", "uk"} {
		wantWords(t, "web", readPage(web, token.Page(), lang), reason)
		wantWords(t, "mail", o.letter(booking.WithdrawnMail, lang).Write(booking.Contact{Token: token}).Text, reason)
	}
	for _, holder := range []booking.Token{token, kiosktest.OnTime} {
		k.ScanCode(holder)
		wantWords(t, "kiosk", kioskWords(k, "en"), reason)
	}
}
