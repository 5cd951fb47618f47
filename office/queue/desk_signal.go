package queue

import (
	"slices"
	"time"

	"okienko/office/feature"
	"okienko/office/plan"
)

// A signal tells a clerk that somebody waits for her desk. The rules say when a signal is due, and
// the desk's window (the desk program) gives it. Only the window knows that nobody answered, so it
// reports that with its heartbeat, which sets Desk.Away. desk_unattended.go decides who is told
// next, and lists the states of a desk.

// The timing of signals.
const (
	// SignalPause is how long after a clerk's last action no signal comes. It keeps a busy counter
	// quiet.
	SignalPause = 2 * time.Minute
	// RemindAfter is when an unanswered signal is repeated, once.
	RemindAfter = 5 * time.Minute
	// AwayAfter is when an unanswered signal means that nobody is at the desk.
	AwayAfter = 10 * time.Minute
)

// defaultBreakLength is the length assumed for a break whose end was not given.
const defaultBreakLength = 30 * time.Minute

// Presence is what a heartbeat says of the clerk. The zero value changes nothing.
type Presence string

// The kinds of presence.
const (
	Away Presence = "away" // a signal has gone unanswered for AwayAfter
	Here Presence = "here" // the clerk has answered

	WindowClosed Presence = "window_closed" // this heartbeat is the window's last
)

// FeatureLevel returns the level that the presence needs, or zero.
func (p Presence) FeatureLevel() int {
	if p == WindowClosed {
		return feature.ClosedWindows
	}
	return 0
}

func (p Presence) isKnown() bool { return p == "" || p == Away || p == Here || p == WindowClosed }

// Signal says who waits for a desk.
type Signal struct {
	Waiting int    // the number of tickets that the desk could call now, not counting second calls
	Since   Moment // from when the first of them could be called
	Due     Moment // from when the clerk should be signalled, which may be in the future; 0 if there is no need

	// SecondCall is the first ticket whose second call is due. Its holder has probably gone, so a
	// clerk who ignores it does not count as away.
	SecondCall TicketID
}

// SignalFor returns who waits for a desk, and from when its clerk should be told.
func (s *State) SignalFor(id plan.DeskID, at Moment) (signal Signal) {
	desk := s.desk(id)
	if desk == nil || !s.Day.Open {
		return Signal{}
	}

	stages := s.Stages(at) // a snapshot of the waiting tickets and the clerks who are present
	candidates := stages.all
	shift := s.Shift(id)
	for i := range candidates {
		candidate := &candidates[i]
		ticket := &s.Tickets[candidates[i].Ticket]
		since := s.CallableSince(ticket, at)

		if s.IsInterrupted(ticket.Service) { // the clerk is right not to call it
			continue
		}

		// Skip a ticket that expects no call yet, is meant for another desk or clerk (Allows), or
		// has a service that this desk neither serves nor helps with now (MayCall).
		if since > at || !shift.Allows(candidate) || !shift.MayCall(candidates, candidate, int64(at)) {
			continue
		}

		// signalTime allows for colleagues who could call the ticket. It is zero if this clerk need
		// not be told.
		due := desk.Out.deferSignal(stages.signalTime(desk, candidate, since), at)
		if ticket.AwaitsSecondCall() {
			if due != 0 && due <= at && signal.SecondCall == "" {
				signal.SecondCall = ticket.ID
			}
			continue
		}

		signal.Waiting++
		signal.Since = earliest(signal.Since, since)
		if due != 0 {
			signal.Due = earliest(signal.Due, due)
		}
	}
	return signal
}

// deferSignal returns when a signal is due for a clerk who may have left a sign-out note. It is
// zero while she is out.
func (o Out) deferSignal(due, at Moment) Moment {
	if due == 0 || o.NotToday || at < o.Until {
		return 0
	}
	return max(due, o.Until)
}

// earliest returns the earlier of two moments. If a is zero, it counts as unset and the result is
// b.
func earliest(a, b Moment) Moment {
	if a == 0 {
		return b
	}
	return min(a, b)
}

// signalsFrom returns the moment from which a desk's clerk has no known reason to let somebody
// wait, such as a visit or a break.
func (s *State) signalsFrom(desk *Desk) Moment {
	if desk.Silent != 0 { // a window that was restarted needs its sign-in, even during a visit
		return desk.silentSince()
	}
	if ticket, busy := s.InHand(desk.ID); busy {
		return s.OverrunAt(&ticket)
	}
	if desk.OnBreak() {
		return desk.Break.ExpectedEnd()
	}

	// Find the clerk's last action: her sign-in, her last move of a ticket, or the start or end of
	// an attendance, as after a break.
	last := desk.Since
	if desk.Last != nil {
		last = max(last, desk.Last.At)
	}
	if a := s.lastAttendance(desk.ID); a != nil {
		last = max(last, a.Began, a.Ended)
	}
	return last.Add(SignalPause)
}

// overrunMargin is by how much a visit may be longer than usual before its clerk is asked about it.
const overrunMargin = 10 * time.Minute

// OverrunAt returns from when a clerk may be asked whether the visit in hand goes on.
func (s *State) OverrunAt(t *Ticket) Moment {
	return t.HeldSince().Add(s.UsualVisitOf(t) + overrunMargin)
}

// ExpectedEnd returns the end that the clerk gave, or else half an hour after the break began.
func (b Break) ExpectedEnd() Moment {
	if b.Until != 0 {
		return b.Until
	}
	return b.Since.Add(defaultBreakLength)
}

// CallableSince returns the moment from which the holder of a waiting ticket expects the call. That
// is in the future for an early appointment, during the pause after a no-show, and during a break
// of the service.
func (s *State) CallableSince(ticket *Ticket, at Moment) Moment {
	hours := s.Day.Of(ticket.Service)

	// Find the move with which the current wait began.
	since := ticket.Issued
	for _, m := range slices.Backward(ticket.Moves) {
		if m.Phase != Waiting {
			break
		}
		since = m.At
	}

	// The holder of an appointment expects no call before the booked time. For a ticket that came
	// early, Reference is that time.
	awaitsFirstCall := ticket.FirstCalled == 0 && len(ticket.Legs) == 0
	switch {
	case ticket.IsEarly(since):
		since = ticket.Reference
	case !ticket.CameEarly && ticket.Class == Booked && awaitsFirstCall:
		since = max(since, ticket.Booked)
	}

	if s.BookedOutsideHours(ticket) {
		return max(since, ticket.Booked, s.offeredAgain(ticket))
	}

	// The wait starts again after each break of the service that has begun.
	for _, b := range hours.Breaks() {
		if b.From <= at {
			since = max(since, b.To)
		}
	}
	return max(since, ticket.LegBegan(), s.offeredAgain(ticket), hours.Opens, s.Day.Opens)
}
