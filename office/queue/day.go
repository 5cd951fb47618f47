package queue

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
)

// A business day is opened, closed and later sealed. Closing ends the day's tickets but leaves them
// in the state, so that a day closed by mistake can be reopened. Sealing writes the day to its file
// in the history, and is final; see day_past.go.
//
// Day.Closes is when the issuing of tickets is due to end, while Day.Closed is when the day was
// really closed. The tickets that the close ends are marked AtClose, and reopening restores only
// those.

// Day is one business day. It is opened and closed by commands in the log, not by a machine's
// clock.
type Day struct {
	Date   string `json:"date"` // "2026-11-23"; empty before the first day
	Open   bool   `json:"open"`
	Opens  Moment `json:"opens"`            // start of ticket issuing
	Closes Moment `json:"closes"`           // end of ticket issuing
	Sealed bool   `json:"sealed,omitempty"` // its tickets have moved to the history
	Over   bool   `json:"over,omitempty"`   // it was closed after its hours
	Closed Moment `json:"closed,omitempty"` // when it was closed

	Hours  []Opening `json:"hours,omitempty"`   // services with shorter hours
	ByPlan bool      `json:"by_plan,omitempty"` // the hours follow the plan
	Break  Interval  `json:"break,omitzero"`    // of the services that are not in Hours

	Carried int `json:"carried,omitempty"` // tickets carried over from earlier days, first in State.Tickets

	Later   Intervals  `json:"later,omitempty"`   // the breaks after Break
	Noon    Moment     `json:"noon,omitempty"`    // 12:00 by the local clock; set only if a desk has a part-day absence
	Amended *Amendment `json:"amended,omitempty"` // calendar changes since hours set by hand or a close; never modified in place

	// From feature.ReturningDays; see day_return.go.
	BrokeOff   Moment     `json:"broke_off,omitempty"`   // when the log left its hours, if it was closed on a later date
	Former     *FormerDay `json:"former,omitempty"`      // set if it had a later date before; never modified in place
	EndedNeeds []Need     `json:"ended_needs,omitempty"` // needs that were taken off ended tickets, for the day's totals
	Forgone    Interval   `json:"forgone,omitzero"`      // the hours that the day before lost because staff closed it early

	// Expired is set if the day was closed after even its overtime had run out, which only a clock
	// does. From feature.CorrectedDates.
	Expired bool `json:"expired,omitempty"`
}

// maxOvertime is how much longer than its grace period a day stays open while visitors are still
// there.
const maxOvertime = 2 * time.Hour

// OvertimeEnds returns when the leader closes a day even if visitors are still there.
func (s *State) OvertimeEnds(day Day) Moment {
	return day.Closes.Add(s.Plan.Rules.Grace() + maxOvertime)
}

// WasClosedTooSoon reports whether a day that seemed over at its close might still be open now, so
// that the clock must have been wrong.
func (s *State) WasClosedTooSoon(day Day, now Moment) bool {
	return now < day.Closes || day.Expired && now < s.OvertimeEnds(day)
}

// OpenDay opens the business day of a date. Because a day can be closed by mistake, it can also
// reopen the current day: numbering continues, and the tickets ended by the close are restored.
type OpenDay struct {
	Date   string `json:"date"`
	Opens  Moment `json:"opens"`
	Closes Moment `json:"closes"`

	Hours  []Opening `json:"hours,omitempty"`   // services with shorter hours
	ByPlan bool      `json:"by_plan,omitempty"` // the hours follow the plan
	Break  Interval  `json:"break,omitzero"`    // of the services that are not in Hours

	Later  Intervals `json:"later,omitempty" level:"17"`  // as in Day
	Noon   Moment    `json:"noon,omitempty" level:"17"`   // as in Day
	Amends int       `json:"amends,omitempty" level:"17"` // the Amendment.Changes that the leader applies; zero if staff send the command
}

// Again returns the [OpenDay] command with the day's current date and hours. Converted to a
// [ChangeHours], it restores those hours after a change.
func (d Day) Again() OpenDay {
	return OpenDay{
		Date:   d.Date,
		Opens:  d.Opens,
		Closes: d.Closes,
		Hours:  d.Hours,
		ByPlan: d.ByPlan,
		Break:  d.Break,
		Later:  d.Later,
		Noon:   d.Noon,
	}
}

