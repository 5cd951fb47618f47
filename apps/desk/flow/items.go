package flow

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

func decimal(n int) string { return strconv.Itoa(n) }

// item returns the button for an action, with the reason if it is disabled.
func (m Model) item(a Action) screen.Item {
	it := screen.Item{
		ID: string(a), Role: screen.Button, Glyph: specs[a].icon,
		Label: phrase.T("desk.do." + string(a)), Primary: a == m.usual(),
	}
	why, ok := m.allows(a)
	switch {
	case !m.pending.none() && !m.running():
		// Answers usually arrive at once, so leave the buttons unchanged until one is late.
		_, ok = m.atRest().allows(a)
	case !ok && !why.Empty():
		it.Detail = []phrase.Text{why}
	}
	it.Off = !ok
	if it.Off {
		it.Primary = false
	}
	switch {
	case a == Undo && ok:
		it.Detail = m.undoShown()
	case a == RowFavour && m.otherClass(m.ask.ticket) == queue.Ordinary:
		it.Label = phrase.T("desk.do.row_ordinary")
	}
	return it
}

// atRest returns the model without its pending command.
func (m Model) atRest() Model {
	m.pending = sent{}
	return m
}

// usual returns the action of the filled button.
func (m Model) usual() Action {
	switch {
	case !m.signedIn():
		return SignIn
	case m.ask.about != nothing || m.asksAlarmEnd():
		return "" // the question has its own
	}
	return m.nextStep()
}

// undoShown returns texts for the move to be undone and the time left to do so.
func (m Model) undoShown() []phrase.Text {
	if m.mayUndoIssue() {
		return []phrase.Text{phrase.T("desk.undo.issue", "Number", m.ask.gave.Number)}
	}
	last, _ := m.undoable()
	what := []phrase.Text{phrase.T("desk.undo."+last.What, "Number", last.Before.Number())}
	left := last.At.Add(m.office.Plan.Rules.UndoFor()).Add(-undoMargin).Since(m.now)
	if left < 0 { // the start of serving can be undone without a time limit
		return what
	}
	return append(what, phrase.Plural("desk.undo_left", int(left.Seconds())+1))
}

// lineShown returns the status line.
func (m Model) lineShown() Line {
	switch {
	case m.asksAlarmEnd():
		return m.alarmEndShown()
	case m.covered() || m.asksWho() && m.pending.none():
		return m.authLine()
	case m.running() || m.emergency.asked != "":
		return Line{Text: phrase.T("desk.line_running")}
	case m.ask.about != nothing:
		return m.askShown()
	case !m.line.text.Empty():
		return Line{Weight: m.line.weight, Text: m.line.text}
	}
	l := Line{Text: m.hint(), Quiet: !m.overstays()}
	if t, ok := m.focused(); ok && hasNeedsOrNotes(t) {
		l.Quiet, l.Also = false, append(m.needInstructions(t), m.noteLines(t)...)
	}
	return l
}

// hint returns a hint on the next step, for new clerks.
func (m Model) hint() phrase.Text {
	if !m.signedIn() {
		return phrase.Text{}
	}
	if t, ok := m.focused(); ok {
		return m.focusHint(t)
	}
	a := m.usual()
	if b, on := m.currentBreak(); on && a == Next {
		return m.restHint(b)
	}
	if _, ok := m.atRest().allows(a); !ok {
		if _, ok = m.allows(Keys); !ok {
			return phrase.Text{}
		}
		return phrase.T("desk.hint.keys", "Key", Shortcut(Keys))
	}
	switch t, busy := m.hand(); {
	case a == Came && m.goesToResident():
		return phrase.T("desk.hint.fetch", "Key", Shortcut(a))
	case a == Next && m.goesToResident() && m.office.Unanswered(t, m.now):
		return phrase.T("desk.hint.go_there")
	case a == Next && busy && !m.emergency.on:
		return phrase.T("desk.hint.finish", "Key", Shortcut(a))
	}
	return phrase.T("desk.hint."+string(a), "Key", Shortcut(a))
}

