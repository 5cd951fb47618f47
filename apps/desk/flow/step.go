package flow

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// Step stands for the action of Screen.Step, for a key or button outside the window. It has no row
// in the table of actions, and never reports anybody absent.
const Step Action = "step"

// shortestVisit is how long after a call Next and Step do nothing. A second press, by habit
// or by accident, would record as served somebody who is still walking.
const shortestVisit = 3 * time.Second

// assumed reports whether the office takes a called person to be at the desk.
func (m Model) assumed() bool { return m.office != nil && m.office.ArrivalAssumed() }

// visiting reports whether the holder of the ticket in hand counts as being at the desk.
func (m Model) visiting(t queue.Ticket) bool { return t.Phase == queue.Serving || m.assumed() }

// nextStep returns the action that carries a usual visit on.
func (m Model) nextStep() Action {
	t, busy := m.hand()
	switch {
	case m.emergency.hand.Ticket != "":
		return Came
	case m.emergency.on || !busy || m.assumed():
		return Next
	case t.Phase == queue.Called:
		return Came
	}
	return Finish
}

// stepped takes the next step. A double press would be two different actions, so it is caught here.
func (m Model) stepped() (Model, []Intent) {
	if gap := m.now.Since(m.lastStep); !m.hasSeat() || m.covered() || gap >= 0 && gap < doubleClick {
		return m, nil
	}
	if m.lastStep = m.now; m.ask.about == switchTo {
		m.ask = ask{} // whoever presses from elsewhere has not read it
	}
	step := m.nextStep()
	if _, ok := m.allows(step); ok && m.justBegun() {
		return m.tooSoon(), nil
	}
	if step == Came {
		m.stepCame = m.now
	}
	return m.acted(step)
}

// justBegun reports whether the ticket in hand was called, or taken to have come by Step, a moment ago.
func (m Model) justBegun() bool {
	t, busy := m.hand()
	return busy && !m.emergency.on && m.now.Since(max(t.CalledAt, m.stepCame)) < shortestVisit
}

// The texts of tooSoon.
const justCalled, justCame = "desk.line_just_called", "desk.line_just_came"

// tooSoon says why the visit goes on.
func (m Model) tooSoon() Model {
	t, _ := m.hand()
	key := justCalled
	if t.Phase == queue.Serving {
		key = justCame
	}
	return m.refuseFor(phrase.T(key, "Number", t.Number(), "Key", Shortcut(Finish)))
}

// refuseFor shows for a moment why a press came too soon, in place of a question that would hide it.
func (m Model) refuseFor(why phrase.Text) Model {
	if m.ask.about == switchTo || m.ask.about == moreMenu {
		m.ask = ask{}
	}
	m.line = status{weight: Info, until: m.now.Add(saidFor), text: why}
	return m
}

// stepsShown fills in the main button, and the other actions that apply.
func (m Model) stepsShown(s *Screen) {
	s.Step = m.item(m.nextStep())
	s.StepBrief = s.Step.Label
	if m.nextStep() == Next && !m.emergency.on {
		s.Step.Label, s.StepBrief = m.nextLabels()
	}
	for _, a := range m.otherSteps() {
		if _, ok := m.atRest().allows(a); ok {
			s.Actions = append(s.Actions, m.item(a))
		}
	}
}

// nextLabels says what Next does now, with the number and without.
func (m Model) nextLabels() (full, brief phrase.Text) {
	_, busy := m.hand()
	t, waits := m.nextTicket()
	calls := waits && !m.callsStopped()
	switch {
	case busy && calls:
		return phrase.T("desk.do.switch.serving_other", "Number", t.Number()), phrase.T("desk.do.finish_next")
	case busy:
		brief = phrase.T("desk.do.finish")
	case m.onBreak() && calls:
		return phrase.T("desk.do.break_end_call", "Number", t.Number()), phrase.T("desk.do.next")
	case m.onBreak():
		brief = phrase.T("desk.do.break_end")
	case calls:
		return phrase.T("desk.do.call", "Number", t.Number()), phrase.T("desk.do.next")
	default:
		brief = phrase.T("desk.do.next")
	}
	return brief, brief
}

// otherSteps returns the actions that may stand below the main button, the most used first.
func (m Model) otherSteps() []Action {
	steps := m.stepsBeside()
	if _, waits := m.nextTicket(); m.nextStep() == Next && !waits { // the main button says "Finish"
		return slices.DeleteFunc(steps, func(a Action) bool { return a == Finish })
	}
	return steps
}

func (m Model) stepsBeside() []Action {
	t, busy := m.hand()
	switch {
	case m.emergency.on:
		return []Action{Absent}
	case !busy:
		return []Action{WalkIn, Search}
	case m.callsStopped() && m.visiting(t): // the main button finishes
		return []Action{Transfer, Park}
	case m.callsStopped():
		return []Action{Finish, Transfer, Park}
	case t.Phase == queue.Called:
		return []Action{Again, Absent, Finish, Transfer, Park}
	case m.assumed():
		return []Action{Transfer, Park, Finish, Continue, Note}
	}
	return []Action{Transfer, Park, Continue, Note}
}

// finishAndCall ends the visit, and calls the next person if somebody may be called.
func (m Model) finishAndCall() (Model, []Intent) {
	if _, waits := m.nextTicket(); !waits || m.callsStopped() {
		return m.finishNow()
	}
	return m.finishThen(callNext(m))
}

// finishThen finishes the visit with all that was typed about it, and then sends a call.
func (m Model) finishThen(call office.Command) (Model, []Intent) {
	if m.callsStopped() {
		return m.explain(phrase.T(alertInFull)), nil
	}
	m, do := m.finishNow()
	if len(do) > 0 {
		m.pending.then = append(slices.Clone(m.pending.then), call)
	}
	return m, do
}

// withArrival records the arrival before a called ticket is finished, in an office whose rules do
// not yet imply it.
func (m Model) withArrival(commands []office.Command) []office.Command {
	_, finishes := commands[0].(queue.FinishServing)
	if t, busy := m.hand(); finishes && busy && t.Phase == queue.Called && m.level < queue.CrowdLevel {
		return append([]office.Command{startServing(m)}, commands...)
	}
	return commands
}

// askedCall returns the call that waits for the ticket in hand to be released.
func (m Model) askedCall() office.Command {
	if m.ask.ticket != "" {
		return queue.CallTicket{Desk: m.seat.desk, Ticket: m.ask.ticket}
	}
	return callNext(m)
}

// switchShown returns the question whether to release the ticket in hand and call another. The key
// that asked finishes; only the key for it reports an absence.
func (m Model) switchShown(stay screen.Item) Line {
	t, _ := m.office.Ticket(m.ask.hand)
	yes, no := m.item(Next), m.item(Absent)
	yes.Primary, yes.Detail = true, nil
	yes.Label, no.Label = phrase.T("desk.do.switch.serving_next"), phrase.T("desk.do.switch.called_next")
	if other, byHand := m.office.Ticket(m.ask.ticket); byHand {
		yes.Label = phrase.T("desk.do.switch.serving_other", "Number", other.Number())
		no.Label = phrase.T("desk.do.switch.called_other", "Number", other.Number())
	}
	l := Line{Text: phrase.T("desk.ask_switch.serving", "Number", t.Number()), Items: []screen.Item{yes}}
	if t.Phase == queue.Called {
		l.Text, l.Items = phrase.T("desk.ask_switch.called", "Number", t.Number()), append(l.Items, no)
	}
	l.Items = append(l.Items, stay)
	return l
}