// Day returns the day that the command opens.
func (c OpenDay) Day() Day {
	return Day{
		Date:   c.Date,
		Open:   true,
		Opens:  c.Opens,
		Closes: c.Closes,
		Hours:  c.Hours,
		ByPlan: c.ByPlan,
		Break:  c.Break,
		Later:  c.Later,
		Noon:   c.Noon,
	}
}

// DayOpened reports that a business day was opened.
type DayOpened struct {
	Date  string `json:"date"`
	Again bool   `json:"again,omitempty"` // it had been closed before
}

// CloseDay closes the business day. Waiting tickets count as left, unless their service keeps its
// queue overnight. Called and parked tickets count as missed, and visits in progress are finished
// and flagged. Notes are erased.
type CloseDay struct {
	Date string `json:"date,omitempty"`          // the day that is meant; "" for whichever is open
	On   string `json:"on,omitempty" level:"20"` // the clock's date, if the leader closes the day only on a later date
}

// Closing returns the command that closes the day of the given date and no other. Below
// [feature.DatedClosing] the command cannot name the day.
func (s *State) Closing(date string) CloseDay {
	if s.Level < feature.DatedClosing {
		return CloseDay{}
	}
	return CloseDay{Date: date}
}

// DayClosed reports that the business day was closed, with its ticket counts.
type DayClosed struct {
	Date      string `json:"date"`
	Issued    int    `json:"issued"`
	Carried   int    `json:"carried,omitempty"` // issued on an earlier day
	Finished  int    `json:"finished"`
	Missed    int    `json:"missed"`
	Cancelled int    `json:"cancelled,omitempty"`
	Left      int    `json:"left"`           // gave up, or still waiting at the close
	Kept      int    `json:"kept,omitempty"` // carried over to the next day
}

// Kind names the command in the log.
func (OpenDay) Kind() string { return "open_day" }

// Kind names the event in stored answers.
func (DayOpened) Kind() string { return "day_opened" }

// Kind names the command in the log.
func (CloseDay) Kind() string { return "close_day" }

// Kind names the event in stored answers.
func (DayClosed) Kind() string { return "day_closed" }

// clearDesks clears every desk's current ticket and all undo records.
func (s *State) clearDesks() {
	for i := range s.Desks {
		d := &s.Desks[i]
		d.Ticket = ""
		d.Last = nil
		d.Before = nil
	}
	s.Own = nil
}

func (c OpenDay) apply(s *State, at Moment) ([]Event, *Refusal) {
	returning := s.returningIndex(c.Date, at)
	if s.Plan.Revision != 0 && s.Day.isStale(c) { // the leader built it for an Amendment that has changed since
		return nil, nil
	}
	if r := s.checkOpening(c, returning >= 0, at); r != nil {
		return nil, r
	}

	// The date goes back if a wrong clock opened the current day, or if the clock is wrong now.
	var former *FormerDay
	goesBack := c.Date < s.Day.Date && returning < 0
	if goesBack && s.AtLevel(feature.ReturningDays) {
		former = s.Day.former()
	}

	misdated := goesBack && s.onlyChangesDate()
	var events []Event
	if s.Day.Open && !misdated && returning < 0 {
		events = s.closeOn(c.Date, at)
	}

	isReopened := c.Date == s.Day.Date || misdated || returning >= 0
	switch {
	case returning >= 0:
		s.bringBack(returning, at)
		s.resumeDay(at)
	case misdated: // tickets and numbering stay
		s.endAttendances(at)
	case c.Amends != 0: // a calendar entry reopens the day; the close was no mistake, so ended tickets stay ended
	case isReopened:
		s.resumeDay(at)
	default:
		s.clearDay(s.wasCutShort(c.Opens, at))
		events = append(events, s.endOldShifts(c.Opens, at)...)
	}

	s.setHours(c)
	s.Day.Former = cmp.Or(former, s.Day.Former)
	if !isReopened {
		// After a restore, residents may hold numbers that the log has lost. Zero means "since the
		// day opened".
		s.skipLostNumbers(0)
		s.Resumed = 0
	}

	s.updateArrangement()
	s.beginAttendances(at)
	return append(events, DayOpened{Date: c.Date, Again: isReopened}), nil
}

