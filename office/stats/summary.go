package stats

import (
	"slices"
	"time"

	"okienko/office/history"
	"okienko/office/queue"
)

// Summary is the compact form of a business day from which figures are computed. Each string
// (identifier, class or name) is stored once in Words; other fields refer to it by index.
type Summary struct {
	Date     string // "2026-11-23"
	Words    []string
	Visits   []Visit
	Overs    []Over // overtakings
	Presence []Presence
	Done     []Done

	Appointments []Appointment
	Needs        []history.Needed // requests for support, counted for the whole day and never linked to a visit

	Departments, Services, Desks []Name
}

// Name maps a department or service to its name, or a desk to its number. Both fields are indexes
// into Summary.Words.
type Name struct{ ID, Name int }

// End is how a visit ended.
type End uint8

// The ways in which a visit can end. A served visit counts as Served whatever followed.
const (
	Open      End = iota // still in progress
	Served               // served at a desk
	Missed               // called, and never came
	Cancelled            // the office ended it
	Left                 // the resident gave up, or the day closed
	Moved                // sent to another service before anybody served it here
	endCount
)

// Outcome is the result of a served visit.
type Outcome uint8

// The outcomes.
const (
	NotRecorded Outcome = iota
	CouldBeDone
	NotPossible
	outcomeCount
)

// Visit is a ticket's stay with one service. Strings are given as indexes into Summary.Words.
type Visit struct {
	Service, Department, Desk, Clerk, Class, Source int

	Began  int // start of the wait (arrival or booked time), in seconds since local midnight
	End    End
	First  bool // the ticket's first visit, where it counts as issued
	Called bool // it was called, so Wait counts as a waiting time
	Result Outcome
	Flag   bool // it was called offline, so all its durations are ignored, including the wait

	Untimed  bool // left open or interrupted: of its durations only the wait counts
	AtDesk   bool // the resident stood at the desk already, so there is no Way
	FromCall bool // nobody marked the arrival: Serving counts from the call, and Way is unknown

	// These durations are in seconds. Wait lasts until the call, or else until the end. Way is the
	// walk from the call to the desk. Parked is the time spent on an errand.
	Wait, Way, Serving, Parked int
	AtHome                     int // seconds left out of Wait because the resident was away, as overnight

	// Stay is the whole ticket's time in seconds. It is -1 except on a ticket's last visit, if that was served and all its
	// visits were timed.
	Stay int

	Told     bool // the resident was shown an estimate
	From, To int  // that estimate, in minutes

	Companions int // the rest of a family; Serving is for them all

	Combined bool // it was booked for several services, so Serving is not the time of any one
}

// Over records the longest overtaking of a visit: a call of a ticket that arrived later.
type Over struct {
	Visit   int // index into Summary.Visits
	Seconds int // how much later the other ticket arrived
	Number  int // the ticket that was overtaken; this and the rest are indexes into Summary.Words
	By      int // the ticket that went before it
	Class   int // that ticket's class
	Rail    int // the reason recorded with the call
}

// Done is a service that was done in a visit, and how many times. It need not be the
// one that the visit was for.
type Done struct {
	Visit               int // index into Summary.Visits
	Service, Department int // indexes into Summary.Words
	Count               int
}

// Presence is what a clerk did at a desk in one hour of the local day, within the
// office's hours.
type Presence struct {
	Desk, Clerk, Department int // indexes into Summary.Words
	Hour                    int
	Break, Busy             int // seconds
	Idle                    int // seconds without a ticket while someone waited for the desk's services
	Empty                   int // seconds without a ticket and with nobody to call
	Untimed                 int // seconds with a visit that was not timed: neither busy nor free
}

// Summarize returns the summary of a day in the office's time zone. Anything still in progress is
// counted up to now, which is irrelevant for a day that is over.
func Summarize(d history.Day, zone *time.Location, now queue.Moment) Summary {
	b := newBuilder(d, zone, now)
	for i := range d.Tickets {
		b.addTicket(&d.Tickets[i])
	}
	b.findOvertakings(d.Tickets)
	b.addPresence(d)
	b.discountUntimed(d)
	b.addAppointments(d)
	b.summary.Needs = slices.Clone(d.Needs)
	return b.summary
}
