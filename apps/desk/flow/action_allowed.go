package flow

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/openrequest"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// allows reports whether an action is possible now and, if not, briefly why. It checks the
// condition of the action's rule and then the clerk's rights. The reason is empty for an action
// that does not belong on this screen.
func (m *Model) allows(a action.Action) (why phrase.Text, ok bool) {
	w := m.env()
	rule := m.rule(a)
	switch {
	// Dismissing an alert and answering a manager's request have no rule. These two functions check
	// by themselves that the action is possible.
	case m.alerts.IsDismissal(w, a) || openrequest.IsAnswer(w, a):
		return phrase.Text{}, true
	case m.emergency.IsOn() && !slices.Contains(unaffectedByEmergency, a):
		return m.emergency.Allows(w, a)
	case rule.When == nil: // no part of the desk owns the action
		return phrase.Text{}, false
	}

	why, ok = rule.When(w)
	if !ok {
		return why, false
	}
	if r := checkRuleRight(w, rule); r != nil {
		return part.BriefRefusal(r), false
	}
	return why, true
}

// unaffectedByEmergency lists the actions that concern only the window, so that their rules also
// apply during emergency calling.
var unaffectedByEmergency = []action.Action{
	action.Accept, action.Cancel,
	action.Language, action.Contrast, action.Bar,
	action.Speech, action.SayAgain, action.SpeechRate,
}

// allowsWhenIdle is like allows, as if no command were in flight.
func (m *Model) allowsWhenIdle(a action.Action) (why phrase.Text, ok bool) {
	if !m.outbox.HasPending() {
		return m.allows(a)
	}
	idle := *m
	idle.outbox.Pending = part.SentCommand{}
	return idle.allows(a)
}

// checkRight returns the refusal that the office would give if the clerk lacks the right to an action, or nil.
func (m *Model) checkRight(a action.Action) *queue.Refusal { return checkRuleRight(m.env(), m.rule(a)) }

// checkRuleRight returns the refusal for a clerk who lacks the right to a rule's command, or nil.
func checkRuleRight(w part.Env, rule part.Rule) *queue.Refusal {
	if rule.Command == nil || !w.IsSignedIn() || !w.Auth.NeedsPIN() {
		return nil
	}
	return w.CheckRight(rule.Command(w))
}

// button returns the button for an action, with the reason if it is disabled.
func (m *Model) button(a action.Action) screen.Item {
	w := m.env()
	item := screen.Item{
		ID:    string(a),
		Role:  screen.Button,
		Glyph: action.Icon(a),
		Label: phrase.T("desk.do." + string(a)),
	}

	why, ok := m.allows(a)
	switch {
	case w.HasPending() && !w.ShowsProgress():
		// Answers usually arrive at once, so leave the buttons unchanged until one is late.
		why, ok = m.allowsWhenIdle(a)
		ok = ok || m.lacksOnlyPIN(why)
	case m.lacksOnlyPIN(why): // pressing the button asks for the PIN
		ok = true
	case !ok && !why.Empty():
		item.Detail = []phrase.Text{why}
	}

	item.Off = !ok
	item.Primary = ok && a == m.primaryAction()
	if adjust := m.rule(a).Adjust; adjust != nil {
		adjust(w, &item)
	}
	return item
}

// primaryAction returns the action of the filled button, or "" if a dialog is open.
func (m *Model) primaryAction() action.Action {
	w := m.env()
	switch {
	case !w.IsSignedIn():
		return action.SignIn
	case w.Dialog.IsOpen() || m.help.IsEndDialogOpen(w):
		return "" // the dialog has its own filled button
	}
	return visit.NextStep(w)
}
