package flow

import (
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/helpalarm"
	"okienko/apps/desk/flow/openrequest"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/signin"
)

// A key or a click on a button is an action. Before an action is performed, accidental repeats are
// dropped, and the states that take over the window (signing in, the lock, an alert, emergency
// calling) get their turn. Only then does the action's rule decide.

// doublePressPeriod is the interval within which a repeated key counts as accidental. It stops a
// double F2 from confirming the dialog that the first F2 opened.
const doublePressPeriod = 300 * time.Millisecond

// bouncePeriod replaces doublePressPeriod after an Enter that only ticked a row or moved to the
// next field. There a quick clerk presses again at once on purpose.
const bouncePeriod = 150 * time.Millisecond

// onActionPressed handles a key or a click on a button.
func (m *Model) onActionPressed(msg ActionPressed) []Intent {
	w := m.env()
	w.NewID, w.NewToken = msg.NewID, msg.NewToken

	if m.isDigitOnDropDown(msg) {
		m.refuseTyping()
		return nil
	}

	if msg.Clicked {
		if m.isDoubleClick(msg.Action) {
			return nil
		}
		w.LastClick = part.Press{Action: msg.Action, At: w.Now}
	}
	return m.press(msg.Action)
}

// press performs an action, or shows why it is not possible.
func (m *Model) press(a action.Action) []Intent {
	w := m.env()

	// A key that would call somebody ends a sign-in that the queue does not need. At a locked window
	// it is remembered, so that the call is made after the PIN.
	m.seating.YieldToCall(w, a)
	m.seating.DeferCall(w, a)
	if a == action.Step { // one key that stands for whatever comes next in the visit
		var ok bool
		a, ok = m.visit.TakeStep(w)
		if !ok {
			return nil
		}
	}

	if intents, done := m.performAnytime(a); done {
		return intents
	}

	if m.isDoublePress(a) {
		return nil
	}
	w.LastPress = part.Press{Action: a, At: w.Now}
	w.WasStep = false // whether bouncePeriod applies to the next press; decided below

	switch {
	case openrequest.IsAnswer(w, a):
		return openrequest.Answer(w, a == action.AcceptRequest)
	case a == action.SignIn && m.seating.IsAuthenticating(w):
		return m.seating.SubmitAuth(w)
	case w.IsLocked():
		return m.pressWhileLocked(a)
	case m.alerts.IsDismissal(w, a):
		m.alerts.Dismiss(w)
		return nil
	case m.emergency.IsOn():
		return m.emergency.Perform(w, a)
	}

	if a == action.SignIn {
		m.seating.AcceptName(w)
	}
	switch why, ok := m.allows(a); {
	case !ok && m.lacksOnlyPIN(why):
		return m.askForPIN(part.Request{Action: a})
	case !ok:
		m.explainKey(a, why)
		return nil
	}

	// If this Enter only ticks a row or moves to the next field, the clerk may press it again at
	// once. WasStep then makes isDoublePress use the shorter bouncePeriod. It has nothing to do
	// with action.Step.
	before := w.Dialog
	intents := m.perform(a)
	isEnterKey := a == action.Accept && w.LastClick != w.LastPress // a click would have set both alike
	w.WasStep = isEnterKey && w.Status.Text.Empty() && isStepInForm(before, w.Dialog)
	return intents
}

// isStepInForm reports whether a dialog has only had a row ticked or its focus moved.
func isStepInForm(from, to dialog.State) bool {
	hasTicked := from.IsSelected && !to.IsSelected // ticking a row ends its selection
	return from.Kind == to.Kind && (hasTicked || from.Focus != to.Focus)
}

// performAnytime handles the keys that work in every state and are not debounced. It reports
// whether a was one of them.
func (m *Model) performAnytime(a action.Action) (intents []Intent, done bool) {
	w := m.env()
	switch a {
	case action.Language:
		return m.chooseLanguage(m.nextLanguage()), true
	case action.Contrast:
		m.contrast.Toggle()
		return []Intent{SaveContrast(m.contrast.Choice)}, true
	case action.Speech, action.SayAgain, action.SpeechRate:
		return m.speech.OnKey(a), true
	case action.EraseDigit:
		return m.seating.UpdateAuth(w, signin.Erase{}), true
	case action.Cancel:
		if m.seating.IsAuthenticating(w) {
			return m.seating.StepBack(w), true
		}
		m.cancel()
		return nil, true
	case action.Bar:
		if !w.IsSignedIn() || w.IsLocked() {
			return nil, true
		}
		m.bar.Toggle(w)
		return m.savePreferences(), true
	}
	return nil, false
}

