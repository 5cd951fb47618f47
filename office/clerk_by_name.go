package office

import "okienko/office/plan"

// clerkNamed returns the listed person who has a name, or "".
//
// While the queue needs no PIN, a desk belongs to the name under which it is taken, and not to
// whoever is signed in to its window. A listed clerk thus keeps her own services without a PIN, and
// a colleague who signs in to read the diary does not silence the desk's heartbeats.
func (s *State) clerkNamed(name string) plan.PersonID {
	for _, p := range s.Queue.Plan.People {
		if p.Name == name {
			return p.ID
		}
	}
	return ""
}
