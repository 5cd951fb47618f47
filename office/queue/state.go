package queue

import (
	"slices"

	"okienko/office/plan"
)

// State is the complete state of an office's queue. It consists of values and identifiers, with no
// pointers between its parts, and every list has a defined order, so it encodes identically on
// every machine.
//
// Most of it describes the current business day. Once a day is over, it is sealed: it is written to
// its final file in the history, and its records leave the state; see [PastDay].
//
// One goroutine owns a State, and commands modify its slices in place. After decoding a State, call
// [State.Index].
type State struct {
	Now      Moment         `json:"now"` // the moment of the last command
	Plan     plan.Plan      `json:"plan"`
	Previous plan.Plan      `json:"previous,omitzero"` // the previous plan, for reverting a change
	Day      Day            `json:"day"`
	Tickets  []Ticket       `json:"tickets"`   // of this business day, in order of issue
	Counters []Counter      `json:"counters"`  // the last number of each series, in order of first use
	Desks    []Desk         `json:"desks"`     // in plan order
	Calls    []Call         `json:"calls"`     // recent calls, oldest first
	LastCall uint64         `json:"last_call"` // the Call.No of the latest call
	InARow   []Row          `json:"in_a_row"`  // how many priority tickets were called in a row; see Row
	Printers []PrinterState `json:"printers"`
	Blocks   []Block        `json:"blocks,omitempty"`   // numbers reserved for issuing offline, in the order granted
	Reported []Reported     `json:"reported,omitempty"` // offline calls whose tickets are not known yet
	Late     []Late         `json:"late,omitempty"`     // offline tickets of earlier days, reported today
	Past     []PastDay      `json:"past,omitempty"`     // earlier days that were not sealed yet, oldest first
	Learned  Learned        `json:"learned,omitzero"`   // statistics of past days
	Attended []Attendance   `json:"attended,omitempty"` // the clerks' periods at desks today, by start time
	Arranged Arrangement    `json:"arranged,omitzero"`  // today's departments, services and desks, for statistics
	Expected []Appointment  `json:"expected,omitempty"` // today's appointments that have not checked in, by time

	Stops     []Stop     `json:"stops,omitempty"`      // services whose tickets staff have stopped, oldest first
	Overflows []Overflow `json:"overflows,omitempty"`  // orders to call another department's tickets, oldest first
	Messages  []Message  `json:"messages,omitempty"`   // shown in halls, oldest first
	HelpCalls []HelpCall `json:"help_calls,omitempty"` // clerks' active panic alarms, oldest first
	LastHelp  uint64     `json:"last_help,omitempty"`  // the HelpCall.No of the latest alarm
	Own       []OwnMove  `json:"own,omitempty"`        // undo records of staff without a desk, oldest first
	Traced    []Traced   `json:"traced,omitempty"`     // today's audit trail of changes other than to tickets, oldest first
	Mute      []string   `json:"mute,omitempty"`       // kiosks that cannot speak

	// ClockJumps are gaps between the times of two commands: either the office was idle, or its clock
	// was set ahead by mistake. Now may go back only by as much as one jump is long. A new jump
	// replaces the earlier jumps that are not longer, so each element is newer and shorter than the
	// element before it; see [State.NoteClockJump].
	ClockJumps []ClockJump `json:"leaps,omitempty"`

	// Doubts are the jumps of a day or more that no second computer's clock has confirmed yet,
	// oldest first. They can delay the erasing of data; see [State.Certain]. A doubt also ends once
	// the office has run for a day.
	Doubts []Doubt `json:"doubts,omitempty"`

	LastServed Served `json:"served,omitzero"` // the latest ticket and booking, across days

	// RecentClockJumps are the last few jumps of an hour or more, oldest first, even those that ClockJumps has
	// dropped. [State.JoinClockJumps] adds them up if the clock has jumped ahead several times. When the
	// clock is set back, the time that never really passed is taken out of them.
	RecentClockJumps []ClockJump `json:"recent_leaps,omitempty"`

	Overtaken Overtaken `json:"overtaken,omitzero"`  // what a corrected clock brings back
	SetBacks  []SetBack `json:"set_backs,omitempty"` // the latest steps back of log time during this business day, oldest first

	PhoneCodes []ShownCode `json:"phone_codes,omitempty"` // the QR codes that displays show for tickets by phone, newest first
	Visitors   []Visitor   `json:"visitors,omitempty"`    // the IP addresses that have taken tickets by phone today

	Requests []Request `json:"requests,omitempty"` // requests to open a desk, oldest first

	Evacuation Interval `json:"evacuation,omitzero"` // the last time that alerts stopped calls; see LastCheckIn

	FromFile FromFile `json:"from_file,omitzero"` // zero unless an office file made the last change of the plan
	Resumed  Moment   `json:"resumed,omitempty"`  // when data were restored or recovered; kept until the next day opens

	// CalendarMemory records which calendar entries were removed and which came from plan files, so
	// that [AdoptPlan] can merge a new plan's calendar with the office's.
	CalendarMemory CalendarMemory `json:"calendar_memory,omitzero"`

	// KeepsPast makes the state retain each day until it is sealed. The office sets it before each
	// command.
	KeepsPast bool `json:"-"`

	// Level is the feature level whose rules apply to the current command, so that old logs replay
	// with their original results. The office sets it too; 0 means the newest.
	Level int `json:"-"`

	// By is the sender of the current command. The office sets it too.
	By Actor `json:"-"`

	// The lookup tables, which Index rebuilds.
	byID        map[TicketID]int       // index into Tickets
	byNumber    map[number]int         // index of the latest ticket with each number
	issuedCount map[plan.ServiceID]int // tickets issued per service
	byPlace     map[string]int         // index into Printers
	live        []int                  // indexes of live tickets, ascending
	parked      []int                  // indexes of parked tickets, ascending
	routine     routine                // summarizes most finished tickets; see State.ticket
	indexes     planIndexes
	today       *resolvedDay // caches the business day's calendar entries; read it through resolved
}

