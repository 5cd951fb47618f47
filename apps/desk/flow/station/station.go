// Package station holds what every part of the desk knows: the window's own copy of the office, the time, the
// language, and who works here. With that copy the desk can evaluate the queue's rules (who is next, what can be
// undone) at any time, not only when the state changes.
package station

import (
	"strings"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Station is what the desk's window knows of the office and of its clerk. The window's parts only
// read it, except that package seating sets Seat and Auth.
type Station struct {
	Office                *queue.State   // the window's copy of the queue; nil until the first state arrives
	Level                 int            // the feature level of the office
	KiosksWithoutComputer []plan.KioskID // kiosks of the plan whose computers have been removed
	Contact               feed.Contact   // whether Office is up to date
	ContactLostAt         queue.Moment
	Now                   queue.Moment
	Zone                  *time.Location
	BookingZone           booking.Zone
	Lang                  string
	Machine               string // this computer, as its certificate names it
	Seat                  Seat
	Auth                  signin.Model // the state of signing in with a PIN

	cachedOrder *callOrder // set only while a screen is built
}

// Seat is where the clerk works; it is empty before the sign-in.
type Seat struct {
	Desk        plan.DeskID
	Clerk       string
	IsConfirmed bool // the office's state has shown the clerk at this desk

	Person   plan.PersonID // set if the plan lists the staff
	IsProven bool          // the office's state has shown Person signed in on this computer
	IsWarned bool          // the window has said that PINs are required after this visit

	// Reader replaces Person while the queue is open; see [Station.IsQueueOpen]. It is whoever has
	// given a PIN at this window, who may be a colleague of the clerk.
	Reader plan.PersonID

	// HasClerkReturned says that Reader is a colleague, and that the queue has been worked on since her
	// PIN. Further input may be the clerk's.
	HasClerkReturned bool
}

// HasServed reports whether this desk or clerk was the last to handle a ticket.
func (s Seat) HasServed(t *queue.Ticket) bool { return s.matches(t.Desk, t.Clerk) }

// matches reports whether the seat has the given desk or the given clerk.
func (s Seat) matches(desk plan.DeskID, clerk string) bool {
	return s.Desk != "" && (desk == s.Desk || clerk == s.Clerk)
}

// IsSignedIn reports whether a clerk has taken a desk in this window.
func (s *Station) IsSignedIn() bool { return s.Seat.Desk != "" }

// HasSeat reports whether a clerk is signed in and the office is known.
func (s *Station) HasSeat() bool { return s.Office != nil && s.IsSignedIn() }

// Desk returns the plan's entry for the clerk's desk, with the services for which it stands in.
func (s *Station) Desk() plan.Desk {
	desk, _ := s.Office.DeskNow(s.Seat.Desk)
	return desk
}

// Supports reports whether all members of the office understand a command.
func (s *Station) Supports(c office.Command) bool { return s.Level >= office.Needs(c) }

// CheckRight returns the refusal that the office would give if the clerk lacks the right to a
// command, or nil.
func (s *Station) CheckRight(c office.Command) *queue.Refusal {
	if c == nil || !s.IsSignedIn() {
		return nil
	}
	if s.LacksPIN() { // the office may not have heard of the sign-out yet
		return s.Auth.WithClientName("").Forbids(s.Office, c)
	}
	return s.Auth.Forbids(s.Office, c)
}

// HasRight reports whether the clerk has a right to the queue in the desk's department. Everybody
// has until the queue needs PINs.
func (s *Station) HasRight(r plan.Right) bool {
	return !s.Auth.QueueNeedsPIN() || s.Office.Plan.May(s.Seat.Person, r, s.Desk().Department)
}

// Viewer returns the clerk's identity for deciding which appointments are visible.
func (s *Station) Viewer() booking.Viewer {
	// s.Desk would add the services for which the clerk stands in today, and so reveal their
	// appointments on every day.
	desk, _ := s.Office.Plan.Desk(s.Seat.Desk)
	return booking.Viewer{NoPINs: !s.Auth.NeedsPIN(), Person: s.Access().Person, Desk: desk, Zone: &s.BookingZone}
}

// Visibility returns how much of an appointment the clerk sees.
func (s *Station) Visibility(b booking.Booking) booking.Visibility {
	return s.Viewer().Sees(s.Office, b, s.Now)
}

// OfficeLang returns the language of residents who have not chosen one.
func (s *Station) OfficeLang() string { return s.OfficeLanguages()[0] }

// OfficeLanguages returns the languages of tickets, appointments and messages, the office's first.
func (s *Station) OfficeLanguages() []string {
	if s.Office == nil {
		return plan.Languages("")
	}
	return plan.Languages(s.Office.Plan.Language)
}

// CallingCode returns the country code for telephone numbers that are typed without one.
func (s *Station) CallingCode() string {
	if s.Office == nil {
		return new(plan.Plan).CallingCode()
	}
	return s.Office.Plan.CallingCode()
}

// ServiceName returns the name of a service in the window's language.
func (s *Station) ServiceName(id plan.ServiceID) phrase.Text {
	service, _ := s.Office.Plan.Service(id)
	return phrase.Literal(service.Name.In(s.Lang))
}

// DepartmentName returns the name of a service's department.
func (s *Station) DepartmentName(id plan.ServiceID) string {
	service, _ := s.Office.Plan.Service(id)
	d, _ := s.Office.Plan.Department(service.Department)
	return d.Name.In(s.Lang)
}

// JoinTexts puts the texts that are not empty on one line.
func (s *Station) JoinTexts(texts ...phrase.Text) phrase.Text {
	var all []string
	for _, t := range texts {
		if !t.Empty() {
			all = append(all, i18n.Localize(s.Lang, t))
		}
	}
	return phrase.Literal(strings.Join(all, " · "))
}

// HasWindow reports whether a clerk's window runs at a desk, even if the clerk is away from it. The
// window sends heartbeats, and d.Silent stays zero until they time out.
func HasWindow(d queue.Desk) bool { return d.Taken() && d.Silent == 0 }
