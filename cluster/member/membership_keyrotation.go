package member

import (
	"context"
	"sync/atomic"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/fault"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
)

// On an installed computer the member has a folder of its own, and its windows have other keys. The member's keys
// are "open" if ordinary user accounts could read them. It reports that to the register, and replaces the keys
// once it runs in its own folder.
//
// A member has two private keys. The machine's key belongs to its certificate. The sealing key
// decrypts the secrets that are sent to the machine, and its public half is called the recipient.
// In this file, "windows" are the programs with a user interface, not the operating system.

// ownKeys is what a member knows of who holds its keys.
type ownKeys struct {
	windowsRecipient string                 // the windows' public sealing key; empty if they share the member's folder
	isOpen           atomic.Bool            // the identity folder marks the present keys as open
	formerSealingKey atomic.Pointer[string] // the sealing key before the present one
}

// identityFolder returns the folder with this member's keys and certificate.
func (m *Member) identityFolder() joining.Folder { return joining.FolderIn(m.cfg.Dir) }

// loadOwnKeys reads m.keys from the identity folder.
func (m *Member) loadOwnKeys() {
	folder := m.identityFolder()
	former := folder.FormerSealingKey()
	_, open := folder.OpenKeys()

	m.keys.windowsRecipient = folder.WindowsRecipient()
	m.keys.isOpen.Store(open)
	m.keys.formerSealingKey.Store(&former)
}

// maintainKeys marks the keys as open, or replaces them, when that is due.
func (m *Member) maintainKeys(ctx context.Context) {
	entry, known := m.directory.Machine(m.cfg.ID)
	if !known || !m.isCurrent() {
		return
	}

	// The windows have a key of their own only if the member has a folder that they cannot read.
	hasOwnFolder := m.keys.windowsRecipient != ""
	isOldLevel := m.level() < feature.SeparateMemberKeys

	var err error
	switch {
	case m.keys.isOpen.Load():
		// Replace the open keys once the new ones can be kept secret, and the office supports the change.
		// The register must first know that the old keys were open. A member that has lost its trust
		// first destroys its sealing key (MustErase). The new key needs a certificate, so the office's
		// key must be in the log.
		if hasOwnFolder && !isOldLevel && entry.Keys.Open && !entry.MustErase() && m.fsm.officeCanSign() {
			err = m.changeKeys(ctx)
		}
	// Mark the keys as open in two cases. In the first, older members do not accept the windows' own
	// keys, so the windows need the member's. In the second, user accounts can read the data folder, and
	// the member may now move to a folder of its own.
	case hasOwnFolder && isOldLevel,
		m.cfg.AccountsRead && !isOldLevel && m.identityFolder().Joined():
		err = m.identityFolder().MarkOpen()
		m.keys.isOpen.Store(err == nil)
	}

	if err != nil && ctx.Err() == nil {
		m.cfg.Log.Warn("this member still has keys that accounts of its computer may know, and tries again", "error", err)
	}
}

// changeKeys replaces the machine's key and its sealing key. Until keysDuty has updated the
// register, others accept the new key by its succession, which is a proof signed with the old key.
// The old sealing key is kept for the secrets that are still encrypted to it.
func (m *Member) changeKeys(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, renewTimeout)
	defer cancel()

	folder := m.identityFolder()
	next, succession, err := folder.NextKeys()
	if err != nil {
		return err
	}
	creds, err := m.askRenewalAs(ctx, joining.Newcomer{Key: next.Machine, Succession: succession})
	if err != nil {
		return err
	}

	// A member in a public place may open no secrets, so it does not keep the old sealing key.
	former := ""
	if m.isTrusted() {
		former = m.sealingKey()
	}
	if err := folder.ChangeKeys(creds, former); err != nil {
		return err
	}

	identity, _, err := cluster.LoadJoined(folder)
	if err == nil {
		m.keys.formerSealingKey.Store(&former)
		m.trust.newSealingKey.Store(&next.Sealing)
		err = m.cfg.Identity.Replace(identity.Proof())
	}
	if err != nil {
		// If the member went on, it would store the old certificate beside the new key. The next
		// start finishes the change.
		m.fail(fault.Storage(m.cfg.Dir, err))
		<-ctx.Done()
		return err
	}

	m.keys.isOpen.Store(false)
	m.cfg.Log.Info("this member has replaced the keys that accounts of its computer may know")
	return nil
}

// keysDuty returns the command that reports this member's keys to the register, or nil if the
// register is up to date.
func (m *Member) keysDuty(s *machines.State) office.Command {
	entry, known := s.Machine(machines.ID(m.cfg.ID))
	c := machines.ReportKeys{Machine: entry.ID, Windows: m.keys.windowsRecipient}
	// changeKeys replaces the key before it clears isOpen. Reading them in the opposite order means
	// that the old key is never reported as no longer open.
	c.Open = m.keys.isOpen.Load() || m.cfg.AccountsRead
	c.Key = m.cfg.Identity.Self().Key
	if !known || !entry.Belongs() || !entry.Keeps || s.Level < feature.SeparateMemberKeys {
		return nil
	}
	isUpToDate := c.Key == entry.Key && c.Windows == entry.Keys.Windows && c.Open == entry.Keys.Open
	if isUpToDate {
		return nil
	}

	c.Recipient = joining.RecipientOf(m.sealingKey()) // last, since it is slow
	if c.Recipient == "" {
		return nil
	}
	return c
}

// onlyFromMember reports whether c is a command that a window may not send, because it could obtain
// the secrets or rights of its machine's member, or the whole office, that way.
func onlyFromMember(c office.Command) bool {
	switch c.(type) {
	case machines.ReportMachine, machines.ReportKeys, machines.RegisterMachine, machines.ReplaceRecoveryKey:
		return true
	}
	return false
}
