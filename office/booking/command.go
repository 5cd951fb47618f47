package booking

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// Command is a request to change the appointments. The set is closed; Commands lists it.
type Command interface {
	// Kind returns the command's name in the log. It never changes.
	Kind() string
	apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal)
}

// Commands returns a zero value of each command, for decoding a log.
func Commands() []Command {
	return []Command{
		// Making and changing bookings.
		SetZone{}, Hold{}, Book{}, Confirm{}, BookByStaff{}, Move{}, Cancel{}, Arrive{},
		WaitForEarlier{}, DeclineEarlier{}, ChangeAddress{}, ReducePeople{},

		// Mail, SMS, failures and recovery.
		SetMailServer{}, ClaimMail{}, EndMail{}, ReportPages{}, ReportFlood{}, EndFlood{},
		ReportContacts{}, DismissTroubles{}, ReturnBookings{}, SetSMSAccount{}, AwaitCalendar{},

		// Kiosks, the search by code, and the staff's diary.
		BookAtKiosk{}, ReportGuesses{}, ReopenSearch{}, UndoAtKiosk{},
		ArrangeInterpreter{}, PrintSlip{}, Amend{}, MarkRung{}, ErasePersonalData{},
	}
}

// Events returns a zero value of each event.
func Events() []queue.Event { return []queue.Event{Changed{}, SlipRequested{}} }

// Changed reports the state of a booking after a command.
type Changed struct {
	Booking ID             `json:"booking"`
	Service plan.ServiceID `json:"service"`
	At      queue.Moment   `json:"at"`
	Phase   Phase          `json:"phase"`
	Code    string         `json:"code,omitempty"`
}

// Kind names the event in stored answers.
func (Changed) Kind() string { return "booking_changed" }

func changedEvents(b Booking) []queue.Event {
	return []queue.Event{Changed{
		Booking: b.ID,
		Service: b.Service,
		At:      b.At,
		Phase:   b.Phase,
		Code:    b.Code,
	}}
}

// Apply applies a command to s, and to the queue's state q where it issues or changes a ticket. The
// timers of s and q that are due by now must have fired.
func (s *State) Apply(c Command, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	// Deferred calls run in reverse: first the copies that the command has outdated are dropped
	// (see ClockJump), and then the timers are derived anew.
	defer s.Index()
	defer s.dropOutdatedCopies()
	return c.apply(s, q, now)
}
