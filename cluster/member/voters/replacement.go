package voters

import "slices"

// withReplacements prepares for replaced machines to be unplugged, which people do as soon as the new one works.
// Once a successor is ready, the old machine loses StaysOn, and the successor may be promoted without the usual
// wait.
func (v View) withReplacements() View {
	v.Machines = slices.Clone(v.Machines)
	for i := range v.Machines {
		successor := &v.Machines[i]
		old := slices.IndexFunc(v.Machines, func(m Machine) bool { return m.ID == successor.Replaces })
		if old >= 0 && successor.Listed && successor.isReady() && (successor.StaysOn || !v.Machines[old].StaysOn) {
			v.Machines[old].StaysOn, v.Machines[old].isReplaced = false, true
			successor.Healthy, successor.Up = max(successor.Healthy, v.Times.Healthy), max(successor.Up, v.Times.Healthy)
		}
	}
	return v
}
