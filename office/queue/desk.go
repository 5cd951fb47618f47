package queue

import (
	"time"

	"okienko/office/feature"
	"okienko/office/plan"
)

// A clerk's shift lasts from [TakeDesk] to [LeaveDesk]. Three tests of a desk build on each other:
// it is taken while a clerk is signed in, its clerk is there unless she is away or her window is
// silent, and it is open if she is also not on a break.
//
// Her window is the desk program on her computer. It is silent once its heartbeats have stopped
// (desk_heartbeat.go). She is away if she has not answered its [Signal], or if leave or illness has
// begun while she was signed in (desk_absence.go).

// Desk is the current state of a desk, including its clerk and ticket.
type Desk struct {
	ID     plan.DeskID `json:"id"`
	Clerk  string      `json:"clerk,omitempty"`    // empty when nobody is signed in
	Person string      `json:"person,omitempty"`   // plan.PersonID of the clerk, where people sign in
	Since  Moment      `json:"since,omitempty"`    // when the clerk signed in
	Ticket TicketID    `json:"ticket,omitempty"`   // called or being served here
	Last   *LastMove   `json:"last,omitempty"`     // the move to undo next
	Before []LastMove  `json:"before,omitempty"`   // earlier undoable moves, oldest first; never modified in place
	InARow int         `json:"in_a_row,omitempty"` // priority tickets called in a row
	Helped bool        `json:"helped,omitempty"`   // its last call was help for another department; from feature.PriorityBeforeOverdue
	Break  Break       `json:"break,omitzero"`
	Heard  Moment      `json:"heard,omitempty"`  // the window's last heartbeat; 0 if it sends none
	Silent Moment      `json:"silent,omitempty"` // the last heartbeat if it has timed out, otherwise 0
	Away   bool        `json:"away,omitempty"`   // its window runs, but nobody answers there; no history records this
	Gone   bool        `json:"gone,omitempty"`   // while Away: a planned absence is the cause

	Machine string `json:"machine,omitempty"` // where the clerk's window last ran; empty before feature.DeskComputers
	Watch   Watch  `json:"watch,omitzero"`    // the heartbeat of a window that awaits a sign-in; see IsWatched

	// The settings of SetDeskToday.
	ServesAll bool                `json:"serves_all,omitempty"`
	Helps     []plan.DepartmentID `json:"helps,omitempty"` // never modified in place
	First     plan.ServiceID      `json:"first,omitempty"`

	Out     Out              `json:"out,omitzero"`       // the note of the clerk who last signed out
	OutFrom []plan.ServiceID `json:"out_from,omitempty"` // the services to which she returns at Out.Until; never modified in place
}

// Taken reports whether a clerk is signed in at the desk.
func (d Desk) Taken() bool { return d.Clerk != "" }

// There reports whether a clerk is signed in at the desk and is not away, and its window has not timed out.
func (d Desk) There() bool { return d.Taken() && d.Silent == 0 && !d.Away }

// On reports whether the clerk's window is known to have run on a machine.
func (d Desk) On(machine string) bool { return machine != "" && d.Machine == machine }

// Open reports whether somebody sits at the desk and calls people.
func (d Desk) Open() bool { return d.There() && !d.OnBreak() }

// TakeDesk signs a clerk in at a desk and starts a shift, ending the clerk's shift at any other
// desk. Taking one's own desk again is harmless, so a restarted window can simply resend it.
//
// With Still it is a heartbeat, which a window sends every few minutes. A heartbeat never signs a
// clerk back in.
type TakeDesk struct {
	Desk  plan.DeskID `json:"desk"`
	Clerk string      `json:"clerk"`
	Still bool        `json:"still,omitempty"`

	Presence Presence `json:"presence,omitempty" level:"15"` // only for a heartbeat
}

// DeskTaken reports that a clerk took a desk.
type DeskTaken struct {
	Desk  plan.DeskID `json:"desk"`
	Clerk string      `json:"clerk"`
}

// LeaveDesk signs the clerk out and ends the shift. LetGo is for a clerk who cannot finish a
// visit, through illness for example: the current ticket returns to the front of the queue.
type LeaveDesk struct {
	Desk  plan.DeskID `json:"desk"`
	LetGo bool        `json:"let_go,omitempty"`

	Until     Moment `json:"until,omitempty" level:"17"`      // when the clerk will be back
	NotToday  bool   `json:"not_today,omitempty" level:"17"`  // she will not be back today; without NoTickets, a colleague takes over
	NoTickets bool   `json:"no_tickets,omitempty" level:"17"` // stop tickets meanwhile for the services that no other desk serves
}

// DeskLeft reports that a clerk left a desk.
type DeskLeft struct {
	Desk  plan.DeskID `json:"desk"`
	Clerk string      `json:"clerk"`
}

