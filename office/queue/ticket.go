package queue

import (
	"fmt"
	"slices"
	"time"

	"okienko/office/plan"
)

// TicketID identifies one ticket for ever, in 32 hexadecimal digits. It is the digest of the
// ticket's secret Address or, before feature.SecretTicketAddresses, 128 random bits from which
// StatusCode derives the address.
type TicketID string

// idDigits is the number of hexadecimal digits in a TicketID, and in other digests of 128 bits.
const idDigits = 32

// Class decides how a ticket's waiting time counts.
type Class string

// The classes of tickets.
const (
	Ordinary     Class = "ordinary"
	Preferential Class = "preferential" // by law or by the office's own rules
	Booked       Class = "booked"
)

// Favoured reports whether the class goes before ordinary tickets.
func (c Class) Favoured() bool { return c == Preferential || c == Booked }

func (c Class) isKnown() bool { return c == Ordinary || c.Favoured() }

// Source is the channel through which a ticket was issued.
type Source string

// The sources of tickets.
const (
	FromKiosk   Source = "kiosk"
	FromClerk   Source = "clerk"
	FromBooking Source = "booking"
	FromPhone   Source = "phone"
)

func (s Source) isKnown() bool {
	return s == FromKiosk || s == FromClerk || s == FromBooking || s == FromPhone
}

// Need is a kind of assistance that a resident asks for. The reason is never recorded.
type Need string

// The needs that a resident can state.
const (
	WriteAndSpeakSlowly Need = "slowly"
	SignLanguage        Need = "sign_language"
	HearingLoop         Need = "hearing_loop"
	TimeToWalk          Need = "time_to_walk"
	GroundFloor         Need = "ground_floor"
	FetchMe             Need = "fetch_me"
	LargePrint          Need = "large_print"
	WithoutVoice        Need = "without_voice" // the hall shows the call and does not speak it
)

func (n Need) isKnown() bool {
	switch n {
	case WriteAndSpeakSlowly, SignLanguage, HearingLoop, TimeToWalk, GroundFloor, FetchMe, LargePrint, WithoutVoice:
		return true
	}
	return false
}

