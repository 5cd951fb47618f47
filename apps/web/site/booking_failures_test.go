package site

import (
	"testing"
	"time"

	"okienko/internal/mail/mailtest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func TestNobodyWaitsForMailThatIsStuck(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		w.Mail.SetHook(func(mailtest.Step, string) error { return mailtest.ErrHangUp })
		first := w.resident().book("25 09:00", "mail", "first@example.org").says(200, "If our mail fails, the appointment stands", "Code valid once confirmed")
		w.pass(booking.MailLate + time.Minute)
		w.calendarIs("25 09:00 booked")
		first.below("").says(200, isBooked, "Our mail may not reach you").lacks("We also e-mail you", "once confirmed")
		form := w.resident().hold("25 10:00").says(200, "Our mail is not going out now")
		form.send("mail", "next@example.org").says(200, isBooked, "Our mail may not reach you").lacks("We are sending", "We also e-mail you")
		w.Mail.SetHook(nil)
		w.Mail.Await(2)
		w.Until("mail is promised again", func() bool { return first.below("").has("To get the details by e-mail") })
	})
}

func TestTheManagerCancelsARobotsBookingsAndReopens(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1, onlyOn(time.Tuesday, "09:00-12:00", 30)) // six places a day without a proof of work
		try := (*resident).holdAny
		robot := w.resident()
		for _, r := range []*resident{robot, robot, robot, w.resident(), w.resident(), w.resident()} {
			try(r).send().says(200, isBooked)
		}
		try(w.resident()).says(429, "Unusually many")
		var end booking.EndFlood
		w.Staff.Until("the log has the alarm", func(s *office.State) bool { return s.Bookings.Flood != 0 })
		for _, b := range w.Staff.State().Bookings.Bookings {
			if b.Suspect {
				end.Cancel = append(end.Cancel, b.ID)
			}
		}
		if len(end.Cancel) != 3 {
			t.Fatalf("%d bookings are suspect, want 3", len(end.Cancel))
		}
		w.Staff.Must(end)
		w.Until("booking is open", func() bool { return try(w.resident()).has(asksForDetails) })
		try(robot).says(429, "your network")
	})
}
