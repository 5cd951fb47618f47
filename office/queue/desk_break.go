package queue

import "okienko/office/plan"

// BreakKind distinguishes rest from back-office work.
type BreakKind string

// The kinds of breaks.
const (
	Rest       BreakKind = "break"
	BackOffice BreakKind = "back_office" // work without residents
)

// Break describes a period in which a staffed desk does not call. The zero value means no break.
type Break struct {
	What   BreakKind     `json:"what"`
	Reason string        `json:"reason,omitempty"` // free text from the clerk
	Why    plan.ReasonID `json:"why,omitempty"`    // one of the plan's reasons
	Since  Moment        `json:"since"`
	Until  Moment        `json:"until,omitempty"` // expected return; 0 if not given

	NoTickets bool `json:"no_tickets,omitempty"` // see BeginBreak.NoTickets
}

// OnBreak reports whether the desk's clerk is on a break, and therefore calls nobody.
func (d Desk) OnBreak() bool { return d.Break.What != "" }

// BeginBreak closes a desk for a while without ending the shift.
type BeginBreak struct {
	Desk   plan.DeskID   `json:"desk"`
	What   BreakKind     `json:"what"`
	Reason string        `json:"reason,omitempty"`
	Why    plan.ReasonID `json:"why,omitempty"`
	Until  Moment        `json:"until,omitempty"`

	// NoTickets stops tickets for the services that no other desk serves, until the clerk is back.
	// It requires Until.
	NoTickets bool `json:"no_tickets,omitempty" level:"17"`
}

// EndBreak opens a desk again.
type EndBreak struct {
	Desk plan.DeskID `json:"desk"`
}

// BreakBegun reports that a desk started a break.
type BreakBegun struct {
	Desk   plan.DeskID   `json:"desk"`
	What   BreakKind     `json:"what"`
	Reason string        `json:"reason,omitempty"`
	Why    plan.ReasonID `json:"why,omitempty"`
	Until  Moment        `json:"until,omitempty"`

	NoTickets bool `json:"no_tickets,omitempty"`
}

// BreakEnded reports that a desk's break ended, and when it had started.
type BreakEnded struct {
	Desk  plan.DeskID `json:"desk"`
	What  BreakKind   `json:"what"`
	Since Moment      `json:"since"`
}

// Kind names the command in the log.
func (BeginBreak) Kind() string { return "begin_break" }

// Kind names the event in stored answers.
func (BreakBegun) Kind() string { return "break_begun" }

// Kind names the command in the log.
func (EndBreak) Kind() string { return "end_break" }

// Kind names the event in stored answers.
func (BreakEnded) Kind() string { return "break_ended" }

func (c BeginBreak) apply(s *State, at Moment) ([]Event, *Refusal) {
	desk := s.desk(c.Desk)
	switch {
	case desk == nil:
		return nil, refuse(UnknownDesk, "desk", string(c.Desk))
	case c.What != Rest && c.What != BackOffice:
		return nil, refuse(WrongRequest, "field", "what")
	case len(c.Reason) > maxStringBytes:
		return nil, refuse(WrongRequest, "field", "reason")
	case !s.isBreakReason(c.Why):
		return nil, refuse(WrongRequest, "field", "why")
	case c.NoTickets && c.Until == 0:
		return nil, refuse(WrongRequest, "field", "until")
	case !desk.Taken():
		return nil, refuse(DeskEmpty)
	case desk.Ticket != "":
		return nil, s.busyRefusal(desk)
	}

	next := Break{What: c.What, Reason: c.Reason, Why: c.Why, Since: desk.Break.Since, Until: c.Until, NoTickets: c.NoTickets}
	if next == desk.Break { // the same break again changes nothing
		return nil, nil
	}
	next.Since = at

	s.endAttendance(desk.ID, at)
	desk.Away = false
	desk.Break = next
	s.beginAttendance(desk, at)

	stopEvents := s.updateStopsOnLeaving(desk.ID, s.ServedAt(desk.ID), c.NoTickets, at)
	return append([]Event{BreakBegun(c)}, stopEvents...), nil
}

// isBreakReason reports whether id is empty or one of the plan's reasons.
func (s *State) isBreakReason(id plan.ReasonID) bool {
	_, known := s.Plan.BreakReason(id)
	return known || id == ""
}

func (c EndBreak) apply(s *State, at Moment) ([]Event, *Refusal) {
	desk := s.desk(c.Desk)
	switch {
	case desk == nil:
		return nil, refuse(UnknownDesk, "desk", string(c.Desk))
	case !desk.OnBreak():
		return nil, refuse(NoBreak)
	}

	ended := desk.Break
	s.endAttendance(desk.ID, at)
	desk.Break = Break{}
	desk.Away = false
	s.beginAttendance(desk, at)
	s.releaseKept(desk)
	return []Event{BreakEnded{Desk: desk.ID, What: ended.What, Since: ended.Since}}, nil
}

// checkNotOnBreak returns a refusal if the desk is on a break.
func (d *Desk) checkNotOnBreak() *Refusal {
	if d.OnBreak() {
		return refuse(OnBreak)
	}
	return nil
}