// Ticket is one resident's place in the queue. Besides what it was issued with, it holds the state
// of its current [Leg], its earlier legs and its history. Its phase follows the table behind
// [Phase.May].
//
// Calls and LegCalls both count calls and recalls. Calls decides when the ticket is missed (see
// [ReportAbsent]), so it starts again from zero when the ticket is parked or requeued, for example.
// LegCalls keeps counting through the whole leg, and becomes Leg.Calls.
type Ticket struct {
	ID        TicketID       `json:"id"`
	Series    string         `json:"series"` // the letters of its number
	No        int            `json:"no"`     // the digits of its number
	Service   plan.ServiceID `json:"service"`
	Class     Class          `json:"class"`
	Source    Source         `json:"source"`
	Needs     []Need         `json:"needs,omitempty"`
	Lang      string         `json:"lang"`
	Place     string         `json:"place"`               // the kiosk or desk where it was taken
	Machine   string         `json:"machine,omitempty"`   // the issuing machine, if stated
	Offline   bool           `json:"offline,omitempty"`   // its number is from a Block that Machine may issue offline
	HeldBy    string         `json:"held_by,omitempty"`   // the machine that got it for calling offline; see Held
	Emergency bool           `json:"emergency,omitempty"` // it was called offline, and the result is known
	Phase     Phase          `json:"phase"`
	Issued    Moment         `json:"issued"`
	Reference Moment         `json:"reference"` // waiting time counts from here

	Booked    Moment `json:"booked,omitempty"`    // the booked time, even if not kept
	Told      *Range `json:"told,omitempty"`      // the wait shown to the resident; never modified in place
	Postponed Moment `json:"postponed,omitempty"` // when the resident asked for more time
	Nights    int    `json:"nights,omitempty"`    // number of times it was carried over to another day

	People    int  `json:"people,omitempty"`     // the size of a family's appointment; zero means one. See PeopleFor
	CameEarly bool `json:"came_early,omitempty"` // it was issued before its booked time, from feature.EarlyCheckIn on

	Scope Scope `json:"scope,omitzero"` // its appointment's further services, length and desk, from feature.BookingBeyondOffers on

	DespiteClosure bool `json:"despite_closure,omitempty"` // see State.ServeDespiteClosure

	Joined      Joined `json:"joined,omitzero"`         // set if staff have joined it to an appointment
	PutLastFrom Moment `json:"put_last_from,omitempty"` // Reference before a correction put the ticket last

	Outlook Outlook `json:"outlook,omitzero"` // the situation at its issue, for the forecast

	// The current or final leg. A leg is the ticket's stay with one service. Its visit can have
	// several sessions, for example before and after parking.
	Desk         plan.DeskID `json:"desk,omitempty"` // the desk that holds it, or last did
	Clerk        string      `json:"clerk,omitempty"`
	Calls        int         `json:"calls,omitempty"`     // calls that count towards its being missed
	LegCalls     int         `json:"leg_calls,omitempty"` // all calls of this leg
	CalledAt     Moment      `json:"called_at,omitempty"`
	FirstCalled  Moment      `json:"first_called,omitempty"`
	AbsentAt     Moment      `json:"absent_at,omitempty"`  // when it was last reported absent
	StartedAt    Moment      `json:"started_at,omitempty"` // when serving first began
	ServingSince Moment      `json:"serving_since,omitempty"`
	WayMillis    int64       `json:"way_millis,omitempty"`    // the walk from the last call to serving, over all sessions
	ServedMillis int64       `json:"served_millis,omitempty"` // finished serving sessions
	ParkedMillis int64       `json:"parked_millis,omitempty"` // completed parking periods
	Outcome      Outcome     `json:"outcome,omitempty"`
	Done         []Done      `json:"done,omitempty"`

	// While it is parked.
	ParkedSince  Moment `json:"parked_since,omitempty"`
	ParkedUntil  Moment `json:"parked_until,omitempty"` // 0: until released
	ParkedBy     string `json:"parked_by,omitempty"`
	ParkedMine   bool   `json:"parked_mine,omitempty"` // afterwards offered only to the clerk who parked it
	ParkedReason string `json:"parked_reason,omitempty"`

	// While it waits.
	BackFirst bool        `json:"back_first,omitempty"` // goes first, as when it is back from parking or a transfer
	BackFor   string      `json:"back_for,omitempty"`   // limits BackFirst to this clerk, if set
	SentFirst bool        `json:"sent_first,omitempty"` // was transferred to the front of the queue
	ForDesk   plan.DeskID `json:"for_desk,omitempty"`   // CallNext offers it only at this desk
	ForPerson string      `json:"for_person,omitempty"` // CallNext offers it only to this clerk
	KeptUntil Moment      `json:"kept_until,omitempty"` // until when it waits for their break; see State.KeptFor

	Returns []Return `json:"returns,omitempty"` // stack of places to return to when a leg finishes
	EndedAt Moment   `json:"ended_at,omitempty"`
	AtClose bool     `json:"at_close,omitempty"` // ended by the day's close
	Flagged bool     `json:"flagged,omitempty"`  // the last leg is atypical and excluded from averages

	Aliases Aliases `json:"aliases,omitzero"`

	Legs  []Leg  `json:"legs,omitempty"`  // earlier legs
	Notes []Note `json:"notes,omitempty"` // erased when the day closes
	Print Print  `json:"print"`
	Moves []Move `json:"moves"`           // its history, oldest first
	Steps int    `json:"steps,omitempty"` // counts transitions and corrections that were not undone; Undo detects later changes by it
}

// Move is one entry in a ticket's history.
type Move struct {
	At      Moment      `json:"at"`
	What    string      `json:"what"`  // the kind of the event
	Phase   Phase       `json:"phase"` // after the move
	Desk    plan.DeskID `json:"desk,omitempty"`
	Place   string      `json:"place,omitempty"`   // where the resident gave up
	Machine string      `json:"machine,omitempty"` // the sending machine
	Clerk   string      `json:"clerk,omitempty"`
	Why     *Reason     `json:"why,omitempty"`    // for a call: why this ticket was chosen
	To      *Sent       `json:"to,omitempty"`     // where the ticket goes
	Reason  string      `json:"reason,omitempty"` // a keyword from the window's list
	Outcome Outcome     `json:"outcome,omitempty"`
	Done    []Done      `json:"done,omitempty"`
	Undoes  int         `json:"undoes,omitempty"` // 1-based index of the move that this one undoes

	FromCall bool `json:"from_call,omitempty"` // it ends a visit without a marked start, which counts from the last call

	// From feature.ShownCallHistory, for a call or recall. Without Call, the displays' reports were
	// not kept.
	Call  uint64  `json:"call,omitempty"`  // Call.No
	Shown []Shown `json:"shown,omitempty"` // never modified in place

	// From feature.TicketCorrections, for corrections. See VoidMoves.
	Remark   bool           `json:"remark,omitempty"`   // see IsRemark
	Through  int            `json:"through,omitempty"`  // with Undoes, the last of the moves that are undone
	Strikes  int            `json:"strikes,omitempty"`  // 1-based index from which the moves up to this one do not count
	Happened Moment         `json:"happened,omitempty"` // see When
	Was      plan.ServiceID `json:"was,omitempty"`      // the service that was corrected
}

