package appshell

import (
	"context"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/rejoin"
	"okienko/internal/status/feed"
	"okienko/internal/sys/sleep"
)

// On an installed computer a system service owns the member, which is the program that stores a
// replica of the office's log. The service publishes the keys and the credentials (the certificate and
// the members' addresses) that windows may use in a file, accounts.SharedMachine. A window that uses
// them has a borrowed identity.
//
// A restored copy stands apart (feed.Apart) if the office was restored from a backup while the
// original still works. The member of such a copy can be stopped.

// sharedPollInterval is how often a window reads that file. minRenewInterval is the least time
// between two requests to renew it.
const (
	sharedPollInterval = time.Second
	minRenewInterval   = 10 * time.Minute
)

// syncWithService keeps the window's credentials in step with the credentials that the system
// service shares, until ctx is done. It closes the window if the machine was removed, and restarts
// it if the keys differ from the keys at its start.
func (s *Shell) syncWithService(ctx context.Context, l *Link) {
	service := accounts.FolderOf(s.File) // "" if the machine file uses no service
	folder := joining.Folder(s.Machine.Identity)
	var renewed time.Time
	started := !s.Machine.Member // whether the service has accepted the order Start; without a member none is needed

	for ; service != "" && ctx.Err() == nil; sleep.For(ctx, sharedPollInterval) {
		shared, _ := service.ReadMachine() // a missing file shares no keys
		_, borrowed := identity.Borrowed(s.Machine.Data)
		if borrowed && !started { // a copy that was stopped runs again, so that it can be rescued
			started = service.Send(ctx, accounts.Order{Action: accounts.Start}, nil /* files */, nil /* onLine */) == nil
		}

		isSameMachine := shared.Credentials.Machine == s.Machine.ID
		switch {
		case !borrowed: // the window has keys of its own
		case shared.Removed && isSameMachine:
			if err := folder.SaveRemoval(joining.ReasonRemoved); err == nil {
				l.end()
			}
		case shared.Keys == nil: // nothing is shared at present
		case isSameMachine && shared.HasKey(s.Identity.Proof().Pair.PrivateKey):
			// The window already has the shared keys. It takes over the service's credentials, or asks
			// the service to renew them if the window's own are newer.
			if err := shared.StoreCredentials(s.Machine); err != nil {
				s.Log.Debug("the window keeps its old certificate", "error", err)
			}
			own, err := folder.Credentials()
			if err == nil && shared.IsOutdated(own) && time.Since(renewed) > minRenewInterval {
				renewed = time.Now()
				s.requestRenewal(ctx, service, own)
			}
		// The service has other keys than the window, which adopts keys only when it starts. If
		// those are the keys that it failed to adopt at this start, restarting would repeat for
		// ever.
		case !shared.SameKeys(sharedAtStart):
			l.Restart()
		}
	}
}

// carryKeysInterval is the time between two attempts of carryKeys.
const carryKeysInterval = 5 * time.Second

// carryKeys gives the service's member the keys to contacts from a time when this account ran a
// member itself. It tries until that member answers, or ctx is done.
func (s *Shell) carryKeys(ctx context.Context) {
	if _, borrowed := identity.Borrowed(s.Machine.Data); !borrowed {
		return
	}
	for ctx.Err() == nil && !rejoin.CarryKeys(s.Machine) {
		sleep.For(ctx, carryKeysInterval)
	}
}

// sharedAtStart holds the credentials that [NeedsFirstStart] tried to adopt when the program
// started.
var sharedAtStart accounts.SharedMachine

// requestRenewal asks the service to renew the shared credentials, at the members that are listed
// in own, the window's credentials.
func (s *Shell) requestRenewal(ctx context.Context, service accounts.Folder, own joining.Credentials) {
	order := accounts.Order{Action: accounts.Renew}
	for _, m := range cluster.MembersOf(own) {
		order.At = append(order.At, m.Address)
	}
	if err := service.Send(ctx, order, nil, nil); err != nil && ctx.Err() == nil {
		s.Log.Warn("an account that is new to this computer may not find the office", "error", err)
	}
}

// stopCopyTimeout is how long the service may take to stop its member.
const stopCopyTimeout = 30 * time.Second

// stopCopy has the computer's service stop a member that runs a restored copy, and reports whether it has.
func (s *Shell) stopCopy() bool {
	if _, borrowed := identity.Borrowed(s.Machine.Data); !borrowed || !s.Machine.Member {
		return false
	}

	ctx, cancel := context.WithTimeout(context.Background(), stopCopyTimeout)
	defer cancel()
	err := accounts.FolderOf(s.File).Send(ctx, accounts.Order{Action: accounts.StopCopy}, nil, nil)
	if err != nil {
		s.Log.Warn("the restored copy runs on", "error", err)
	}
	return err == nil
}

// StopCopy stops a member of the computer's service, if it is a restored copy that stands apart, and reports
// whether it did.
func (l *Link) StopCopy() bool {
	c, _ := l.absence.status()
	return c.Trouble == feed.Apart && l.stopCopy()
}

// serviceProblemFunc returns a function that reads why the service's member has ended, or nil if
// the window does not use the service.
func (s *Shell) serviceProblemFunc() func() feed.Trouble {
	if _, borrowed := identity.Borrowed(s.Machine.Data); !borrowed {
		return nil
	}
	return func() feed.Trouble {
		o, _ := accounts.FolderOf(s.File).ReadMachine()
		return o.Trouble
	}
}