// Kind names the command in the log.
func (TakeDesk) Kind() string { return "take_desk" }

// Kind names the event in stored answers.
func (DeskTaken) Kind() string { return "desk_taken" }

// Kind names the command in the log.
func (LeaveDesk) Kind() string { return "leave_desk" }

// Kind names the event in stored answers.
func (DeskLeft) Kind() string { return "desk_left" }

func (c TakeDesk) apply(s *State, at Moment) ([]Event, *Refusal) {
	desk := s.desk(c.Desk)
	person := ""
	if p, known := s.Plan.Person(plan.PersonID(s.By.Person)); known {
		c.Clerk = p.Name
		person = string(p.ID) // a desk cannot be taken in another's name
	}

	switch {
	case desk == nil:
		return nil, refuse(UnknownDesk, "desk", string(c.Desk))
	case c.Clerk == "" || len(c.Clerk) > maxStringBytes:
		return nil, refuse(WrongRequest, "field", "clerk")
	case !c.Presence.isKnown() || !s.AtLevel(c.Presence.FeatureLevel()):
		return nil, refuse(WrongRequest, "field", "presence")
	case c.Still:
		if desk.Taken() && desk.hasClerk(c.Clerk, person) {
			s.recordHeartbeat(desk, c.Presence, at)
		}
		return nil, nil
	case desk.Taken() && (desk.Clerk != c.Clerk || !desk.hasClerk(c.Clerk, person)):
		return nil, refuse(DeskTakenBy, "clerk", desk.Clerk)
	case desk.Taken(): // she takes her own desk again
		if person != "" { // the desk may have been taken by name alone
			desk.Person = person
		}
		if s.AtLevel(feature.OvernightShifts) && (!s.Day.Open || at >= s.Day.Closes) {
			desk.Since = at // signed in for the next day
		}
		s.noteMachine(desk)
		return nil, nil
	}

	events, refusal := s.endShiftElsewhere(c.Clerk, person, at)
	if refusal != nil {
		return nil, refusal
	}

	desk.Clerk = c.Clerk
	desk.Person = person
	desk.Since = at
	s.clearSignOutNotes(desk)
	s.noteMachine(desk)
	s.beginAttendance(desk, at)
	return append(events, DeskTaken{Desk: c.Desk, Clerk: c.Clerk}), nil
}

// recordHeartbeat records that the window of a desk's clerk is running, and whether she is there.
func (s *State) recordHeartbeat(d *Desk, presence Presence, at Moment) {
	if presence == WindowClosed {
		s.silenceClosed(d, at)
		return
	}

	d.Heard = at
	d.Silent = 0
	d.Gone = d.Gone && d.Away                               // forget the absence if she has come back since
	d.Away = presence == Away || d.Away && presence != Here // without a presence it stays as it is
	s.noteMachine(d)
}

// noteMachine records that the desk's clerk works on the sender's machine.
func (s *State) noteMachine(d *Desk) {
	if s.AtLevel(feature.DeskComputers) {
		d.Machine = s.By.Machine
	}
}

// endShiftElsewhere ends the clerk's shift at another desk, which would otherwise count as free and keep
// people waiting for it. Before level 2 it does nothing.
func (s *State) endShiftElsewhere(clerk, person string, at Moment) ([]Event, *Refusal) {
	d := s.deskOfClerk(clerk, person)
	switch {
	case d == nil || !s.AtLevel(feature.OneDeskPerClerk):
		return nil, nil
	case d.Ticket != "":
		t, _ := s.Ticket(d.Ticket)
		planned, _ := s.Plan.Desk(d.ID)
		return nil, refuse(BusyElsewhere, "number", t.Number(), "desk", decimal(planned.Number))
	}
	return []Event{s.endShift(d, at)}, nil
}

// deskOfClerk returns a clerk's desk, or nil.
func (s *State) deskOfClerk(clerk, person string) *Desk {
	for i := range s.Desks {
		if d := &s.Desks[i]; d.Taken() && d.hasClerk(clerk, person) {
			return d
		}
	}
	return nil
}

// hasClerk reports whether a clerk sits at the desk. Without sign-in, clerks are compared by name.
func (d *Desk) hasClerk(clerk, person string) bool {
	if person != "" && d.Person != "" {
		return d.Person == person
	}
	return d.Clerk == clerk
}

// endShift vacates a desk.
func (s *State) endShift(d *Desk, at Moment) DeskLeft {
	left := DeskLeft{Desk: d.ID, Clerk: d.Clerk}
	s.endAttendance(d.ID, at)
	*d = Desk{ID: d.ID}
	return left
}

// maxEarlySignIn is how long before a business day opens a clerk can have signed in for it.
const maxEarlySignIn = 8 * time.Hour

