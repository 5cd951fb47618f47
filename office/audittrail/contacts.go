package audittrail

import (
	"slices"
	"strings"

	"okienko/office/booking"
	"okienko/office/queue"
)

// Residents' contact data is personal, so the audit trail records who was shown it, although that
// changes nothing.

// RecordContactView records that staff were shown the contact data of bookings.
type RecordContactView struct {
	Bookings []booking.ID `json:"bookings"`
	Client   string       `json:"client,omitempty"` // the window that asked; a member sends the command for it

	Use ContactUse `json:"use,omitempty" level:"17"` // empty if the whole contacts were opened
}

// ContactUse is the purpose for which contacts were read. It follows "contact/" in the subject of
// an entry.
type ContactUse string

// The uses. For a week or a print, one booking stands for all of its department in that week or on that day.
const (
	ForWeek   ContactUse = "week"   // surnames in the diary
	ForPrint  ContactUse = "print"  // a day's list on paper
	ForSearch ContactUse = "search" // what a search found
)

// MaxContacts is the maximum number of contacts that are shown at once.
const MaxContacts = 200

// Kind names the command in the log.
func (RecordContactView) Kind() string { return "record_contact_view" }

func (c RecordContactView) invalidField() string {
	switch {
	case len(c.Bookings) == 0 || len(c.Bookings) > MaxContacts:
		return "bookings"
	case !slices.Contains([]ContactUse{"", ForWeek, ForPrint, ForSearch}, c.Use):
		return "use"
	}
	return ""
}

func (c RecordContactView) facts(o Office) []Fact {
	var facts []Fact
	for _, id := range c.Bookings {
		if c.Use == "" {
			facts = append(facts, Fact{"contact/" + shortHash([]byte(id)), formatAppointment(o, id)})
		} else if b, known := o.Bookings.Booking(id); known {
			facts = append(facts, c.Use.fact(o, b))
		}
	}
	return facts
}

func (u ContactUse) prefix() string { return "contact/" + string(u) + "/" }

// fact returns the fact that records this use of a booking's contact. For a week or a print, it
// names only the department and the date, which for a week is its Monday.
func (u ContactUse) fact(o Office, b booking.Booking) Fact {
	if u == ForSearch {
		return Fact{u.prefix() + shortHash([]byte(b.ID)), formatVisit(o, b)}
	}

	date := o.Bookings.Zone.Date(b.At)
	if u == ForWeek {
		sinceMonday := (int(date.Weekday()) + 6) % 7 // Weekday counts from Sunday
		date = date.AddDays(-sinceMonday)
	}

	service, _ := o.Queue.Plan.Service(b.Service)
	return Fact{u.prefix() + string(service.Department) + "/" + date.String(), date.String()}
}

// ToRecord returns the bookings that a [RecordContactView] must list to record this use of all the
// given bookings. It leaves out a booking whose entry would repeat another's, or a view of a week
// that is already recorded for today. It reads only o.Queue and o.Bookings.
func (u ContactUse) ToRecord(o Office, bookings []booking.Booking, by queue.Actor, at queue.Moment) (ids []booking.ID) {
	seen := make(map[string]bool)
	for _, b := range bookings {
		about := u.fact(o, b).About
		if !seen[about] && !sawWeekToday(o, about, by, at) {
			ids = append(ids, b.ID)
		}
		seen[about] = true
	}
	return ids
}

// sawWeekToday reports whether the subject about is a view of a week of the diary that is already
// recorded for this person today. Where nobody signs in, a computer counts as a person.
func sawWeekToday(o Office, about string, by queue.Actor, at queue.Moment) bool {
	if !strings.HasPrefix(about, ForWeek.prefix()) {
		return false
	}

	return slices.ContainsFunc(o.Queue.Traced, func(e queue.Traced) bool {
		isSameViewer := e.Person == by.Person && (by.Person != "" || e.Machine == by.Machine)
		return e.About == about && isSameViewer && o.Bookings.Zone.Date(e.At) == o.Bookings.Zone.Date(at)
	})
}
