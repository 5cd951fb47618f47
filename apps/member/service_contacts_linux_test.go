package main

import (
	"testing"

	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/rejoin"
	"okienko/test/kit/suite"
)

// forget makes late a manager's computer that joins after the backup, and then restores that backup
// on a fresh computer, which it returns. Only late still has the keys to the contacts.
func (o *contactsOffice) forget(late *computer, join func() (stop func())) *computer {
	stop := join()
	late.until("has the keys", func() bool { return len(late.keysIn("data")) == callers })
	o.manager.end(o.member)
	stop()

	// A member records this, and keeps its keys, when the restored office turns it away.
	late.noError(joining.Folder(late.machine().Identity).SaveRemoval(joining.ReasonRemoved))

	fresh := newComputer(late.t, "new back office")
	fresh.must("restore", "-from", o.backup, "-key", o.key, "-name", fresh.name)
	fresh.start("run")
	fresh.works()
	return fresh
}

// managerInvitation returns an invitation for a manager's computer that stores the office's data.
func (c *computer) managerInvitation() string {
	inviting := c.start("invite", "-name", "manager", "-role", "admin", "-keeps-log=true")
	return c.says(inviting, "(OKIENKO:[0-9A-Z-]+)")
}

func TestAnAccountsKeysFollowItsMachineToTheService(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	o, i := newContactsOffice(t), install(t, "late").boot()
	account := i.account()
	fresh := o.forget(account, func() func() {
		member := o.manager.letIn(account, "admin")
		return func() { account.end(member) }
	})

	_, err := i.orders(accounts.Order{Action: accounts.Join, Code: fresh.managerInvitation(), Quarantine: true}, nil)
	succeed(t, err)
	i.opens(account)
	account.until("hands its keys over", func() bool { return rejoin.CarryKeys(account.machine()) })

	o.wantNumbers(fresh)
	if left := account.keysIn("data*"); len(left) > 0 {
		t.Errorf("the account still has the keys %v, want none", left)
	}
}

func TestTheServicesKeysSurviveAMachineThatAnAccountHandsOver(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	o, i := newContactsOffice(t), install(t, "late").boot()
	fresh := o.forget(i.computer, func() func() {
		_, err := i.orders(accounts.Order{Action: accounts.Join, Code: o.manager.managerInvitation()}, nil)
		succeed(t, err)
		return i.shutDown
	})

	i.boot()
	account := i.account()
	account.must("join", "-invitation", fresh.managerInvitation())
	files, err := accounts.MemberFiles(account.machine())
	succeed(t, err)
	_, err = i.orders(accounts.Order{Action: accounts.Move, Settings: accounts.SettingsOf(account.machine())}, files)
	succeed(t, err)

	if got := i.keysIn("data"); len(got) != callers {
		t.Fatalf("the service has the keys %v, want %d", got, callers)
	}
	o.wantNumbers(fresh)
}
