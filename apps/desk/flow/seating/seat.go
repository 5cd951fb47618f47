package seating

import (
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/internal/status/feed"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// SaveLastSignIn asks to store the clerk's name and desk for the next start.
type SaveLastSignIn struct {
	Name   string        `json:"Name"`
	Person plan.PersonID `json:"Person,omitempty"` // empty unless the name belongs to the staff; see leaver.go
	Desk   int           `json:"Desk"`             // the desk's number
}

// IntendedSeat returns the current seat, or the one about to be taken.
func (m *Model) IntendedSeat(w part.Env) station.Seat {
	if w.IsSignedIn() {
		return w.Seat
	}
	return station.Seat{Desk: m.form.desk, Clerk: m.clerkName(w)}
}

// WatchedDesk returns the desk for which the window signals that somebody waits, or "" if there is
// none. Before the sign-in, it is the desk chosen in the form, unless another clerk has taken that
// desk or its window runs on another computer.
func (m *Model) WatchedDesk(w part.Env) plan.DeskID {
	if w.Office == nil {
		return ""
	}
	if w.IsSignedIn() {
		return w.Seat.Desk
	}

	d, _ := w.Office.Desk(m.ChosenDesk(w))
	isOnOtherComputer := station.HasWindow(d) && !d.On(w.Machine)
	if m.isInUse(w, d) || isOnOtherComputer {
		return ""
	}
	return d.ID
}

// OnDeskTaken seats the clerk once the office has accepted her TakeDesk command.
func (m *Model) OnDeskTaken(w part.Env, c queue.TakeDesk) []part.Intent {
	w.Seat = station.Seat{Desk: c.Desk, Clerk: c.Clerk, Person: m.form.signedIn}
	m.previous = station.Seat{}
	// Discard the previous clerk's drafts.
	w.Draft = dialog.State{}
	w.RecordDraft = dialog.State{}

	m.form.signedIn = ""
	m.form.askedToFree = false
	m.form.askedToMove = false
	m.lock = unlocked
	m.lastInputAt = w.Now
	if w.Office == nil {
		return nil
	}

	m.checkSeat(w)
	m.checkAuthentication(w)
	m.askAboutRoom(w)

	d, _ := w.Office.Plan.Desk(c.Desk)
	m.last = SaveLastSignIn{Name: c.Clerk, Person: staffNamed(w, c.Clerk), Desk: d.Number}
	return []part.Intent{m.last}
}

// OnDeskLeft returns to the sign-in once the office has freed the desk.
func (m *Model) OnDeskLeft(w part.Env) {
	if w.IsSignedIn() {
		w.Seat = station.Seat{}
		w.Auth = w.Auth.Begin("")
		m.lock = unlocked
	}
}

// checkSeat signs the clerk out if the desk was freed, taken by someone else or removed from the
// plan.
func (m *Model) checkSeat(w part.Env) {
	if _, ok := w.Office.Desk(m.form.desk); !ok {
		m.form.desk = ""
	}
	if !w.IsSignedIn() {
		return
	}

	d, ok := w.Office.Desk(w.Seat.Desk)
	switch {
	case ok && d.Clerk == w.Seat.Clerk:
		w.Seat.IsConfirmed = true
	case w.Seat.IsConfirmed: // she has lost the desk; before the confirmation, the state may merely lag behind
		w.Status = part.InfoStatus("desk.line_signed_out")
		if w.Auth.QueueNeedsPIN() && w.Seat.Person == "" {
			w.Status = part.InfoStatus("desk.line_pins_began")
		}
		m.loseSeat(w)
	}
}

// heartbeatPeriod is short enough that one heartbeat can be lost without the desk counting as left.
const heartbeatPeriod = 2 * queue.SilentAfter / 5

// SendHeartbeat sends a heartbeat every heartbeatPeriod during the working day, so that a desk whose computer has
// failed does not count as open.
func (m *Model) SendHeartbeat(w part.Env) []part.Intent {
	// A heartbeat is a TakeDesk with Still set: "I am still here".
	takesHeartbeats := w.Supports(queue.TakeDesk{Still: true}) && w.Contact.Current
	if !takesHeartbeats || !w.IsSignedIn() || !isWorkingDay(w) {
		return nil
	}
	if gap := w.Now.Since(m.lastHeartbeatAt); gap >= 0 && gap < heartbeatPeriod { // negative if the clock was set back
		return nil
	}

	m.lastHeartbeatAt = w.Now
	c := queue.TakeDesk{Desk: w.Seat.Desk, Clerk: w.Seat.Clerk, Still: true}
	return []part.Intent{feed.Send{Tag: "still", Command: c}}
}

// isWorkingDay reports whether the day is open, or the clerk has come before its opening. Her desk may have timed out
// yesterday, and only a heartbeat ends that. A window that was left on overnight stays quiet.
func isWorkingDay(w part.Env) bool {
	if w.Office.Day.Open {
		return true
	}

	d, _ := w.Office.Desk(w.Seat.Desk)
	cameToday := calendar.DateOf(d.Since.Time(), w.Zone) == calendar.DateOf(w.Now.Time(), w.Zone)
	_, isAhead := w.Office.ComingOpening(w.Now, w.Zone)
	return cameToday && isAhead
}
