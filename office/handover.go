package office

import (
	"okienko/office/people"
	"okienko/office/queue"
)

// HandoverLevel is the feature level at which a colleague may take over her own computer's desk while its window still
// runs, and at which a person who is removed loses her desk.
const HandoverLevel = 16

// mayTakeOver reports whether a colleague at a machine may free a desk as if it were her own. After "Switch user" the
// first clerk's window runs on, where nobody else can close it.
func (s *State) mayTakeOver(d queue.Desk, machine string) bool {
	return d.On(machine) && (d.Silent != 0 || s.Queue.AtLevel(HandoverLevel))
}

// vacateUnlisted frees the desks of people whom a new plan has removed, since they could never unlock their windows.
func (s *State) vacateUnlisted(oldRevision int, step *Step) {
	p := &s.Queue.Plan
	if p.Revision == oldRevision || !s.Queue.AtLevel(HandoverLevel) || !s.People.Guarded(p) {
		return
	}
	for _, d := range s.Queue.Desks {
		if _, listed := people.PersonAt(p, d); d.Taken() && !listed && !s.People.Finishes(d) {
			s.vacate(d.ID, step)
		}
	}
}
