package queue

import (
	"slices"
	"time"

	"okienko/office/feature"
	"okienko/office/plan"
)

// After a call, the resident either comes ([StartServing], then [FinishServing]) or does not
// ([ReportAbsent]).

// StartServing records that the called resident has arrived.
type StartServing struct {
	Desk plan.DeskID `json:"desk"`
}

// FinishServing ends a visit and records its outcome. A ticket that was transferred with Back set
// then waits for the clerk who sent it. From [feature.AssumedArrival] on, the ticket may still be
// [Called].
type FinishServing struct {
	Desk    plan.DeskID `json:"desk"`
	Done    []Done      `json:"done,omitempty"` // empty means that nothing beyond the ticket's own services was done
	Outcome Outcome     `json:"outcome,omitempty"`
	Note    Sealed      `json:"note,omitempty"`
}

// ReportAbsent records that the called resident did not come. The ticket is offered again after a
// pause, or is missed after too many calls.
type ReportAbsent struct {
	Desk plan.DeskID `json:"desk"`

	// Gone names a ticket whose holder has left, so that it is missed without a further call. The
	// ticket must be due for its second call, or [State.MayHaveGone] must be true of it.
	Gone TicketID `json:"gone,omitempty" level:"17"`
}

// ServingStarted reports that a visit started.
type ServingStarted struct {
	Ticket TicketID    `json:"ticket"`
	Number string      `json:"number"`
	Desk   plan.DeskID `json:"desk"`
}

// TicketFinished reports that a visit ended.
type TicketFinished struct {
	Ticket  TicketID    `json:"ticket"`
	Number  string      `json:"number"`
	Desk    plan.DeskID `json:"desk"`
	AtClose bool        `json:"at_close,omitempty"` // ended by the day's close
}

// TicketAbsent reports that a resident did not come and will be called again.
type TicketAbsent struct {
	Ticket TicketID    `json:"ticket"`
	Number string      `json:"number"`
	Desk   plan.DeskID `json:"desk"`
	Again  Moment      `json:"again"` // when CallNext may pick it again
}

// TicketMissed reports that a ticket ended because the resident did not come.
type TicketMissed struct {
	Ticket  TicketID    `json:"ticket"`
	Number  string      `json:"number"`
	Desk    plan.DeskID `json:"desk,omitempty"`
	AtClose bool        `json:"at_close,omitempty"`
}

// Kind names the command in the log.
func (StartServing) Kind() string { return "start_serving" }

// Kind names the command in the log.
func (FinishServing) Kind() string { return "finish_serving" }

// Kind names the command in the log.
func (ReportAbsent) Kind() string { return "report_absent" }

// Kind names the event in stored answers.
func (ServingStarted) Kind() string { return "serving_started" }

// Kind names the event in stored answers.
func (TicketFinished) Kind() string { return "ticket_finished" }

// Kind names the event in stored answers.
func (TicketAbsent) Kind() string { return "ticket_absent" }

// Kind names the event in stored answers.
func (TicketMissed) Kind() string { return "ticket_missed" }

func (c StartServing) apply(s *State, at Moment) ([]Event, *Refusal) {
	desk, ticket, refusal := s.currentTicket(c.Desk, Called)
	if refusal != nil {
		return nil, refusal
	}
	if refusal := s.undoableTransition("start", desk, ticket, Serving, s.historyEntry(desk, at, ServingStarted{})); refusal != nil {
		return nil, refusal
	}

	ticket.ServingSince = at
	ticket.WayMillis += int64(at - ticket.CalledAt)
	ticket.markStarted(at)
	return []Event{ServingStarted{Ticket: ticket.ID, Number: ticket.Number(), Desk: desk.ID}}, nil
}

func (c FinishServing) apply(s *State, at Moment) ([]Event, *Refusal) {
	desk, ticket, refusal := s.deskAndVisitTicket(c.Desk)
	if refusal != nil {
		return nil, refusal
	}
	if refusal := s.checkDone(c.Done, c.Outcome); refusal != nil {
		return nil, refusal
	}
	if refusal := ticket.checkNote(c.Note); refusal != nil {
		return nil, refusal
	}

	// In an appointment for several services, those that this desk handles count as done, unless the
	// clerk says otherwise.
	if len(c.Done) == 0 && c.Outcome != NotPossible && ticket.Combines(ticket.Service) {
		c.Done = s.UsualDone(ticket)
	}

	// The ticket ends, unless a transfer has asked for it to be sent back.
	to := Finished
	entry := s.historyEntry(desk, at, TicketFinished{})
	back, goesBack := s.returnTarget(ticket)
	if goesBack {
		to = Waiting
		entry = s.historyEntry(desk, at, TicketSentBack{})
		entry.To = &Sent{Service: back.Service, Person: back.Person, Where: AtFront}
	}
	entry.Outcome = c.Outcome
	entry.Done = c.Done
	entry.FromCall = ticket.Phase == Called
	if refusal := s.undoableTransition("finish", desk, ticket, to, entry); refusal != nil {
		return nil, refusal
	}

	desk.Ticket = ""
	ticket.Outcome = c.Outcome
	ticket.Done = c.Done
	ticket.addNote(c.Note, entry)
	if goesBack {
		ticket.sendBack(back, at)
		s.keepForBreak(ticket, at)
		return []Event{TicketSentBack{Ticket: ticket.ID, Number: ticket.Number(), Desk: desk.ID, To: back}}, nil
	}
	return []Event{TicketFinished{Ticket: ticket.ID, Number: ticket.Number(), Desk: desk.ID}}, nil
}

