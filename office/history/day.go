package history

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Day is a business day as stored in its file; see [Day.Encode]. Statistics, searches of the audit
// trail and accounts of tickets read it.
type Day struct {
	Date   string       `json:"date"` // "2026-11-23"
	Opens  queue.Moment `json:"opens"`
	Closes queue.Moment `json:"closes"`
	Count  int          `json:"count"` // number of tickets
	Needs  []Needed     `json:"needs,omitempty"`
	Late   []queue.Late `json:"late,omitempty"` // tickets of earlier days that became known on this one

	Attended []queue.Attendance `json:"attended,omitempty"`
	Arranged queue.Arrangement  `json:"arranged,omitzero"`
	Traced   []queue.Traced     `json:"traced,omitempty"` // audit trail of changes other than to tickets, oldest first

	NoShows []queue.Appointment `json:"no_shows,omitempty"` // known once the day is closed

	Erased    Erased     `json:"erased,omitempty"`     // how much has been erased from the file
	DeskHours []DeskHour `json:"desk_hours,omitempty"` // in place of Attended, once names are erased

	Tickets []Ticket `json:"-"` // encoded one per line
}

// DeskHour is how a desk spent one hour of the local day, whoever sat there. Times are in seconds.
type DeskHour struct {
	Desk  plan.DeskID `json:"desk"`
	Hour  int         `json:"hour"`
	Break int         `json:"break,omitempty"`
	Busy  int         `json:"busy,omitempty"`
	Idle  int         `json:"idle,omitempty"`
	Empty int         `json:"empty,omitempty"`
}

// Needed counts the residents who stated a need on a day.
type Needed struct {
	Need  queue.Need `json:"need"`
	Count int        `json:"count"`
}

// Ticket is the stored history of one ticket.
type Ticket struct {
	ID        queue.TicketID `json:"id"`
	Series    string         `json:"series"`
	No        int            `json:"no"`
	Service   plan.ServiceID `json:"service"` // the last one
	Class     queue.Class    `json:"class"`
	Source    queue.Source   `json:"source"`
	Lang      string         `json:"lang"`
	Place     string         `json:"place"`
	Machine   string         `json:"machine,omitempty"`
	Offline   bool           `json:"offline,omitempty"`   // issued by a kiosk without a connection
	Emergency bool           `json:"emergency,omitempty"` // called by a desk without a connection, which has reported the result
	Phase     queue.Phase    `json:"phase"`
	Issued    queue.Moment   `json:"issued"`
	Booked    queue.Moment   `json:"booked,omitempty"`
	Told      *queue.Range   `json:"told,omitempty"`   // the wait that the resident was shown
	Nights    int            `json:"nights,omitempty"` // number of times it was carried over to another day
	EndedAt   queue.Moment   `json:"ended_at,omitempty"`
	AtClose   bool           `json:"at_close,omitempty"` // ended by the closing of the day
	Flagged   bool           `json:"flagged,omitempty"`  // its last leg is atypical, and left out of averages
	Legs      []queue.Leg    `json:"legs"`               // its stays with each service, oldest first
	Print     queue.Print    `json:"print"`
	Moves     []queue.Move   `json:"moves"` // everything that happened to it, oldest first

	// From format 4, as in queue.Ticket.
	People    int  `json:"people,omitempty"`
	CameEarly bool `json:"came_early,omitempty"`

	Scope queue.Scope `json:"scope,omitzero"` // from format 5
}

// Combines reports whether the ticket's appointment was for several services, including the given
// one.
func (t *Ticket) Combines(service plan.ServiceID) bool {
	hasSeveral := t.Scope.Also[0] != ""
	return hasSeveral && (&queue.Ticket{Scope: t.Scope, Legs: t.Legs}).Combines(service)
}

// PeopleFor returns how many people the ticket brought to a service.
func (t *Ticket) PeopleFor(service plan.ServiceID) int {
	if t.People <= 1 {
		return 1
	}
	return (&queue.Ticket{People: t.People, Scope: t.Scope, Legs: t.Legs}).PeopleFor(service)
}

// Number returns the number that the resident saw, such as "A012".
func (t Ticket) Number() string { return queue.Ticket{Series: t.Series, No: t.No}.Number() }

// TicketOf returns the stored form of a ticket, which omits its notes and its holder's needs.
func TicketOf(t queue.Ticket) Ticket {
	return Ticket{
		ID:        t.ID,
		Series:    t.Series,
		No:        t.No,
		Service:   t.Service,
		Class:     t.Class,
		Source:    t.Source,
		Lang:      t.Lang,
		Place:     t.Place,
		Machine:   t.Machine,
		Offline:   t.Offline,
		Emergency: t.Emergency,
		Phase:     t.Phase,
		Issued:    t.Issued,
		Booked:    t.Booked,
		Told:      t.Told,
		Nights:    t.Nights,
		EndedAt:   t.EndedAt,
		AtClose:   t.AtClose,
		Flagged:   t.Flagged,
		Legs:      t.AllLegs(),
		Print:     t.Print,
		Moves:     t.Moves,
		People:    t.People,
		CameEarly: t.CameEarly,
		Scope:     t.Scope,
	}
}

// Of returns the stored form of a past day.
func Of(p queue.PastDay) Day {
	d := Day{
		Date:     p.Day.Date,
		Opens:    p.Day.Opens,
		Closes:   p.Day.Closes,
		Count:    len(p.Tickets),
		Late:     p.Late,
		Attended: p.Attended,
		Arranged: p.Arranged,
		Traced:   p.Traced,
	}
	if !p.Day.Open {
		d.NoShows = slices.DeleteFunc(slices.Clone(p.Expected), func(a queue.Appointment) bool { return a.Excused })
	}

	d.countNeeds(p.Day.EndedNeeds)
	for _, t := range p.Tickets {
		d.countNeeds(t.Needs)
		d.Tickets = append(d.Tickets, TicketOf(t))
	}
	return d
}

// countNeeds adds a ticket's needs to the totals, which are in order of first occurrence.
func (d *Day) countNeeds(needs []queue.Need) {
	for _, n := range needs {
		if i := slices.IndexFunc(d.Needs, func(total Needed) bool { return total.Need == n }); i >= 0 {
			d.Needs[i].Count++
		} else {
			d.Needs = append(d.Needs, Needed{Need: n, Count: 1})
		}
	}
}
