package flow

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// ChoseTaken reports a click on a desk that the clerk cannot take.
type ChoseTaken struct{ Desk plan.DeskID }

// sit takes the chosen desk. Taking over another clerk's desk requires mayFree and a confirmation.
func (m Model) sit() (Model, []Intent) {
	d, ok := m.office.Desk(m.wanted())
	m.line = status{}
	switch {
	case !ok:
		m.line = status{weight: Info, text: phrase.T("desk.reason_no_desk")}
		return m, nil
	case m.barred(d):
		m.line = status{weight: Warning, text: m.whyBarred(d)}
		return m, nil
	case m.takenByOther(d) && !m.form.frees:
		m.form.frees = true
		m.line = status{weight: Warning, text: phrase.T("desk.ask_free", "Clerk", d.Clerk)}
		if t, busy := m.office.InHand(d.ID); busy {
			m.line.text = phrase.T("desk.ask_free_in_hand", "Clerk", d.Clerk, "Number", t.Number())
		}
		return m, nil
	}
	take := queue.TakeDesk{Desk: d.ID, Clerk: m.name()}
	if m.takenByOther(d) {
		return m.send(queue.LeaveDesk{Desk: d.ID, LetGo: d.Ticket != ""}, take)
	}
	return m.send(take)
}

// mayFree reports whether another clerk's desk may be freed from here. Anybody may free one that was
// taken on this computer, though with PINs only once its window has timed out.
func (m Model) mayFree(d queue.Desk) bool {
	if d.On(m.cfg.Machine) && (!m.auth.Guarded() || !d.There()) {
		return true
	}
	place, _ := m.office.Plan.Desk(d.ID)
	return m.auth.Guarded() && m.office.Plan.May(m.form.inside, plan.StopIssuing, place.Department)
}

// barred reports whether a desk is another clerk's, and cannot be freed from here.
func (m Model) barred(d queue.Desk) bool { return m.takenByOther(d) && !m.mayFree(d) }

// whyBarred says who has a desk, and who can free it.
func (m Model) whyBarred(d queue.Desk) phrase.Text {
	if d.On(m.cfg.Machine) && d.Heard != 0 {
		return phrase.T("takendesk.times_out", "Clerk", d.Clerk)
	}
	return phrase.T("desk.reason_taken", "Clerk", d.Clerk)
}

// choseTaken explains a click on a barred desk.
func (m Model) choseTaken(id plan.DeskID) Model {
	if m.office == nil {
		return m
	}
	if d, ok := m.office.Desk(id); ok && m.barred(d) {
		m.form.frees, m.form.moves, m.form.soon = false, false, false // their question is no longer shown
		m.line = status{weight: Warning, text: m.whyBarred(d)}
	}
	return m
}
