package member

import (
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/machines"
)

// A restored office has forgotten the machines that joined after the backup, and also the removals.
// A manager's computer that the backup does not list may have been removed while it was off, so it
// has to join again. Other machines return, unless an old member knows of their removal.

// unlistedTimeout is how long an unlisted manager's computer may retry before it is rejected. It
// may have only just joined, while this member's register lags.
const unlistedTimeout = 4 * time.Second

// isUnlistedManager reports whether a manager's computer is unknown to a restored office. It has no rights, but
// may be about to show the recovery key.
func (m *Member) isUnlistedManager(p cluster.Peer) bool {
	if p.Role != machines.Admin || p.Office == "" { // keys from files need no invitation
		return false
	}

	incarnation := m.cfg.Identity.Incarnation()
	id := string(p.Machine)
	_, known := m.directory.Machine(id)
	return !known && !incarnation.Backup.IsZero() && id != incarnation.Machine && id != m.cfg.ID
}

// isForgottenManager reports whether this machine is a manager's computer that joined after the backup
// from which its office was restored. It is turned away like a removed machine, although nobody has
// removed it. It keeps its keys to contacts until it joins again, since they may be the last copy.
func (m *Member) isForgottenManager() bool {
	self := m.cfg.Identity.Self()
	backup := m.cfg.Identity.Incarnation().Backup
	certified := self.Expires.Add(-joining.MachineFor)
	isNewer := !backup.IsZero() && !certified.Before(backup.Truncate(time.Second)) // a certificate has whole seconds

	_, known := m.directory.Machine(m.cfg.ID)
	return self.Role == machines.Admin && isNewer && !known
}

// withholdsCommand reports whether a command has to wait until its sender is in the register. That
// applies to every command of an unlisted manager's computer, except the command that registers it
// with the recovery key.
func (m *Member) withholdsCommand(from cluster.Peer, c office.Command) bool {
	_, byKey := c.(machines.AdmitWithKey)
	return !byKey && m.isUnlistedManager(from)
}

// withholdsAnswer reports whether a question has to wait until its sender is in the register. Questions that even
// a kiosk may ask need not wait, and neither does a rescue, which is signed with the recovery key.
func (m *Member) withholdsAnswer(from cluster.Peer, topic string, q service.Question) bool {
	return topic != cluster.AboutRecover && !slices.Contains(q.Roles, machines.Kiosk) && m.isUnlistedManager(from)
}

// removalDuties repeats the removals that this member's data had before the restore.
func (m *Member) removalDuties(s *machines.State) (due []office.Command) {
	for _, id := range m.replaced.Load().Removed {
		if entry, known := s.Machine(id); known && entry.Belongs() && m.isTrusted() {
			due = append(due, machines.RevokeMachine{Machine: id})
		}
	}
	return due
}
