package main

import (
	"context"

	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/erase"
	"okienko/internal/machine/identity"
)

// eraseMachine erases the data of a machine that its office has removed.
//
// A member records its removal itself. On any other machine only the windows hear of it, so the
// service asks the office. That machine is erased unless a member accepts it, since it may have
// been unplugged by now.
func (c *installedComputer) eraseMachine(ctx context.Context, m config.Machine, order accounts.Order) error {
	folder := joining.Folder(m.Identity)
	if !folder.Joined() {
		return nil // the removed machine was an account's own
	}

	if folder.RemovalReason() == "" {
		// Damaged keys let a machine be replaced, but its log may be the office's last copy.
		if _, _, err := identity.Load(&m); err != nil || !mayReplaceMachine(ctx, m, order) {
			return erase.ErrNotRemoved
		}
		if err := folder.SaveRemoval(joining.ReasonRemoved); err != nil {
			return err
		}
	}

	c.publishMu.Lock()
	defer c.publishMu.Unlock()
	return erase.Machine(ctx, m, c.file())
}
