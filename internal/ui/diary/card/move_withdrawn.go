package card

import (
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
)

// An appointment is called off when a closure or an absence has taken its time away. Its holder is
// usually at home or on the telephone, and needs another time. So the card's main action is Move,
// and the move counts as the office's wish unless the clerk says otherwise.

// isCalledOff reports whether the appointment can no longer take place as booked. That is so in two
// cases:
//   - The office has withdrawn it, because of a closure or an absence.
//   - It is displaced: not withdrawn, but the plan has no desk for it any more. This does not count
//     if the resident is due at the door now. She was never told of the missing desk, and so is
//     still expected.
func (e *editor) isCalledOff() bool {
	b := e.booking()
	if b.Phase != booking.Booked {
		return false
	}
	return b.Withdrawn || !finder.IsDue(e.s, &b) && e.s.IsDisplaced(e.s.WithPlannedDesk(b))
}

// MovesOnEnter reports whether Enter begins to move the appointment. The host must then pass Enter
// to the card, and offer no main action of its own.
func (m Model) MovesOnEnter(s session.Session) bool { return m.editor(s).movesOnEnter() }

func (e *editor) movesOnEnter() bool {
	_, mayMove := e.allows(Move)
	return e.IsUntouched() && mayMove && e.isCalledOff()
}

// presetRequester answers who wants a move, if the clerk has not. That is usually the resident. For a
// called-off appointment it is the office, which keeps the resident on the call list until she knows
// the new time.
func (e *editor) presetRequester() {
	if e.stage != editing || e.change.who != nobody || !e.asksWho() {
		return
	}

	e.change.who = resident
	if e.isCalledOff() {
		e.change.who = theOffice
	}
}
