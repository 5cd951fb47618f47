package office

import "okienko/office/queue"

// HandoverLevel is the feature level at which a colleague may take over her own computer's desk while its window still runs.
const HandoverLevel = 16

// mayTakeOver reports whether a colleague at a machine may free a desk as if it were her own. After "Switch user" the
// first clerk's window runs on, where nobody else can close it.
func (s *State) mayTakeOver(d queue.Desk, machine string) bool {
	return d.On(machine) && (d.Silent != 0 || s.Queue.AtLevel(HandoverLevel))
}