// pressWhileLocked lets a locked window call for help or leave a sign-in that the queue does not
// need, and ignores other actions.
func (m *Model) pressWhileLocked(a action.Action) []Intent {
	if a == action.Lock {
		m.seating.LeaveSignIn(m.env())
	}
	if a != action.CallForHelp {
		return nil
	}
	if why, ok := m.allows(a); !ok {
		m.env().ExplainDisabled(why)
		return nil
	}
	return m.perform(a)
}

// performDeferredCall makes the call that the clerk asked for at the locked window, once it is
// unlocked.
func (m *Model) performDeferredCall() []Intent {
	key, isDue := m.seating.TakeDeferredCall(m.env())
	if !isDue {
		return nil
	}
	return m.press(key)
}

// perform carries out an action that is allowed.
func (m *Model) perform(a action.Action) []Intent {
	w := m.env()
	rule := m.rule(a)
	if rule.Do != nil {
		return rule.Do(w)
	}
	return w.Send(rule.Command(w))
}

// onGlobalKey handles a system-wide key, which the clerk may have pressed in another program. If
// the key cannot do its job unseen, the full window comes forward. The bar is the thin strip that
// can replace the full window.
func (m *Model) onGlobalKey(job globalkeys.Job) []Intent {
	w := m.env()
	m.seating.OnInput(w.Now)
	m.bar.CloseTray()
	if job == globalkeys.StepJob {
		m.seating.YieldToCall(w, action.Step)
	}

	switch {
	case job == globalkeys.AlarmJob && w.HasSeat():
		return append(helpalarm.Raise(w), m.globalkeys.OnCommandUsed()...)
	case job == globalkeys.StepJob && w.IsAtWork():
		return m.press(action.Step)
	case job == globalkeys.StepJob: // the window is locked or signed out, so it comes forward below
		m.seating.DeferCall(w, action.Step)
	case w.IsAtWork() && m.bar.IsChosen(): // the key for the window: the clerk gives up the bar for good
		m.bar.Leave()
		return append(m.savePreferences(), ComeForward{})
	}

	// Show the full window until the clerk is done with it. Her choice of the bar is kept.
	m.bar.Suspend()
	return []Intent{ComeForward{}}
}

// isDoublePress reports whether the key was repeated too quickly to be deliberate.
func (m *Model) isDoublePress(a action.Action) bool {
	w := m.env()
	gap := w.Now.Since(w.LastPress.At)
	switch action.Shortcut(a) {
	case "Ctrl+K", "Ctrl+J", "Ctrl+D": // they only step through visible choices
		return false
	}

	period := doublePressPeriod
	if w.WasStep {
		period = bouncePeriod
	}
	return a == w.LastPress.Action && gap >= 0 && gap < period
}

// isDoubleClick reports whether a click is the second half of a double click that hit another
// button because the window changed in between. Key presses and calls for help are never filtered
// this way.
func (m *Model) isDoubleClick(a action.Action) bool {
	w := m.env()
	gap := w.Now.Since(w.LastClick.At)
	isQuick := gap >= 0 && gap < part.DoubleClick
	return isQuick && a != w.LastClick.Action && a != action.CallForHelp
}

// explainKey shows why a pressed key did nothing. Every key gives feedback, if only for a moment.
func (m *Model) explainKey(a action.Action, why phrase.Text) {
	w := m.env()
	switch {
	case w.HasPending(): // the status line belongs to the command on its way
	case !why.Empty():
		if w.Dialog.Kind == dialog.More { // the reason would read as the label of its field
			w.CloseDialog()
		}
		w.Status = part.Status{Severity: viewmodel.Info, Text: w.FullReason(a, why), Key: a}
	case w.IsSignedIn() && action.Shortcut(a) != "" && a != action.Accept:
		w.Status = w.BriefStatus(phrase.T("desk.reason_nothing", "Key", action.Shortcut(action.KeyList)))
		w.Status.Key = a
	}
}

// dropStaleReason clears an explanation that is no longer true, such as "nobody waits" once
// somebody does. It is called after every message.
func (m *Model) dropStaleReason() {
	w := m.env()
	stale := false
	if w.Status.Text.Key == part.AlertInFull {
		stale = !w.CallsStopped()
	} else if w.Status.Key != "" {
		// Status.Key is the action that was refused. The reason is stale once that action is allowed.
		_, stale = m.allows(w.Status.Key)
	}

	if stale {
		w.Status = part.Status{}
	}
}
