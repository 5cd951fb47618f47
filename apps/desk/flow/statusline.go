package flow

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/breaks"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/helpalarm"
	"okienko/apps/desk/flow/lists"
	"okienko/apps/desk/flow/pause"
	"okienko/apps/desk/flow/seating"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
)

// statusLine returns the first of these that applies: the dialog that ends a call for help, the
// prompt for a PIN, the progress of a command, a short dialog, the result of the last action, or a
// hint.
func (m *Model) statusLine() viewmodel.StatusLine {
	w := m.env()
	switch {
	case m.help.IsEndDialogOpen(w):
		return helpalarm.EndDialogLine(w)
	case w.IsLocked() || seating.ShowsStaffList(w) && !w.HasPending():
		return m.seating.AuthLine(w)
	case w.ShowsProgress() || m.emergency.AwaitsKiosk():
		return viewmodel.StatusLine{Text: phrase.T("desk.line_running")}
	case w.Dialog.IsOpen() && !m.hasForm():
		return m.currentPrompt().Line(w)
	case w.LacksPIN() && w.Status.AsksToSignIn() && !w.Dialog.IsOpen():
		return w.WithSignInOffer(viewmodel.StatusLine{Severity: w.Status.Severity, Text: w.Status.Text})
	case !w.Status.Text.Empty():
		buttons := append(m.attention.StatusButtons(w), pause.StatusButtons(w)...)
		return viewmodel.StatusLine{Severity: w.Status.Severity, Text: w.Status.Text, Items: buttons}
	case w.Dialog.IsOpen():
		return viewmodel.StatusLine{IsHint: true}
	}

	line := viewmodel.StatusLine{Text: m.hint(), IsHint: !breaks.IsOverdue(w)}
	if t, ok := w.FocusedTicket(); ok && describe.HasNeedsOrNotes(t) {
		line.IsHint = false
		line.Detail = append(describe.NeedInstructions(w, t), describe.Notes(w, t)...)
	}
	return line
}

// hint returns a hint on the next step, for new clerks.
func (m *Model) hint() phrase.Text {
	w := m.env()
	if m.seating.SuggestsNames(w) {
		return phrase.T("deskpin.any_name")
	}
	if !w.IsSignedIn() {
		return phrase.Text{}
	}
	if t, ok := w.FocusedTicket(); ok {
		return lists.FocusHint(w, t)
	}

	a := m.primaryAction()
	if b, on := w.CurrentBreak(); on && a == action.Next {
		return breaks.Hint(w, b)
	}

	if _, ok := w.AllowsWhenIdle(a); !ok {
		// The usual step is not possible, so the hint points to the list of keys, if that can be opened.
		_, ok = m.allows(action.KeyList)
		if !ok {
			return phrase.Text{}
		}
		return phrase.T("desk.hint.keys", "Key", action.Shortcut(action.KeyList))
	}

	switch _, busy := w.CurrentTicket(); {
	case a == action.Arrived && visit.GoesToResident(w):
		return phrase.T("desk.hint.fetch", "Key", action.Shortcut(a))
	case a == action.Next && visit.ResidentAwaitsClerk(w):
		return phrase.T("desk.hint.go_there")
	case a == action.Next && busy && !w.InEmergency():
		return phrase.T("desk.hint.finish", "Key", action.Shortcut(a))
	}
	return phrase.T("desk.hint."+string(a), "Key", action.Shortcut(a))
}
