package appointments

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/queue"
)

// OpenVisit opens the card of an appointment that the clerk has reached from the queue. It bypasses
// [Model.open], which would mark a late booking as seen.
func (m *Model) OpenVisit(w part.Env, id booking.ID, focus part.CardFocus) []part.Intent {
	w.OpenDialog(dialog.Diary, "")
	m.isShown = true
	m.isOnlyCard = true
	intents := intentsOf(w, m.diary.Open(m.session(w), id))
	m.publish(w)

	_, busy := w.CurrentTicket() // one Enter too many must not end a visit
	if focus == part.FocusServeButton && !busy && w.DiaryCard().Booking == id && m.mainAction(w) == action.Serve {
		m.focus = string(action.Serve)
	}
	return intents
}

// canServe reports whether the open appointment could be checked in and served at this desk now.
func (m *Model) canServe(w part.Env) bool {
	b, isOpen := m.openBooking(w)
	if !isOpen || !w.Serves(b.Service) {
		return false
	}
	_, canCheckIn := m.mayCheckIn(w)
	return canCheckIn && visit.CheckServeNow(w, queue.ServeNow{Desk: w.Seat.Desk, Service: b.Service}) == nil
}

// isDueHere reports whether the open appointment's holder is expected at this desk now. Somebody whose visit is not due
// may only be on the telephone.
func (m *Model) isDueHere(w part.Env) bool {
	b, _ := m.openBooking(w)
	return finder.IsDue(m.session(w), &b) && m.canServe(w)
}

// mainAction returns the action of the card's filled button.
func (m *Model) mainAction(w part.Env) action.Action {
	if m.diary.Card.MovesOnEnter(m.session(w)) {
		return action.Rebook
	}
	if w.DiaryCard().IsDueHere && !w.Button(action.Serve).Off {
		return action.Serve
	}
	return m.defaultAction(w)
}

// serveOutOfTimeID is the button that serves somebody who is early or late. It has no key, so that the key of
// "Serve now" stays free for whoever walks up while a caller's card is open.
const serveOutOfTimeID = "serve_out_of_time"

// serveButton returns the card's button that serves the holder now. If that would end a visit, the
// label names the visit.
func (m *Model) serveButton(w part.Env) screen.Item {
	it := w.Button(action.Serve)
	it.Glyph = ""
	if !w.DiaryCard().IsDueHere {
		it.ID = serveOutOfTimeID
		it.Off = it.Off || !m.canServe(w)
	}
	if t, busy := w.CurrentTicket(); busy {
		it.Label = phrase.T("desk.serve.finish_first", "Number", t.Number())
	}
	return it
}

// serveOutOfTime handles a click on the button serveOutOfTimeID.
func (m *Model) serveOutOfTime(w part.Env) []part.Intent {
	isDoubleClick := w.Now.Since(w.LastClick.At).Abs() < part.DoubleClick // its first half has opened the card
	if isDoubleClick || !m.diary.Card.IsUntouched() {
		return nil
	}

	intents := m.leaveField(w)
	if why, ok := w.Allows(action.Serve); !ok || !m.canServe(w) {
		w.ExplainDisabled(why)
		return intents
	}
	b, _ := m.openBooking(w)
	return append(intents, visit.ServeBooking(w, b)...)
}
