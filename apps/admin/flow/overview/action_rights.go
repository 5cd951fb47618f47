package overview

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
)

// In an office with PINs, a manager may have the right to an action in only some departments or halls.
// This file finds that out by asking the office's rules about the commands that the action would
// send. An empty reason means that the action is allowed.

// whyForbidden returns why the user may not give d's commands, or empty text.
func (m Model) whyForbidden(d decision) phrase.Text {
	for _, c := range d.commands {
		if r := m.office.Forbids(m.cfg.Self, m.client, c, m.now); r != nil {
			return refusal.Text(r)
		}
	}
	return phrase.Text{}
}

// whyForbiddenEverywhere returns why an action is forbidden whatever the user would choose in its
// form, or empty text if some choice is allowed. The action's button is disabled for that reason.
func (m Model) whyForbiddenEverywhere(a actionKind) (why phrase.Text) {
	if !m.office.People.Protected(&m.office.Queue.Plan) { // an office without PINs forbids nothing
		return phrase.Text{}
	}

	trial := m.withAction(a)
	for _, filled := range m.sampleForms(a, trial.form) {
		trial.form = filled
		why = trial.whyForbidden(trial.decision())
		if why.Empty() {
			break
		}
	}
	return why
}

// sampleForms returns a copy of an action's blank form for each choice on which rights depend: each
// hall of a message, and each department that could help. Other actions have no such choice.
func (m Model) sampleForms(a actionKind, blank form) (forms []form) {
	switch a {
	case showMessage:
		for hall := range m.hallChoices() {
			filled := blank
			filled.hall = hall
			forms = append(forms, filled)
		}
	case startHelp:
		for _, other := range m.office.Queue.Plan.Departments {
			if other.ID != m.department {
				filled := blank
				filled.helper = other.ID
				forms = append(forms, filled)
			}
		}
	default:
		forms = []form{blank}
	}
	return forms
}
