package overview

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/queue"
)

// frontDecision returns the decision to move a ticket to the front of its queue.
func (m Model) frontDecision() decision {
	t, _ := m.office.Queue.Ticket(m.ticket)
	effects := []phrase.Text{phrase.T("now.effect.front", "Number", t.Number())}
	if ahead := m.office.Queue.Ahead(t.ID, m.now); ahead > 0 {
		effects = append(effects, phrase.Plural("now.effect.front_others", ahead))
	}

	toFront := queue.TransferTicket{
		Ticket:   t.ID,
		Service:  t.Service,
		ToDesk:   t.ForDesk,
		ToPerson: t.ForPerson,
		Where:    queue.AtFront,
	}
	return m.withUndo(t, decision{
		effects:  effects,
		commands: []office.Command{toFront},
		done:     phrase.T("now.done.front", "Number", t.Number()),
	})
}

// cancelDecision returns the decision to cancel a ticket.
func (m Model) cancelDecision() decision {
	t, _ := m.office.Queue.Ticket(m.ticket)
	return m.withUndo(t, decision{
		effects:  []phrase.Text{phrase.T("now.effect.cancel", "Number", t.Number()), phrase.T("now.effect.cancel_tell")},
		commands: []office.Command{queue.CancelTicket{Ticket: t.ID}},
		done:     phrase.T("now.done.cancel", "Number", t.Number()),
	})
}

// withUndo adds undo to a decision about a ticket, with the same time limit as at the desks.
func (m Model) withUndo(t queue.Ticket, d decision) decision {
	period := m.office.Queue.Plan.Rules.UndoFor()
	if period <= undoMargin {
		d.effects = append(d.effects, phrase.T("now.effect.for_good"))
		return d
	}

	d.effects = append(d.effects, phrase.Plural("now.effect.undo_for", int(period.Seconds())))
	d.undo = []office.Command{queue.Undo{Ticket: t.ID}}
	d.undoPeriod = period - undoMargin
	d.undone = phrase.T("now.done.undone", "Number", t.Number())
	return d
}

// undoMargin is how long before its deadline undo is withdrawn, so that the command arrives in
// time.
const undoMargin = time.Second

// freeDeskDecision returns the decision to sign out a clerk who has left, releasing their current ticket to
// the other desks.
func (m Model) freeDeskDecision() decision {
	config, _ := m.office.Queue.Plan.Desk(m.desk)
	desk, _ := m.office.Queue.Desk(m.desk)
	t, hasTicket := m.office.Queue.InHand(m.desk)
	args := []string{"Clerk", desk.Clerk, "Desk", itoa(config.Number)}

	d := decision{
		effects:       []phrase.Text{phrase.T("now.effect.leave", args...), phrase.T("now.effect.leave_others")},
		isDestructive: true,
		commands:      []office.Command{queue.LeaveDesk{Desk: m.desk, LetGo: hasTicket}},
		done:          phrase.T("now.done.leave", args...),
	}
	if hasTicket {
		d.effects = append(d.effects, phrase.T("now.effect.leave_in_hand", "Number", t.Number()))
	}
	return d
}