// Counter holds the last number issued today in a series.
type Counter struct {
	Series string `json:"series"`
	Last   int    `json:"last"`
}

// Row is the length of a run of preferential and booked tickets that were called one after another.
// From feature.PriorityBeforeOverdue on, a row belongs to a service; before that level, to a
// department.
type Row struct {
	Department plan.DepartmentID `json:"department"`
	Favoured   int               `json:"favoured"`
	Service    plan.ServiceID    `json:"service,omitempty"`
}

// maxCalls is how many calls the state remembers: more than any display shows.
const maxCalls = 60

// AtLevel reports whether the rules of a feature level apply to the current command.
func (s *State) AtLevel(level int) bool { return s.Level == 0 || s.Level >= level }

// Index rebuilds the lookup tables. It must be called after decoding a state, before any other
// use.
func (s *State) Index() {
	s.indexes = indexPlan(&s.Plan)
	s.today = s.resolved()
	s.indexTickets()
	s.indexPrinters()
}

// indexTickets rebuilds the lookup tables of the tickets.
func (s *State) indexTickets() {
	s.byID = make(map[TicketID]int, len(s.Tickets))
	s.byNumber = make(map[number]int, len(s.Tickets))
	s.issuedCount = make(map[plan.ServiceID]int)
	s.live = nil
	s.parked = nil
	s.routine = routine{groupIndex: make(map[visitKey]int)}

	for i := range s.Tickets {
		s.indexTicket(i)
	}
}

// indexTicket adds ticket i to the lookup tables.
func (s *State) indexTicket(i int) {
	t := &s.Tickets[i]
	s.byID[t.ID] = i
	s.byNumber[number{t.Series, t.No}] = i
	s.issuedCount[t.firstService()]++
	s.routine.add(i, t)
	if t.Live() {
		s.live = append(s.live, i)
	}
	if t.Phase == Parked {
		s.parked = append(s.parked, i)
	}
}

// Ticket returns a copy of a ticket of this business day, or false if there is none.
func (s *State) Ticket(id TicketID) (Ticket, bool) {
	i, ok := s.byID[id]
	if !ok {
		return Ticket{}, false
	}
	return s.Tickets[i], true
}

// IndexOf returns a ticket's index in Tickets.
func (s *State) IndexOf(id TicketID) (int, bool) {
	i, ok := s.byID[id]
	return i, ok
}

// Desk returns the current state of a desk.
func (s *State) Desk(id plan.DeskID) (Desk, bool) {
	if d := s.desk(id); d != nil {
		return *d, true
	}
	return Desk{}, false
}

// InHand returns a desk's current ticket: the one it has called or is serving.
func (s *State) InHand(id plan.DeskID) (Ticket, bool) {
	d := s.desk(id)
	if d == nil || d.Ticket == "" {
		return Ticket{}, false
	}
	return s.Ticket(d.Ticket)
}

// CountWaiting returns how many tickets wait in the whole office.
func (s *State) CountWaiting() (n int) {
	for _, i := range s.live {
		if s.Tickets[i].Phase == Waiting {
			n++
		}
	}
	return n
}

// Live calls f for each live ticket, in order of issue.
func (s *State) Live(f func(Ticket)) {
	for _, i := range s.live {
		f(s.Tickets[i])
	}
}

// ticket returns a ticket that a command may change, or nil. Adding a ticket invalidates the pointer.
//
// Most finished tickets are "routine": they are summarized in groups ([Visits]), so that frequent
// queries need not read them. Changing a ticket inside a group would make that summary wrong. So
// this method first releases the ticket from its group, and [State.Apply] regroups it after the
// command. Code that only reads must use [State.Ticket], which leaves the groups alone.
func (s *State) ticket(id TicketID) *Ticket {
	i, ok := s.byID[id]
	if !ok {
		return nil
	}
	s.routine.release(i, &s.Tickets[i])
	return &s.Tickets[i]
}

// desk returns a desk that a command may change, or nil.
func (s *State) desk(id plan.DeskID) *Desk {
	if i := locate(s.indexes.desks, id, len(s.Desks), func(i int) plan.DeskID { return s.Desks[i].ID }); i >= 0 {
		return &s.Desks[i]
	}
	return nil
}

// call returns the recent call with a number, or nil.
func (s *State) call(no uint64) *Call {
	for i := range s.Calls {
		if s.Calls[i].No == no {
			return &s.Calls[i]
		}
	}
	return nil
}

// add puts a new ticket at the end of the day's list.
func (s *State) add(t Ticket) {
	if s.byID == nil {
		s.Index()
	}
	s.Tickets = append(s.Tickets, t)
	s.indexTicket(len(s.Tickets) - 1)
}

// reindex updates the lookup tables after a ticket's phase has changed. The ticket may have become
// routine, so it is also listed as touched, for [State.Apply] to regroup after the command.
func (s *State) reindex(id TicketID) {
	i := s.byID[id]
	phase := s.Tickets[i].Phase
	s.live = setListed(phase.Live(), s.live, i)
	s.parked = setListed(phase == Parked, s.parked, i)
	s.routine.touched = append(s.routine.touched, i)
}

// setListed inserts i into an ascending list if it belongs there, and otherwise removes it.
func setListed(belongs bool, list []int, i int) []int {
	switch at, listed := slices.BinarySearch(list, i); {
	case belongs && !listed:
		return slices.Insert(list, at, i)
	case !belongs && listed:
		return slices.Delete(list, at, at+1)
	}
	return list
}