// Number returns the number that the resident sees and hears, such as "A012".
func (t Ticket) Number() string { return fmt.Sprintf("%s%03d", t.Series, t.No) }

// Live reports whether the ticket has not ended.
func (t Ticket) Live() bool { return t.Phase.Live() }

// Dropped reports whether the close of the day ended the ticket before its visit.
func (t Ticket) Dropped() bool { return t.AtClose && (t.Phase == Left || t.Phase == Missed) }

// InHand reports whether a desk has called the resident or serves them.
func (t Ticket) InHand() bool { return t.Phase == Called || t.Phase == Serving }

// Served returns the serving time of the current leg up to now.
func (t Ticket) Served(now Moment) time.Duration {
	d := time.Duration(t.ServedMillis) * time.Millisecond
	if t.Phase == Serving {
		d += now.Since(t.ServingSince)
	}
	return d
}

// Needing reports whether the resident stated need n.
func (t Ticket) Needing(n Need) bool {
	return slices.Contains(t.Needs, n)
}

// AwaitsClerkOf reports whether the resident stays in the hall when called to a desk, and the clerk
// comes to them.
func (t Ticket) AwaitsClerkOf(d plan.Desk) bool {
	return t.Needing(FetchMe) || t.Needing(GroundFloor) && !d.OnGroundFloor()
}

// wrongPhase returns the refusal for a move that the ticket's state does not allow.
func (t *Ticket) wrongPhase() *Refusal {
	return refuse(NotFromHere, "number", t.Number(), "phase", string(t.Phase))
}

// appendMove appends m to the ticket's history, with the current phase.
func (t *Ticket) appendMove(m Move) {
	m.Phase = t.Phase
	t.Moves = append(t.Moves, m)
}

// transition moves a ticket to another phase, if the transition is allowed, and records the move.
// Commands call it before changing anything else and return its refusal, so even a bug in the
// rules leaves the state intact and the office running.
func (s *State) transition(t *Ticket, to Phase, m Move) *Refusal {
	if !t.Phase.May(to) {
		return t.wrongPhase()
	}
	s.setPhase(t, to, m)
	return nil
}

// setPhase is like transition, but without the check. Corrections use it, since they rewrite what
// the life cycle has recorded.
func (s *State) setPhase(ticket *Ticket, to Phase, move Move) {
	// The length of a visit is unreliable if the clock jumped during it, or if it was left open.
	clockJumped := ticket.Phase == Serving && s.longClockJumpSince(ticket.ServingSince) ||
		move.FromCall && s.longClockJumpSince(ticket.CalledAt)
	if clockJumped || s.endsForgottenVisit(ticket, move) {
		ticket.Flagged = true
	}
	if move.FromCall {
		ticket.countFromCall(move.At)
	}

	ticket.leavePhase(move.At)
	ticket.Phase = to
	ticket.EndedAt = 0
	ticket.AtClose = false
	ticket.Steps++
	if !to.Live() {
		ticket.EndedAt = move.At
	}

	ticket.appendMove(move)
	s.reindex(ticket.ID)
}

// leavePhase adds up the time spent in the phase that the ticket is leaving, and clears that phase's
// fields.
func (t *Ticket) leavePhase(at Moment) {
	switch {
	case t.Phase == Waiting:
		t.KeptUntil = 0
	case t.Phase == Serving && t.ServingSince != 0:
		t.ServedMillis += int64(at - t.ServingSince)
		t.ServingSince = 0
	case t.Phase == Parked:
		t.ParkedMillis += int64(at - t.ParkedSince)
		t.ParkedSince = 0
		t.ParkedUntil = 0
		t.ParkedBy = ""
		t.ParkedMine = false
		t.ParkedReason = ""
	}
}