// checkOpening returns the refusal of a command to open a day, or nil. isReturning means that the
// command brings back a day that was set aside.
func (s *State) checkOpening(c OpenDay, isReturning bool, at Moment) *Refusal {
	switch {
	case s.Plan.Revision == 0:
		return refuse(NoPlan)
	case s.Day.Open && c.Date == s.Day.Date:
		return refuse(DayIsOpen, "date", s.Day.Date)
	case !validDate(c.Date):
		return refuse(WrongRequest, "field", "date")
	case c.Date < s.Day.Date && !s.openedAhead(at) && !isReturning,
		c.Date == s.Day.Date && s.Day.Sealed:
		return refuse(DayHasPassed, "date", c.Date, "current", s.Day.Date)
	}
	return s.checkHours(c)
}

// onlyChangesDate reports whether the current day goes on under an earlier date that is opened,
// instead of ending. Below feature.ReturningDays it does so only if it has live tickets.
func (s *State) onlyChangesDate() bool {
	if s.AtLevel(feature.ReturningDays) {
		return !s.Day.Sealed
	}
	return s.Day.Open && s.AtLevel(feature.MisdatedDays) && len(s.live) > 0
}

// openedAhead reports whether the current day starts in the future, as when it was opened by a
// clock that was days ahead.
func (s *State) openedAhead(at Moment) bool {
	return s.AtLevel(feature.ClockCorrection) && s.Day.Opens > at
}

func validDate(s string) bool {
	_, err := calendar.ParseDate(s)
	return err == nil
}

// resumeDay restores the tickets that the close ended, but not those given up earlier. At level 1
// it restores only waiting tickets.
func (s *State) resumeDay(at Moment) {
	for i := range s.Tickets {
		t := &s.Tickets[i]
		if _, ok := s.Plan.Service(t.Service); !ok || !t.AtClose || s.numberReissued(t) {
			continue
		}

		if t.Phase == Left || s.AtLevel(feature.ReopeningRestoresTickets) {
			s.restoreAfterClose(t, Move{At: at, What: DayOpened{}.Kind(), Machine: s.By.Machine})
		}
	}
}

// restoreAfterClose returns a ticket to its phase before the close: waiting, parked or being served.
// A called ticket waits to be called again.
func (s *State) restoreAfterClose(ticket *Ticket, entry Move) {
	switch before := ticket.phaseBefore(); {
	case before == Serving || before == Called && ticket.Phase == Finished: // the close took the call for a visit
		s.resumeVisit(ticket, entry)
	case before == Parked:
		if s.transition(ticket, Parked, entry) == nil {
			ticket.ParkedSince = entry.At
		}
	case before == Called:
		if s.transition(ticket, Waiting, entry) == nil {
			ticket.Calls = 0
		}
	default:
		s.transition(ticket, Waiting, entry)
	}
}

// resumeVisit resumes a visit that the close ended. The visit stays flagged as atypical. If its
// clerk is no longer available, the ticket goes to the front of the queue.
func (s *State) resumeVisit(ticket *Ticket, entry Move) {
	servingEntry := entry
	servingEntry.Desk = ticket.Desk
	servingEntry.Clerk = ticket.Clerk
	if s.transition(ticket, Serving, servingEntry) != nil {
		return
	}

	ticket.ServingSince = entry.At
	desk := s.desk(ticket.Desk)
	isDeskFree := desk != nil && desk.Open() && desk.Ticket == ""
	if isDeskFree && desk.Clerk == ticket.Clerk {
		desk.Ticket = ticket.ID
		return
	}
	if s.transition(ticket, Waiting, entry) == nil {
		ticket.SentFirst = true
	}
}

// phaseBefore returns the phase that preceded the ticket's current one.
func (t *Ticket) phaseBefore() Phase {
	for _, move := range slices.Backward(t.Moves) {
		if before := move.Phase; before != t.Phase {
			return before
		}
	}
	return t.Phase
}

// clearDay prepares the state for a new day. It learns from the previous day, archives it, and
// restarts numbers and calls. Overnight tickets and printer states are preserved. If the previous
// day was cut short, numbering continues, since that day may return.
func (s *State) clearDay(wasCutShort bool) {
	s.learn()
	s.archiveDay()
	s.clearDailySettings()

	s.Tickets = s.carriedTickets()
	if !wasCutShort {
		s.Counters = nil
	}
	s.Calls = nil
	s.InARow = nil
	s.Blocks = s.StandingBlocks()
	s.Reported = nil
	s.Attended = nil
	s.Arranged = Arrangement{}
	s.Expected = nil
	s.SetBacks = nil

	// These records go with the day that ends. If it was sealed already, or there was none, they
	// stay for the new day.
	if !s.Day.Sealed && s.Day.Date != "" {
		s.Late = nil
		s.Traced = nil
	}

	s.clearDesks()
	s.Day = Day{Carried: len(s.Tickets), Forgone: s.forgoneHours()}
	s.Index()
}

