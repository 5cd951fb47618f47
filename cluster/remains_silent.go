package cluster

import (
	"slices"

	"okienko/office/machines"
)

// Silent names the members in a register that were not found.
func (r Remains) Silent(s *machines.State) (names []string) {
	for _, one := range s.Present() {
		if one.Keeps && !slices.ContainsFunc(r, func(f Sighting) bool { return f.Machine == one.ID }) {
			names = append(names, one.Title())
		}
	}
	return names
}
