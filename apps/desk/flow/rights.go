package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// forbids returns the refusal that the office would give if the clerk lacks the right to a
// command, or nil.
func (m Model) forbids(c office.Command) *queue.Refusal {
	if c == nil || !m.signedIn() {
		return nil
	}
	return m.auth.Forbids(m.office, c)
}

// forbidden is like forbids for an action.
func (m Model) forbidden(a Action) *queue.Refusal {
	command := specs[a].command
	if command == nil || !m.signedIn() || !m.auth.Guarded() {
		return nil
	}
	return m.forbids(command(m))
}

// inBrief returns a refusal's reason, short enough for a button.
func inBrief(r *queue.Refusal) phrase.Text {
	switch r.Code {
	case office.NotSignedIn:
		return phrase.T("desk.reason_sign_in")
	case office.NotYourDesk:
		return phrase.T("desk.reason_other_desk")
	}
	return phrase.T("desk.reason_no_right")
}

// inFull expands a brief reason, of rights or of an alert, to a full sentence. Other reasons are unchanged.
func (m Model) inFull(a Action, why phrase.Text) phrase.Text {
	if why.Key == alertInBrief {
		return phrase.T(alertInFull)
	}
	if r := m.forbidden(a); r != nil && why.Key == inBrief(r).Key {
		return refusal.Text(r)
	}
	return why
}

// mayDo reports whether the person has a right in the department of the desk.
func (m Model) mayDo(r plan.Right) bool {
	return !m.auth.Guarded() || m.office.Plan.May(m.seat.person, r, m.place().Department)
}

// forbiddenInMenu returns why some of the menu's actions are forbidden.
func (m Model) forbiddenInMenu(actions []Action) []phrase.Text {
	var all []phrase.Text
	said := make(map[string]bool)
	for _, a := range actions {
		if r := m.forbidden(a); r != nil && !said[refusal.Text(r).Key] {
			said[refusal.Text(r).Key] = true
			all = append(all, refusal.Text(r))
		}
	}
	if len(all) > 1 {
		return []phrase.Text{phrase.T("desk.menu_forbidden")}
	}
	return all
}