func (c CloseDay) apply(s *State, at Moment) ([]Event, *Refusal) {
	switch {
	case !s.Day.Open:
		return nil, refuse(DayIsClosed)
	case c.Date != "" && c.Date != s.Day.Date:
		return nil, refuse(DayHasPassed, "date", c.Date, "current", s.Day.Date)
	case c.On != "" && !validDate(c.On):
		return nil, refuse(WrongRequest, "field", "on")
	}
	return s.closeOn(c.On, at), nil
}

// closeDay ends or carries over every live ticket and closes the day. The last event is the
// DayClosed.
func (s *State) closeDay(at Moment) []Event {
	var events []Event
	for _, i := range slices.Clone(s.live) { // ending a ticket changes the list
		if e, r := s.closeTicket(&s.Tickets[i], at); r == nil {
			events = append(events, e)
		}
	}

	s.eraseNotes()
	s.clearDesks()
	s.endAttendances(at)
	s.Day.Open = false
	if s.AtLevel(feature.ReopeningRestoresTickets) {
		s.Day.Closed = at
		s.Day.Over = at >= s.Day.Closes
	}
	s.Day.Expired = s.AtLevel(feature.CorrectedDates) && at >= s.OvertimeEnds(s.Day)

	if !s.Day.Over { // closing early overrules the calendar entries made so far
		s.Day.Amended = nil
	}
	return append(events, s.closedEvent())
}

// closeTicket carries a ticket over to the next day or ends it. An unfinished visit is flagged, so
// that averages exclude it.
func (s *State) closeTicket(ticket *Ticket, at Moment) (Event, *Refusal) {
	switch {
	case s.Overnight(*ticket):
		return s.carryOvernight(ticket, at)
	case ticket.Phase == Serving || ticket.Phase == Called && s.ArrivalAssumed():
		// Where clerks mark no start, a called ticket counts as being served since its call.
		entry := Move{At: at, What: TicketFinished{}.Kind(), Desk: ticket.Desk, FromCall: ticket.Phase == Called}
		r := s.endAtClose(ticket, Finished, entry)
		ticket.Flagged = true
		return TicketFinished{Ticket: ticket.ID, Number: ticket.Number(), Desk: ticket.Desk, AtClose: true}, r
	case ticket.Phase == Waiting:
		r := s.endAtClose(ticket, Left, Move{At: at, What: TicketLeft{}.Kind()})
		return TicketLeft{Ticket: ticket.ID, Number: ticket.Number(), AtClose: true}, r
	}

	// The ticket is called or parked. Ending it clears the details of its parking.
	before := *ticket
	r := s.endAtClose(ticket, Missed, Move{At: at, What: TicketMissed{}.Kind(), Desk: ticket.Desk})
	if s.AtLevel(feature.ReopeningRestoresTickets) { // in case the day is reopened
		ticket.ParkedUntil = before.ParkedUntil
		ticket.ParkedBy = before.ParkedBy
		ticket.ParkedMine = before.ParkedMine
		ticket.ParkedReason = before.ParkedReason
	}
	return TicketMissed{Ticket: ticket.ID, Number: ticket.Number(), Desk: ticket.Desk, AtClose: true}, r
}

// endAtClose moves a ticket to a final phase, and marks it as ended by the day's close.
func (s *State) endAtClose(t *Ticket, to Phase, entry Move) *Refusal {
	entry.Machine = s.By.Machine
	if r := s.transition(t, to, entry); r != nil {
		return r
	}
	t.AtClose = true
	return nil
}

func (s *State) closedEvent() DayClosed {
	event := DayClosed{Date: s.Day.Date, Issued: len(s.Tickets) - s.Day.Carried, Carried: s.Day.Carried}
	for _, t := range s.Tickets {
		switch t.Phase {
		case Finished:
			event.Finished++
		case Missed:
			event.Missed++
		case Cancelled:
			event.Cancelled++
		case Left:
			event.Left++
		case Waiting:
			event.Kept++
		}
	}
	return event
}