// goesToResident reports whether the hall has told the called person to stay where they are.
func (m Model) goesToResident() bool {
	t, called := m.hand()
	desk, _ := m.office.Plan.Desk(m.seat.desk)
	return called && t.AwaitsClerkOf(desk)
}

// askShown returns the open question with its answers.
func (m Model) askShown() Line {
	stay := m.item(Stay)
	if m.ask.page == needsPage {
		return m.needingShown()
	}
	if m.ask.aboutAppointments() {
		return m.appointmentLine()
	}
	switch m.ask.about {
	case searching:
		return Line{Field: m.field("desk.ask_search", ""), Items: []screen.Item{m.cancelItem()}}
	case noting:
		t, _ := m.office.Ticket(m.ask.ticket)
		yes := m.item(Accept)
		yes.Primary, yes.Label = true, phrase.T("desk.do.keep")
		return Line{Field: m.field("desk.ask_note", t.Number()), Items: []screen.Item{yes, m.cancelItem()}}
	case rowMenu:
		return m.menuShown()
	case transferring:
		return m.transferShown()
	case continuing:
		return m.typedShown("desk.ask_continue", Continue)
	case breaking:
		l := m.typedShown("desk.ask_break", Break)
		l.Items[0].Label = phrase.T("desk.do.break_begin")
		if _, busy := m.hand(); busy {
			l.Items[0].Label = phrase.T("desk.do.finish_and_break")
		}
		if m.offersLastings() {
			l.Items = slices.Insert(l.Items, 0, m.lastingItem())
		}
		return l
	case finishing, correcting:
		return m.endingShown()
	case issuing:
		return m.issuingShown()
	case issued:
		return m.issuedShown()
	case hallMessage:
		return m.messageShown()
	case keyList:
		return m.keyListShown()
	case whichJob, whichKey:
		return m.ownKeysShown()
	case moreMenu:
		return m.moreLine()
	case leaving:
		return m.leavingShown()
	case closing:
		return m.closingShown()
	case absence:
		return m.absenceShown()
	case parkUntil:
		return m.parkShown()
	case alertOver:
		return m.alertOverShown()
	case emergencyStart:
		yes := m.item(Start)
		yes.Primary, yes.Label = true, phrase.T("desk.do.start_yes")
		return Line{Weight: Warning, Text: phrase.T("desk.ask_emergency"), Items: []screen.Item{yes, m.cancelItem()}}
	case openingDay:
		yes := m.item(Open)
		yes.Primary = true
		return Line{Text: phrase.T("desk.ask_open", "Time", m.clock(m.opening().Closes)), Items: []screen.Item{yes, m.cancelItem()}}
	}
	return m.switchShown(stay)
}

// cancelItem returns a question's Cancel button.
func (m Model) cancelItem() screen.Item {
	stay := m.item(Stay)
	stay.Label = phrase.T("desk.do.cancel")
	if m.ask.writes() { // "No" would answer nothing
		stay.Label = phrase.T("agenda.close")
	}
	return stay
}

// typedShown returns a prompt whose field searches the choices.
func (m Model) typedShown(label string, a Action) Line {
	t, _ := m.hand()
	yes := m.item(Accept)
	yes.Primary, yes.Label = m.ready(), phrase.T("desk.do."+string(a))
	return Line{Field: m.field(label, t.Number()), Items: []screen.Item{yes, m.cancelItem()}}
}

// field returns the open question's input field.
func (m Model) field(label, number string) Field {
	f := Field{Label: phrase.T(label, "Number", number), Text: m.ask.typed}
	if !m.line.text.Empty() {
		f.Label = m.line.text // a validation error or refusal
	}
	return f
}

// focused returns the ticket of the focused row.
func (m Model) focused() (queue.Ticket, bool) {
	if !m.signedIn() || m.emergency.on {
		return queue.Ticket{}, false
	}
	return m.office.Ticket(m.focus)
}

// focusHint returns the keyboard hint for the focused ticket.
func (m Model) focusHint(t queue.Ticket) phrase.Text {
	if m.callable(t.ID) {
		return phrase.T("desk.hint.row", "Number", t.Number())
	}
	return phrase.T("desk.hint.row_more", "Number", t.Number())
}
