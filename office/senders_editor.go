package office

import (
	"slices"

	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// A computer with the Editor role only edits the content of screens, for example in a library. It
// is trusted less than the office's own computers, so some commands are forbidden there whatever
// the rights of its user.

// ForbidsEditor returns why a computer with the Editor role may not send c, or nil if it may. This
// applies whoever is signed in, and even without PINs. In addition to what [May] refuses, such a
// computer may not:
//   - set another person's PIN,
//   - change a source that raises alerts, or
//   - change a calendar entry that names anything but units.
func (s *State) ForbidsEditor(machine machines.ID, by plan.PersonID, c Command) *queue.Refusal {
	allowed := May(machine, machines.Editor, c)
	var source signage.Source // stays zero, and so raises no alerts, unless c changes a stored source
	switch c := c.(type) {
	case people.SetPIN:
		// Only one's own PIN, and only once signing in requires a PIN.
		allowed = c.Person == by && s.People.Protected(&s.Queue.Plan)
	case queue.SaveEntry, queue.RemoveEntry:
		allowed = allowed && !slices.ContainsFunc(touchedEntries(&s.Queue.Plan, c), namesMoreThanUnits)
	case signage.SetSource:
		source, _ = s.Signage.Source(c.Origin.ID)
	case signage.RemoveSource:
		source, _ = s.Signage.Source(c.Source)
	}

	if allowed && source.AlertFrom == signage.Advice {
		return nil
	}
	return &queue.Refusal{Code: NotAllowed, Facts: map[string]string{"role": string(machines.Editor)}}
}

// checkEditor applies ForbidsEditor to the commands that May cannot judge without the state.
func (s *State) checkEditor(e Envelope) *queue.Refusal {
	switch e.Command.(type) {
	case people.SetPIN, signage.SetSource, signage.RemoveSource, queue.SaveEntry, queue.RemoveEntry:
		if m, _ := s.Machines.Machine(machines.ID(e.Origin)); m.Role == machines.Editor {
			return s.ForbidsEditor(m.ID, plan.PersonID(s.Queue.By.Person), e.Command)
		}
	}
	return nil
}
