package now

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// toFront returns the decision to move a ticket to the front of its queue.
func (m Model) toFront() decision {
	t, _ := m.office.Queue.Ticket(m.ticket)
	return m.withUndo(t, decision{
		effects: []phrase.Text{
			phrase.T("now.effect.front", "Number", t.Number()),
			phrase.Plural("now.effect.front_others", m.office.Queue.Ahead(t.ID, m.now)),
		},
		commands: []office.Command{queue.TransferTicket{Ticket: t.ID, Service: t.Service, ToDesk: t.ForDesk, ToPerson: t.ForPerson, Where: queue.AtFront}},
		done:     phrase.T("now.done.front", "Number", t.Number()),
	})
}

// toCancel returns the decision to cancel a ticket.
func (m Model) toCancel() decision {
	t, _ := m.office.Queue.Ticket(m.ticket)
	return m.withUndo(t, decision{
		effects:  []phrase.Text{phrase.T("now.effect.cancel", "Number", t.Number()), phrase.T("now.effect.cancel_tell")},
		commands: []office.Command{queue.CancelTicket{Ticket: t.ID}},
		done:     phrase.T("now.done.cancel", "Number", t.Number()),
	})
}

// withUndo adds undo to a decision about a ticket, with the same time limit as at the desks.
func (m Model) withUndo(t queue.Ticket, d decision) decision {
	lasts := m.office.Queue.Plan.Rules.UndoFor()
	if lasts <= undoMargin {
		d.effects = append(d.effects, phrase.T("now.effect.for_good"))
		return d
	}
	d.effects = append(d.effects, phrase.Plural("now.effect.undo_for", int(lasts.Seconds())))
	d.back, d.backFor = []office.Command{queue.Undo{Ticket: t.ID}}, lasts-undoMargin
	d.undone = phrase.T("now.done.undone", "Number", t.Number())
	return d
}

// undoMargin is how long before its deadline undo is withdrawn, so that the command arrives in
// time.
const undoMargin = time.Second

// toFree returns the decision to sign out a clerk who has left, releasing their current ticket to
// the other desks.
func (m Model) toFree() decision {
	place, _ := m.office.Queue.Plan.Desk(m.desk)
	d, _ := m.office.Queue.Desk(m.desk)
	t, busy := m.office.Queue.InHand(m.desk)
	pairs := []string{"Clerk", d.Clerk, "Desk", itoa(place.Number)}
	v := decision{
		effects: []phrase.Text{phrase.T("now.effect.leave", pairs...), phrase.T("now.effect.leave_others")}, grave: true,
		commands: []office.Command{queue.LeaveDesk{Desk: m.desk, LetGo: busy}}, done: phrase.T("now.done.leave", pairs...),
	}
	if busy {
		v.effects = append(v.effects, phrase.T("now.effect.leave_in_hand", "Number", t.Number()))
	}
	return v
}

// waitsThere counts the tickets waiting for a service.
func (m Model) waitsThere(id plan.ServiceID) (n int) {
	m.office.Queue.Live(func(t queue.Ticket) {
		if t.Service == id && t.Phase == queue.Waiting {
			n++
		}
	})
	return n
}
