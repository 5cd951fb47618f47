package cluster

import "slices"

// BackupsLocal reports whether the members make backups, and all onto their own disks.
func (h Health) BackupsLocal() bool {
	backups := func(local bool) bool {
		return slices.ContainsFunc(h.Machines, func(m MachineHealth) bool { return m.BackupAt > 0 && m.BackupLocal == local })
	}
	return backups(true) && !backups(false)
}
