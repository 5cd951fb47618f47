package member

import (
	"context"
	"errors"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/fault"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
)

// removalCheckInterval is how often a member that is out of contact asks the others whether it has been
// removed.
const removalCheckInterval = 3 * time.Second

// watchRemoval stops this member once the office has removed its machine. The local log may end
// just before the removal, so the others are asked too. The member keeps running as long as none
// of them answers.
func (m *Member) watchRemoval(ctx context.Context) {
	for {
		changed := m.directory.Changed()

		// The manager may discard this office and make a new one. The flag is in the log, so a
		// crash in between does no harm.
		var startsOver bool
		m.fsm.withState(func(s *office.State) { startsOver = string(s.Machines.StartsOver) == m.cfg.ID })
		if startsOver {
			m.contacts.Erase() // nothing else would erase residents' contact data on time
			m.saveRemoval(joining.ReasonStartsOver)
			m.fail(fault.New(feed.Removed, m.cfg.ID, errors.New("the manager starts over"),
				"Open Management to make a new office. The old data is then set aside."))
			return
		}

		if why := m.findRemoval(ctx); why != nil {
			m.saveRemoval(string(why.Trouble))
			if why.Trouble == feed.Removed {
				m.media.Erase()
			}
			if why.Trouble == feed.Removed && !m.isForgottenManager() {
				m.contacts.Erase()
			}
			m.fail(why)
			return
		}

		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-time.After(removalCheckInterval):
		}
	}
}

// findRemoval returns why the office no longer accepts this machine, or nil.
func (m *Member) findRemoval(ctx context.Context) *Fault {
	if why := m.removalReason(m.cfg.ID); why != feed.NoTrouble {
		return removalFault(why, m.cfg.ID, errors.New("the register says so"))
	}
	if m.isCurrent() {
		return nil
	}

	var others []cluster.Member
	for _, a := range m.memberAddresses() {
		if a.Machine != m.cfg.ID {
			others = append(others, cluster.Member{ID: a.Machine, Address: a.Address})
		}
	}

	var register []machines.Machine
	m.fsm.withState(func(s *office.State) { register = s.Machines.Present() })
	incarnation := m.cfg.Identity.Incarnation()
	hasJustFollowedRestore := len(register) == 0 && !incarnation.Backup.IsZero()
	if hasJustFollowedRestore {
		for _, address := range m.directory.Addresses(incarnation.Machine) {
			others = append(others, cluster.Member{ID: incarnation.Machine, Address: address})
		}
	}

	if removed := cluster.CheckRemovedBy(ctx, m.cfg.Identity, others, register); removed != nil {
		return removalFault(removed.Trouble, m.cfg.ID, removed)
	}
	return nil
}

// removalReason returns why the register excludes a machine, or feed.NoTrouble.
func (m *Member) removalReason(id string) feed.Trouble {
	entry, known := m.directory.Machine(id)
	switch {
	case known && !entry.Belongs(), !known && m.directory.IsRejected(id):
		return feed.Removed
	case known && entry.Copied > 0: // its key was found in use on two machines
		return feed.Copied
	}
	return feed.NoTrouble
}

// saveRemoval records the removal, so that the next start knows of it even if no member answers.
func (m *Member) saveRemoval(why string) {
	if m.cfg.Farewell == nil {
		return
	}
	if err := m.cfg.Farewell(why); err != nil {
		m.cfg.Log.Error("the next start has to ask again", "error", err)
	}
}

// removalRemedies tell the reader of the log what to do about a removal.
var removalRemedies = map[feed.Trouble]string{
	feed.Removed: "It was put out of the office for good. To come back, set its data aside and join with a new invitation: \"okienko-member join -set-aside\".",
	feed.Copied:  "Two machines live with this one's key, as when a disk was copied. Remove it from the office, and join both with new invitations: \"okienko-member join -set-aside\".",
}

// removalFault returns the Fault, with its remedy, of a machine that the office no longer accepts.
func removalFault(why feed.Trouble, id string, err error) *Fault {
	return fault.New(why, id, err, removalRemedies[why])
}
