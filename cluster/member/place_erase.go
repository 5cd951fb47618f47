package member

import (
	"context"
	"errors"
	"slices"

	"okienko/cluster/joining"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// maxErasurePause is the longest pause between attempts of eraseInPublic, as a number of check intervals.
const maxErasurePause = 30

// eraseInPublic makes a member in a public place forget what it held while it was trusted. Its log and
// backups cannot forget, so it destroys the key that opens them.
//
// For example, a computer is moved from the back office to the waiting room. It first gives up the contacts that it
// holds. Then it waits until no secret is encrypted to it any more, so that the office loses none. Only then does it
// replace its key. A key that was made by hand cannot be replaced here, and is tried only once.
func (m *Member) eraseInPublic(ctx context.Context) {
	interval := m.cfg.Rehearsal.DutyEvery
	backoff := service.Backoff{First: interval, Longest: maxErasurePause * interval}
	backupsChecked, isManualKey := false, false
	for ; ctx.Err() == nil; sleep.For(ctx, interval) {
		mayErase := !m.isTrusted() && m.isCurrent() && m.level() >= queue.WayBackLevel
		if !mayErase || !backoff.IsDue() {
			continue
		}
		entry, _ := m.directory.Machine(m.cfg.ID)
		exposed := entry.Exposed != "" && entry.Exposed == joining.RecipientOf(m.sealingKey())
		done := m.contacts.GiveUp(ctx)
		if done && !isManualKey {
			opensOldData := exposed
			if !exposed && !backupsChecked {
				opensOldData = m.backups.OpensWith(m.sealingKey())
			}
			switch {
			case !opensOldData: // the key may stay
			case m.keyIsNeeded():
				done = false
			default:
				err := m.replaceSealingKey()
				done = err == nil
				isManualKey = errors.Is(err, joining.ErrKeyElsewhere)
			}
		}
		backupsChecked = backupsChecked || done
		backoff.Record(done)
	}
}

// keyIsNeeded reports whether a secret is still encrypted to this machine, so that no trusted member has
// shown yet that it can open it.
func (m *Member) keyIsNeeded() (needed bool) {
	own := joining.RecipientOf(m.sealingKey())
	m.fsm.withState(func(s *office.State) {
		keyHolders := slices.Concat(joining.SealedTo(s.Machines.SealedKey()), s.People.Pepper.To, s.People.DayKey.To)
		opensLink := func(source signage.Source) bool { return slices.Contains(source.Link.To, own) }
		needed = slices.Contains(keyHolders, own) || slices.ContainsFunc(s.Signage.Sources, opensLink)
	})
	return needed
}

// replaceSealingKey destroys this machine's sealing key, makes a new one and logs the result. reportDuty then
// tells the register.
func (m *Member) replaceSealingKey() error {
	var key string
	err := m.identityFolder().DestroyFormerSealingKey()
	if err == nil {
		m.keys.formerSealingKey.Store(nil)
		key, err = m.identityFolder().ReplaceSealingKey(m.sealingKey())
	}
	switch {
	case err == nil:
		m.place.newKey.Store(&key)
		m.cfg.Log.Info("this computer stands in a public place, and has destroyed the key to the office's secrets and to its backups")
	case errors.Is(err, joining.ErrKeyElsewhere):
		m.cfg.Log.Warn("the key of this public computer was made by hand, and still opens its old data; remove it from the office, erase its data and let it join with an invitation")
	default:
		m.cfg.Log.Error("the key of this public computer still opens its old data; check the folder's permissions", "error", err)
	}
	return err
}

// newRecipient returns the public half of a sealing key that has replaced the registered one, or "".
func (m *Member) newRecipient(entry machines.Machine, level int) string {
	if level < queue.WayBackLevel || entry.Recipient == "" {
		return ""
	}
	isExposed := entry.Exposed == entry.Recipient
	if entry.Trusted() && !isExposed { // it has no reason to change its key
		return ""
	}
	if own := joining.RecipientOf(m.sealingKey()); own != entry.Recipient {
		return own
	}
	return ""
}