// endOldShifts vacates desks still taken from the previous day; otherwise a clerk who is off today
// would count as free. Before level 2 it does nothing.
func (s *State) endOldShifts(opens, at Moment) []Event {
	var events []Event
	for i := range s.Desks {
		if d := &s.Desks[i]; d.Taken() && s.AtLevel(feature.OvernightShifts) && opens.Since(d.Since) > maxEarlySignIn {
			events = append(events, s.endShift(d, at))
		}
	}
	return events
}

func (c LeaveDesk) apply(s *State, at Moment) ([]Event, *Refusal) {
	desk := s.desk(c.Desk)
	switch {
	case desk == nil:
		return nil, refuse(UnknownDesk, "desk", string(c.Desk))
	case !desk.Taken():
		return nil, refuse(DeskEmpty)
	case desk.Ticket != "" && !c.LetGo:
		return nil, s.busyRefusal(desk)
	case c.NotToday && c.Until != 0, // these contradict each other
		c.NoTickets && c.signOutNote(at) == Out{}: // stopping tickets needs one of them
		return nil, refuse(WrongRequest, "field", "until")
	}

	var events []Event
	if desk.Ticket != "" {
		var refusal *Refusal
		events, refusal = s.requeueCurrent(desk, at)
		if refusal != nil {
			return nil, refusal
		}
	}

	// endShift resets the desk, so what outlasts the shift is worked out first: whether its window
	// goes on running, whether she worked here during the desk's absence, the services whose
	// tickets she may stop (decided), and the services to which she would return (usual).
	watch := s.watchAfterLeaving(desk, at)
	standsIn := s.AtLevel(feature.StandInReturnTime) && desk.isAttended() && s.IsAbsent(desk.ID, at)
	decided, usual := s.endHelpOnLeaving(desk)
	events = append(events, s.endShift(desk, at))
	desk.Watch = watch

	if out := c.signOutNote(at); out != (Out{}) && s.Day.Open {
		desk.Out = out
		if out.Until != 0 {
			desk.OutFrom = usual
			desk.Out.StandsIn = standsIn
		}
		events = append(events, s.updateStopsOnLeaving(desk.ID, decided, c.NoTickets, at)...)
	}
	return events, nil
}

// requeueCurrent returns a desk's current ticket to the front of the queue because the clerk
// has left. An interrupted visit is flagged, so that averages exclude it, and the ticket starts a
// new leg.
func (s *State) requeueCurrent(desk *Desk, at Moment) ([]Event, *Refusal) {
	ticket := s.ticket(desk.Ticket)
	to := Sent{Service: ticket.Service, Where: AtFront}
	entry := s.historyEntry(nil, at, TicketTransferred{})
	entry.To = &to
	wasServed := !s.Unanswered(*ticket, at)
	entry.FromCall = wasServed && ticket.Phase == Called
	if refusal := s.transition(ticket, Waiting, entry); refusal != nil {
		return nil, refusal
	}

	events := []Event{TicketTransferred{Ticket: ticket.ID, Number: ticket.Number(), To: to}}
	if wasServed {
		ticket.Flagged = true
		ticket.send(to, at)
		return events, nil
	}

	// Nobody has come yet. The calls since the last reported absence are withdrawn, and do not count.
	events = append(s.withdrawCalls(ticket.ID, desk.ID, ticket.AbsentAt), events...)
	ticket.SentFirst = true
	ticket.Calls = 0
	ticket.AbsentAt = 0
	return events, nil
}

// busyRefusal returns the refusal for a desk that has a current ticket.
func (s *State) busyRefusal(d *Desk) *Refusal {
	t, _ := s.Ticket(d.Ticket)
	return refuse(DeskBusy, "number", t.Number(), "phase", string(t.Phase))
}

// staffedDesk returns a desk if it exists and is staffed and the business day is open, or else a
// refusal.
func (s *State) staffedDesk(id plan.DeskID) (*Desk, *Refusal) {
	d := s.desk(id)
	switch {
	case d == nil:
		return nil, refuse(UnknownDesk, "desk", string(id))
	case !d.Taken():
		return nil, refuse(DeskEmpty)
	case !s.Day.Open:
		return nil, refuse(DayIsClosed)
	}
	return d, nil
}

// currentTicket returns a staffed desk and its current ticket, which must be in the given phase.
func (s *State) currentTicket(id plan.DeskID, phase Phase) (*Desk, *Ticket, *Refusal) {
	desk, refusal := s.staffedDesk(id)
	if refusal != nil {
		return nil, nil, refusal
	}
	if desk.Ticket == "" {
		return nil, nil, refuse(NothingInHand)
	}
	ticket := s.ticket(desk.Ticket)
	if ticket.Phase != phase {
		return nil, nil, ticket.wrongPhase()
	}
	return desk, ticket, nil
}