func (c ReportAbsent) apply(s *State, at Moment) ([]Event, *Refusal) {
	if c.Gone != "" {
		return s.reportGone(c.Desk, c.Gone, at)
	}
	desk, ticket, refusal := s.currentTicket(c.Desk, Called)
	if refusal != nil {
		return nil, refusal
	}

	// The ticket waits for another call, unless it has had more unanswered calls than the limit.
	// Recalls in quick succession count as one call. If the resident did not have to be here for
	// the last call, the count starts again from zero.
	to := Waiting
	entry := s.historyEntry(desk, at, TicketAbsent{})
	calls := ticket.Calls - s.quickRecalls(ticket)
	if !s.hadToAnswer(ticket) {
		calls = 0
	} else if calls > s.callsBeforeMissed(desk) {
		to = Missed
		entry = s.historyEntry(desk, at, TicketMissed{})
	}
	if refusal := s.undoableTransition("absent", desk, ticket, to, entry); refusal != nil {
		return nil, refusal
	}

	desk.Ticket = ""
	ticket.AbsentAt = at
	ticket.Calls = calls
	if to == Missed {
		return []Event{TicketMissed{Ticket: ticket.ID, Number: ticket.Number(), Desk: desk.ID}}, nil
	}
	return []Event{TicketAbsent{Ticket: ticket.ID, Number: ticket.Number(), Desk: desk.ID, Again: s.OfferedAgain(*ticket)}}, nil
}

// hadToAnswer reports whether a ticket's last call counts towards its being missed. Nobody has to
// be here during a break, before opening or before the booked time.
func (s *State) hadToAnswer(t *Ticket) bool {
	calledWhileClosed := s.Day.Of(t.Service).HoldAt(t.CalledAt).Has(t.CalledAt)
	return !calledWhileClosed && !t.IsEarly(t.CalledAt) && !s.wasCalledBeforeOpening(t)
}

// wasCalledBeforeOpening reports whether a clerk who began early has made a ticket's last call. It
// is false for an appointment that staff have booked before the opening, since its holder was told
// to come then.
func (s *State) wasCalledBeforeOpening(t *Ticket) bool {
	isBeforeOpening := t.CalledAt != 0 && t.CalledAt < s.Day.Of(t.Service).Opens
	return isBeforeOpening && s.AtLevel(feature.CallsBeforeOpening) && !s.BookedOutsideHours(t)
}

// quickRecallPeriod is the period in which a recall counts as part of the previous call. That call
// has barely been announced, so nobody can have come yet.
const quickRecallPeriod = 10 * time.Second

// quickRecalls counts the recalls of the current call that came within quickRecallPeriod of the previous
// one. Before level 2 it returns 0.
func (s *State) quickRecalls(t *Ticket) (quick int) {
	if !s.AtLevel(feature.QuickRecalls) {
		return 0
	}

	// Walk back from the newest recall to the call itself, comparing each with the one after it.
	laterCall := Moment(0)
	for _, m := range slices.Backward(t.Moves) {
		isCall := m.What == TicketCalled{}.Kind()
		if !isCall && m.What != (Recall{}).Kind() {
			continue
		}

		if laterCall != 0 && laterCall.Since(m.At) < quickRecallPeriod {
			quick++
		}
		if isCall {
			break
		}
		laterCall = m.At
	}
	return quick
}

// callsBeforeMissed returns how many unanswered calls a ticket survives at a desk: the limit of the
// desk's department, or else the office's.
func (s *State) callsBeforeMissed(d *Desk) int {
	planned, _ := s.Plan.Desk(d.ID)
	if department, _ := s.Plan.Department(planned.Department); department.CallsBeforeMissed != 0 {
		return department.CallsBeforeMissed
	}
	return s.Plan.Rules.CallsBeforeMissed
}
