package public

import (
	"cmp"
	"slices"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Three types describe a call. [Call] says where the holder of a ticket is to go. [Shown] is a line
// of the display, with the number, the Call and what has become of it. [Called] is a shorter record
// for the lists of past calls and dropped tickets.
//
// A ticket is "in hand" while a desk has called it or serves it, and "parked" while its visit is
// interrupted. [queue.State.Calls] is the log of recent calls, oldest first, from which Board.Last
// and the notices of withdrawn and missed calls are made. Board.Calls has the display's lines.

// Board is what the web pages need, besides the queues, to show what a hall's display shows. It omits the messages
// that staff write for a hall, since they may name somebody.
type Board struct {
	Desks   []Desk   `json:"desks,omitempty"`   // all desks of the plan; empty if an earlier release sent the board
	Calls   []Shown  `json:"calls,omitempty"`   // the newest first
	Parked  []Shown  `json:"parked,omitempty"`  // not in Calls, where an earlier release would take them for calls
	Last    []Called `json:"last,omitempty"`    // the last few calls of each department, the newest first
	Recent  []Called `json:"recent,omitempty"`  // unlike Last, only tickets that have ended; see RecentCalls
	Dropped []Called `json:"dropped,omitempty"` // the tickets that still waited when the day closed; listed for an hour
	Dangers []Danger `json:"dangers,omitempty"`

	Left map[plan.ServiceID]int `json:"left,omitempty"` // the tickets left of each daily quota
}

// Desk is the current status of a desk. It does not name the clerk.
type Desk struct {
	Number     int               `json:"number"`
	Department plan.DepartmentID `json:"department"`
	Open       bool              `json:"open,omitempty"`
	Break      bool              `json:"break,omitempty"`
	Advice     Advice            `json:"advice,omitzero"`
	OwnRoom    string            `json:"own_room,omitempty"` // see OwnRoom
	Back       queue.Moment      `json:"back,omitempty"`     // see DeskBack
}

// DeskBack returns the time that a desk's clerk gave for their return, or zero if they gave none or
// it no longer applies.
func DeskBack(q *queue.State, id plan.DeskID, at queue.Moment) queue.Moment {
	d, _ := q.Desk(id)
	back := cmp.Or(d.Out.Until, d.Break.Until)
	isLaterToday := q.Day.Open && at < back && back < q.Day.Closes
	if !isLaterToday || d.Away || q.IsAbsent(id, back) {
		return 0
	}
	return back
}

// Stage says what has become of a call.
type Stage string

// The stages. In the first three, a desk has the ticket.
const (
	Awaited   Stage = "awaited"   // called, and the desk waits for its holder
	Answered  Stage = "answered"  // its holder is assumed to be at the desk, but nobody has marked that
	Served    Stage = "served"    // the visit is under way
	Withdrawn Stage = "withdrawn" // the clerk has taken the call back
	Absent    Stage = "absent"    // its holder did not come, and will be called again
	Missed    Stage = "missed"    // its holder did not come, and will not be called again
	ComeBack  Stage = "come_back" // parked, and its holder should come back to the desk
	OnHold    Stage = "on_hold"   // parked, and its holder should tell the staff when they are back
)

// InHand reports whether the desk still has the ticket.
func (s Stage) InHand() bool { return s == Awaited || s == Answered || s == Served }

// Shown is a ticket as a display shows it: at a desk, parked, waiting to be called again, or after
// a call that came to nothing a moment ago.
type Shown struct {
	Number string `json:"number"`
	Call
	Stage Stage  `json:"stage"`
	New   bool   `json:"new,omitempty"`  // awaited, and made in the last minute
	Lang  string `json:"lang,omitempty"` // its holder's language, if Call.Stay is set

	Silent bool `json:"silent,omitempty"` // see Unannounced and LeftOpen
	Waits  bool `json:"waits,omitempty"`  // Withdrawn, and back in the queue
}

// Called is a ticket's number with the department that it waited for and, if it was called, the
// desk and time of the call.
type Called struct {
	Number     string            `json:"number"`
	Department plan.DepartmentID `json:"department"`
	Desk       int               `json:"desk,omitempty"`
	At         queue.Moment      `json:"at,omitempty"`
}

// Danger is a red alert in a building.
type Danger struct {
	Site    plan.SiteID  `json:"site"`
	Stops   bool         `json:"stops,omitempty"` // it stops the queue, as an evacuation does; its text is not published
	Drill   bool         `json:"drill,omitempty"`
	Warning signage.Text `json:"warning,omitzero"` // unless it Stops: the title that an outside source has published
}

const (
	newCallDuration   = time.Minute      // see Shown.New
	noticeDuration    = 5 * time.Minute  // whoever was absent must have time to come back and read it
	withdrawnDuration = 30 * time.Second // counted from the end of the undo period, since the time of an undo is not stored
	droppedDuration   = time.Hour        // see Board.Dropped
	maxLastCalls      = 5                // for each department; see Board.Last
)

// readBoard returns the board at the moment of answers.
func readBoard(s *office.State, answers Answers) Board {
	q := &s.Queue
	at := answers.at
	day := q.Planned()
	board := Board{Dangers: readDangers(s, at), Calls: answers.Absent(), Parked: Parked(q)}

	for _, planned := range q.Plan.Desks {
		desk, _ := q.Desk(planned.ID)
		board.Desks = append(board.Desks, Desk{
			Number:     planned.Number,
			Department: planned.Department,
			Open:       q.Day.Open && desk.Open(),
			Break:      q.Day.Open && desk.There() && desk.OnBreak(),
			Advice:     answers.DeskAdvice(planned).At(at),
			OwnRoom:    OwnRoomOn(&q.Plan, day, planned),
			Back:       DeskBack(q, planned.ID, at),
		})
		if t, busy := VisitAt(q, planned.ID); busy {
			board.Calls = append(board.Calls, shownAtDesk(q, t, at))
		}
	}

	if q.Day.Open {
		board.readCalls(q, at)
		board.Recent = RecentCalls(q, at)
		board.readQuotas(q)
	} else {
		board.readDropped(q, at)
	}

	slices.SortStableFunc(board.Calls, func(x, y Shown) int { return cmp.Compare(y.At, x.At) })
	return board
}

// VisitAt returns the ticket that a desk is calling or serving. It returns false if there is none,
// or the clerk is away and has only left the visit open.
func VisitAt(q *queue.State, id plan.DeskID) (queue.Ticket, bool) {
	if d, _ := q.Desk(id); d.Away {
		return queue.Ticket{}, false
	}
	return q.InHand(id)
}

// LeftOpen reports whether a desk has had a ticket for so long that its holder has probably gone.
// Only the display over the desk still shows it, since the visit may really be going on.
func LeftOpen(q *queue.State, t queue.Ticket) bool { return t.InHand() && q.Now >= q.ForgottenAt(&t) }

// Unannounced reports whether a visit began without a call, by [queue.ServeNow]. Only the display
// over its desk shows it.
func Unannounced(t queue.Ticket) bool {
	for _, move := range slices.Backward(t.Moves) {
		if move.What == (queue.TicketCalled{}).Kind() { // the latest call decides
			cameUncalled := move.Reason == queue.CameToDesk || move.Reason == queue.CameWithoutTicket
			return t.Phase == queue.Serving && cameUncalled
		}
	}
	return false
}

// shownAtDesk returns how a display shows a ticket that a desk is calling or serving.
func shownAtDesk(q *queue.State, t queue.Ticket, at queue.Moment) Shown {
	shown := Shown{
		Number: t.Number(),
		Call:   CallNow(q, t, t.Desk),
		Stage:  Served,
		Silent: Unannounced(t) || LeftOpen(q, t),
	}

	switch {
	case q.Unanswered(t, at):
		shown.Stage = Awaited
		shown.New = at.Since(shown.At) < newCallDuration
	case t.Phase == queue.Called:
		shown.Stage = Answered
	}
	if shown.Stay {
		shown.Lang = t.Lang
	}
	return shown
}

// readCalls goes through the latest call of each ticket. It fills b.Last, and adds to b.Calls a
// notice for each recent call that was withdrawn or missed.
func (b *Board) readCalls(q *queue.State, at queue.Moment) {
	seen := map[queue.TicketID]bool{}
	listed := map[plan.DepartmentID]int{} // how many calls b.Last has

	for _, c := range slices.Backward(q.Calls) {
		t, known := q.Ticket(c.Ticket)
		if !known || seen[c.Ticket] {
			continue
		}
		seen[c.Ticket] = true

		call := CallNow(q, t, c.Desk)
		service, _ := q.Plan.Service(t.Service)
		if !c.Withdrawn && listed[service.Department] < maxLastCalls {
			listed[service.Department]++
			b.Last = append(b.Last, Called{
				Number:     c.Number,
				Department: service.Department,
				Desk:       call.Desk,
				At:         c.At,
			})
		}

		addNotice := func(stage Stage, since queue.Moment, duration time.Duration) {
			if at.Since(since) < duration {
				b.Calls = append(b.Calls, Shown{
					Number: c.Number,
					Call:   Call{At: since, Desk: call.Desk},
					Stage:  stage,
					Waits:  t.Phase == queue.Waiting,
				})
			}
		}
		switch {
		case t.InHand(): // a ticket at a desk needs no notice
		case c.Withdrawn:
			addNotice(Withdrawn, c.At, q.Plan.Rules.UndoFor()+withdrawnDuration)
		case t.Phase == queue.Missed:
			addNotice(Missed, t.EndedAt, noticeDuration)
		}
	}
}

func (b *Board) readQuotas(q *queue.State) {
	b.Left = map[plan.ServiceID]int{}
	for _, service := range q.Plan.Services {
		if service.Quota > 0 {
			b.Left[service.ID] = q.QuotaLeft(service)
		}
	}
}

func (b *Board) readDropped(q *queue.State, at queue.Moment) {
	for _, i := range q.Notable() {
		if t := &q.Tickets[i]; t.Dropped() && at.Since(t.EndedAt) < droppedDuration {
			service, _ := q.Plan.Service(t.Service)
			b.Dropped = append(b.Dropped, Called{Number: t.Number(), Department: service.Department})
		}
	}
}

// readDangers returns the red alerts that are in force in each building. An alert's text is
// published only if an outside source has published it already.
func readDangers(s *office.State, at queue.Moment) (all []Danger) {
	p := &s.Queue.Plan
	for _, site := range p.Sites {
		if stopping := s.Signage.StoppingAt(p, site.ID, at); len(stopping) > 0 {
			all = append(all, Danger{Site: site.ID, Stops: true, Drill: areDrills(stopping)})
		}

		for _, alert := range s.Signage.Alerts {
			isOutsideWarning := alert.Source != "" && alert.Level == signage.Red
			isInForce := alert.From <= at && at < earlier(alert.Until, alert.Ended)
			if isOutsideWarning && isInForce && s.Signage.Concerns(alert, p, site.ID) {
				all = append(all, Danger{Site: site.ID, Drill: alert.Drill, Warning: alert.Title})
			}
		}
	}
	return all
}
