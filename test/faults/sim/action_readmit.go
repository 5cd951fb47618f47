package sim

import (
	"slices"
	"time"

	"okienko/cluster"
	"okienko/office/machines"
	"okienko/office/wire"
)

// A member finds the office through the machines that it remembers. If all of them were replaced
// while it was off, it is isolated: it can never catch up by itself, and people must let it join
// again.

// readmitIsolated finds the members that were off while every member they knew was replaced. As
// Management advises, each joins again, and its old entry is removed. It reports whether there was
// such a member.
func (site *Site) readmitIsolated() bool {
	isolated := slices.DeleteFunc(slices.Clone(site.machines), func(m *machine) bool { return !site.knowsNobody(m) || !site.isShownIsolated(m) })
	for _, m := range isolated {
		site.logf("%s has lost the office", m.name)
		site.discard(m)
	}
	for _, m := range isolated {
		// Joining gives the computer a new ID, so the old ID is saved first for its removal.
		oldID := machines.ID(m.id)
		if site.mustAdmit(m.computer, true) {
			site.install(m.computer)
			_ = site.revoke(oldID) // a refusal does no harm: the old ID holds no vote that matters
		}
	}
	return len(isolated) > 0
}

// knowsNobody reports whether a member is behind the log, and knows none of the machines that are
// up to date. It returns false if the member has no watcher or its state cannot be read, since
// nothing is known about it then.
func (site *Site) knowsNobody(m *machine) bool {
	if m.memberView().isCurrent(site.currentLedger()) || m.watcher.Load() == nil {
		return false
	}
	known, err := m.knownMachines()
	return err == nil && !slices.ContainsFunc(site.machines, func(other *machine) bool {
		return slices.Contains(known, other.id) && other.memberView().isCurrent(site.currentLedger())
	})
}

// knownMachines returns the IDs of the machines in a member's own state. While the member's store
// is empty, it returns the members listed in the credentials that the computer got when it joined.
func (m *machine) knownMachines() (ids []string, err error) {
	if m.memberView().beat.Index == 0 {
		_, creds, err := m.loadIdentity()
		for _, one := range cluster.MembersOf(creds) {
			ids = append(ids, one.ID)
		}
		return ids, err
	}

	frame, err := m.watcher.Load().fetch()
	if err != nil {
		return nil, err
	}
	state, err := wire.ReadState(cluster.UnpackState(frame.Body))
	if err != nil {
		return nil, err
	}
	for _, one := range state.Machines.Machines {
		ids = append(ids, string(one.ID))
	}
	return ids, nil
}

// isShownIsolated reports whether any window's health report says that a member has followed no
// leader for a minute. Every window is asked, because a window that was cut off together with the
// member has lost the office too.
func (site *Site) isShownIsolated(m *machine) bool {
	isShownBy := func(w *window) bool {
		return slices.ContainsFunc(w.health().Machines, func(one cluster.MachineHealth) bool {
			return string(one.Machine) == m.id && one.Adrift >= time.Minute
		})
	}
	return slices.ContainsFunc(site.standaloneWindows(), isShownBy) || slices.ContainsFunc(site.managers(), func(at *machine) bool {
		at.manager.open()
		defer at.manager.close()
		return isShownBy(at.manager)
	})
}
