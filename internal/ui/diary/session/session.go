// Package session is the interface between the diary and the window that hosts it. A [Session] is
// what the host passes in, and an [Intent] is what the diary and its card ask of the host. The
// package also has the formatting and parsing that the diary, the card and the search share.
package session

import (
	"time"

	"okienko/internal/status/trial"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Session is the state of the host at one moment. The host makes a new Session for each call. The
// diary neither stores nor changes it.
type Session struct {
	Office      *queue.State
	Bookings    *Bookings
	Viewer      booking.Viewer // who uses the window, and at which desk
	Forbids     refusal.Check  // checks a command against the viewer's rights
	Now         queue.Moment
	Lang        string
	IsConnected bool          // the window is in contact with the office
	CanSignIn   bool          // nobody is signed in, and the host answers a [SignIn] by asking for a PIN
	NewToken    booking.Token // a fresh token for a new appointment; set at least with each press of a button or key
}

// AtLevel reports whether the office has reached a feature level.
func (s Session) AtLevel(level int) bool { return s.Bookings.Level >= level }

// AwaitsUpgrade reports whether some computers are older than the previous release. The diary then
// lists and changes nothing. A desk can still find an appointment, and check its holder in.
func (s Session) AwaitsUpgrade() bool { return !s.AtLevel(trial.PreviousLevel) }

// AtDesk reports whether the host is a desk.
func (s Session) AtDesk() bool { return s.Viewer.Desk.ID != "" }

// Sees returns how much of an appointment the viewer sees.
func (s Session) Sees(b booking.Booking) booking.Visibility { return s.Viewer.Sees(s.Office, b, s.Now) }

// MayBook reports whether the viewer may book a new appointment for a service.
func (s Session) MayBook(id plan.ServiceID) bool {
	return s.Forbids(booking.BookByStaff{Service: id}) == nil
}

// MayChange reports whether the viewer may change an existing appointment, and see its contact.
// Unlike booking a new one, that always needs a sign-in once the office has PINs.
func (s Session) MayChange(b booking.Booking) bool { return s.forbidsChange(b) == nil }

// MustSignInFor reports whether the viewer cannot change an appointment because nobody is signed in.
func (s Session) MustSignInFor(b booking.Booking) bool {
	r := s.forbidsChange(b)
	return r != nil && r.Code == office.NotSignedIn
}

func (s Session) forbidsChange(b booking.Booking) *queue.Refusal {
	return s.Forbids(booking.Cancel{Booking: b.ID, ByStaff: booking.ByStaff})
}

// Today returns the office's date.
func (s Session) Today() calendar.Date { return s.Bookings.Zone.Date(s.Now) }

// Localize returns a text in the viewer's language.
func (s Session) Localize(t phrase.Text) string { return i18n.Localize(s.Lang, t) }

// DayName formats a date: "poniedziałek, 23 listopada".
func (s Session) DayName(d calendar.Date) string {
	return i18n.ShortDate(s.Lang, time.Date(d.Year, d.Month, d.Day, 0, 0, 0, 0, time.UTC))
}

// FormatTime formats the time of day of a moment.
func (s Session) FormatTime(at queue.Moment) string { return FormatHour(s.Bookings.Zone.TimeOfDay(at)) }

// FormatDateTime formats a day and a time: "poniedziałek, 23 listopada, 10:30".
func (s Session) FormatDateTime(at queue.Moment) string {
	return s.DayName(s.Bookings.Zone.Date(at)) + ", " + s.FormatTime(at)
}

// Location returns the office's time zone as it is at one moment.
func (s Session) Location(at queue.Moment) *time.Location {
	seconds := 0
	for i, o := range s.Bookings.Zone.Offsets {
		if i == 0 || o.Since <= at { // the first offset also covers all earlier times
			seconds = o.Seconds
		}
	}
	return time.FixedZone(s.Bookings.Zone.Name, seconds)
}

// Kiosk returns a kiosk in the desk's building that can print a slip now, as booking.PrintSlip names it, or "".
func (s Session) Kiosk() string {
	if d, atDesk := s.Office.Plan.Department(s.Viewer.Desk.Department); atDesk {
		return s.Bookings.kiosks[d.Site]
	}
	return ""
}
