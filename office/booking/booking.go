package booking

import (
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Phase is a state in the life of a booking.
type Phase string

// The phases. A booking whose holder did not come stays Booked, so that a clock that is days ahead
// for a while destroys nothing; see State.Missed.
const (
	Held        Phase = "held"        // a resident is filling in the form
	Unconfirmed Phase = "unconfirmed" // lapses unless the link in a mail is followed
	Booked      Phase = "booked"
	Arrived     Phase = "arrived" // has become a ticket
	Cancelled   Phase = "cancelled"
	Proposed    Phase = "proposed" // an earlier time reserved for somebody on the waiting list
)

// How long each stage lasts.
const (
	HoldFor     = 10 * time.Minute
	ConfirmFor  = 60 * time.Minute
	ReopenAfter = 30 * time.Minute // until a cancelled time can be booked online, so that nobody can pass it to a buyer
	ProposeFor  = 3 * time.Hour    // see Proposed
	RemindAhead = day              // how long before the appointment its reminder is sent
	KeepFor     = 7 * day          // after its time; then the booking and its key are erased
)

// Booking is one appointment, or a time that is reserved for one (see [Phase]). Its holder is the
// resident who will come. A family's booking takes several slots in a row, and Minutes is their
// total length.
type Booking struct {
	ID      ID             `json:"id"`
	Service plan.ServiceID `json:"service"`
	At      queue.Moment   `json:"at"`
	Minutes int            `json:"minutes"`
	Phase   Phase          `json:"phase"`
	Until   queue.Moment   `json:"until,omitempty"`  // when a temporary phase ends, or a cancelled place reopens
	Online  bool           `json:"online,omitempty"` // it counts against the places that the offer has for online booking
	Code    string         `json:"code,omitempty"`   // six digits for the kiosk, once booked
	Lang    string         `json:"lang,omitempty"`
	Changes int            `json:"changes,omitempty"` // counts changes that concern the holder, as the iCalendar sequence; see Version
	Contact Sealed         `json:"contact,omitzero"`
	Earlier queue.Moment   `json:"earlier,omitempty"` // when it joined the waiting list for an earlier day; 0 if not on it
	For     ID             `json:"for,omitempty"`     // while Proposed: the booking to which this time is proposed
	Ticket  queue.TicketID `json:"ticket,omitempty"`  // once arrived
	Needs   []queue.Need   `json:"needs,omitempty"`   // accessibility needs, until its ticket has them; never modified in place

	Ended bool `json:"ended,omitempty"` // once arrived: its ticket has ended, so it blocks no time; see FollowTickets

	People int `json:"people,omitempty"` // zero means one

	Priority bool    `json:"priority,omitempty"` // the holder has priority by law; erased with Needs
	Kiosk    AtKiosk `json:"kiosk,omitzero"`     // set if it was made at a kiosk

	// These fields record what a change of the plan has done to the booking.
	Withdrawn bool `json:"withdrawn,omitempty"` // the office can no longer serve it; see State.ReviewDay
	Relocated bool `json:"relocated,omitempty"` // its address has changed since it was booked, so each SMS names the new one
	NewRoom   bool `json:"new_room,omitempty"`  // like Relocated, for its room

	// OutsideOffers means that the booking is valid although its time is outside the bookable
	// hours. Either a calendar entry offered that time in place of tickets, or the hours have
	// changed since it was booked; see [State.OutlastOffers]. Unlike an Extra booking, it was made in
	// a slot of an offer.
	OutsideOffers bool `json:"outside_offers,omitempty"`

	Interpreter bool `json:"interpreter,omitempty"` // staff have arranged one for this time; kept no longer than Needs

	Retired *plan.Names `json:"retired,omitempty"` // the name of its service, once that is removed; never modified in place

	// These fields concern online booking and the messages to the holder.
	Made    queue.Moment `json:"made,omitempty"`    // when it was booked on-line
	Suspect bool         `json:"suspect,omitempty"` // booked on-line from an address that has booked many; see ReportFlood
	Unsent  bool         `json:"unsent,omitempty"`  // while Unconfirmed: its link has not gone out yet
	Sent    queue.Moment `json:"sent,omitempty"`    // while Unconfirmed: when its link went out
	Lost    bool         `json:"lost,omitempty"`    // no computer can read its contact
	Texted  bool         `json:"texted,omitempty"`  // an SMS about its present state has gone out, or waits to
	Trouble Trouble      `json:"trouble,omitempty"` // why its holder may have missed a message

	// Unverified means that its mail address was typed online, and nobody has followed the link to
	// confirm it. The address may be a stranger's; see confirm.go.
	Unverified bool `json:"unverified,omitempty"`

	MadeByStaffAt queue.Moment `json:"made_by_staff,omitempty"` // when staff booked it; see ContactLoss

	// These fields record additional services and the decisions of staff.
	Also        Also         `json:"also,omitzero"`
	RetiredAlso []plan.Names `json:"retired_also,omitempty"` // like Retired, for each of Also
	Desk        plan.DeskID  `json:"desk,omitempty"`         // whose time it takes, if staff have chosen one
	Edits       int          `json:"edits,omitempty"`        // how often staff have amended it; see Version
	Despite     *Obstacles   `json:"despite,omitempty"`      // with Extra: what staff knew when they booked it; never modified in place
	Extra       bool         `json:"extra,omitempty"`        // staff have made it beyond the offers

	ByOffice bool   `json:"by_office,omitempty"` // the office wanted its last move, or its cancellation
	Reason   string `json:"reason,omitempty"`    // why, for the holder to read

	Chosen queue.Moment `json:"chosen,omitempty"` // after moves by the office: the time that the holder last chose

	// The holder opens the booking by a link with a secret token, whose digest is at first the ID. Link is the digest that
	// counts instead once that token is replaced, as after a mistyped address.
	Link ID `json:"link,omitempty"`

	// Readdressed counts how often an address or a number that gets messages was removed or
	// replaced. If it is above zero, a stranger may have received the code.
	Readdressed int `json:"readdressed,omitempty"`

	// Replaces is the booking that the office cancelled, in place of which this one was made. It is cleared when the
	// cancelled booking is erased.
	Replaces ID `json:"replaces,omitempty"`

	// These fields say whether staff must telephone ("ring") the holder; see [State.ToRing].
	News   MailKind     `json:"news,omitempty"` // a change by the office that no message has reported to the holder yet
	Was    queue.Moment `json:"was,omitempty"`  // with News, after a move: the time that the holder knows
	Rung   bool         `json:"rung,omitempty"` // staff have told the holder
	RungAt queue.Moment `json:"rung_at,omitempty"`

	RingUntil queue.Moment `json:"ring_until,omitempty"` // with News, after a late mail: the time at which the holder may come

	// These fields record what an alert has done to the booking. Each has the booked time to which
	// it applies, so that a move ends it.
	ExcusedFor queue.Moment `json:"excused_for,omitempty"` // see IsExcused
	WarnedFor  queue.Moment `json:"warned_for,omitempty"`  // see IsWarned

	ReviewFrom queue.Moment `json:"review_from,omitempty"` // after a restore: it is not withdrawn for lack of a desk before this
}

// ServiceName returns the name of the booking's service, even if the service has been removed from
// the plan. The result is empty if the name is no longer known.
func (b Booking) ServiceName(q *queue.State) plan.Names {
	if service, known := q.Plan.Service(b.Service); known {
		return service.Name
	}
	if b.Retired != nil {
		return *b.Retired
	}
	service, _ := q.Previous.Service(b.Service)
	return service.Name
}

// Places returns how many places the booking takes: one for each person.
func (b Booking) Places() int { return max(1, b.People) }

// placeOffset returns how long after b.At the turn of person n begins, counting from zero.
func (b Booking) placeOffset(n int) time.Duration {
	return time.Duration(n*b.Minutes/b.Places()) * time.Minute
}

// Ends returns the end of the booked slot.
func (b Booking) Ends() queue.Moment { return b.ends() }

// ends is Ends without copying the booking. Copies would slow down the search for free times.
func (b *Booking) ends() queue.Moment { return b.At.Add(time.Duration(b.Minutes) * time.Minute) }

// overlap returns how much of the booking lies between from and to.
func (b *Booking) overlap(from, to queue.Moment) time.Duration {
	return max(0, min(to, b.ends()).Since(max(from, b.At)))
}

// blocksSlot reports whether b is in the way of a new booking made through channel.
func (b Booking) blocksSlot(channel Channel) bool {
	if b.Phase == Cancelled { // the public cannot have its time while Until is set; see ReopenAfter
		return b.Until != 0 && channel == Online
	}
	return !b.Ended
}

// Channel says who makes or changes a booking: a resident (online or at a kiosk), or staff.
type Channel bool

// The channels. Staff need give no notice, and may use every place.
const (
	Online  Channel = false
	ByStaff Channel = true
)
